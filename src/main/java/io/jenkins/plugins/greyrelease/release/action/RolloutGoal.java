package io.jenkins.plugins.greyrelease.release.action;

import io.jenkins.plugins.greyrelease.release.state.CheckProgress;

/** What the release wants in one cluster now. */
public sealed interface RolloutGoal {

    /**
     * Whether the labels stay when everything else is done. In a rollback they must stay until the labels of every
     * other cluster say that the release rolls back: if this process died before, the next one would go forward again.
     * On the way to the new version they stay until the next cluster is locked: else no label would show the release.
     */
    default boolean keepsLock() {
        return false;
    }

    /** A goal without change of the canary; capacity is still restored. */
    sealed interface Still extends RolloutGoal {}

    /** Do nothing: it is not this cluster's turn. */
    record Hold() implements Still {}

    /**
     * Pause until a person says how to go on, and write that to the cluster's label.
     *
     * @param label value of {@code ReleaseLabels.PAUSED}
     * @param check a check that runs continues during a pause, and may pass
     */
    record Pause(String label, CheckProgress check) implements Still {
        public Pause(String label) {
            this(label, CheckProgress.NONE);
        }
    }

    /** Lock this cluster, which comes next, and do nothing else. */
    record Reserve() implements Still {}

    /**
     * Bring the canary to a batch's size and stable down by as many.
     *
     * @param batch number of the wave, which stays the same when the plan is recalculated
     * @param canary canary pods at its end, cumulative
     * @param first whether no earlier wave has changed this cluster
     * @param check what the check of this batch has achieved
     */
    record Grow(int batch, int canary, boolean first, CheckProgress check) implements RolloutGoal {
        public Grow(int batch, int canary, boolean first) {
            this(batch, canary, first, CheckProgress.of(batch));
        }

        /** Whether the check of this batch has passed. */
        public boolean passed() {
            return check.passed();
        }

        public Grow(int batch, int canary) {
            this(batch, canary, batch == 1);
        }
    }

    /**
     * All batches passed: finish this cluster on its wanted template.
     *
     * @param keepsLock see {@link RolloutGoal#keepsLock}
     */
    record Promote(boolean keepsLock) implements RolloutGoal {
        public Promote() {
            this(false);
        }
    }

    /** Lock this cluster again for its rollback, whose turn comes later. */
    record Claim() implements RolloutGoal {}

    /**
     * Roll this cluster back to the old template.
     *
     * @param all whether the whole release rolls back
     * @param keepsLock see {@link RolloutGoal#keepsLock}
     */
    record Back(boolean all, boolean keepsLock) implements RolloutGoal {
        public Back(boolean all) {
            this(all, false);
        }
    }
}
