package io.jenkins.plugins.greyrelease.release.action;

import io.jenkins.plugins.greyrelease.release.state.CheckProgress;

/** The state that the release currently tries to reach in one cluster. */
public sealed interface RolloutGoal {

    /**
     * Whether the release's labels, which lock the app, stay in this cluster after all other work is done.
     *
     * <p>In a rollback, they must stay until the labels in every other cluster record the rollback. Otherwise, a
     * process that resumes after a crash would roll forward.
     *
     * <p>When rolling forward, they stay until the next cluster is locked. Otherwise, no cluster would show that the
     * release is in progress.
     */
    default boolean keepsLock() {
        return false;
    }

    /**
     * A goal that leaves the canary unchanged. If the app has too few pods, the release nevertheless restores the
     * missing pods.
     */
    sealed interface Still extends RolloutGoal {}

    /** Do nothing, because the release is not working on this cluster at the moment. */
    record Hold() implements Still {}

    /**
     * Pause until a user decides how to continue, and record the pause in the cluster's label.
     *
     * @param label value of {@code ReleaseLabels.PAUSED}
     * @param check the progress of a running check, which keeps running during the pause and can pass in that time
     */
    record Pause(String label, CheckProgress check) implements Still {
        public Pause(String label) {
            this(label, CheckProgress.NONE);
        }
    }

    /** Keep the lock and the Lease while other members of the release group are being changed. */
    record Idle() implements Still {}

    /** Lock the app in this cluster, because this cluster is next in the release. Do nothing else. */
    record Reserve() implements Still {}

    /**
     * Scale the canary up to a batch's size, and scale the stable Deployment down by the same number.
     *
     * @param batch number of the wave, which stays the same when the plan is recalculated
     * @param canary the cumulative number of canary pods at the end of the batch
     * @param first whether this is the first wave that changes this cluster
     * @param check the progress of this batch's check
     * @param waits whether the batch is only kept during a freeze. The autoscaler then controls the stable Deployment
     */
    record Grow(int batch, int canary, boolean first, CheckProgress check, boolean waits) implements RolloutGoal {
        public Grow(int batch, int canary, boolean first, CheckProgress check) {
            this(batch, canary, first, check, false);
        }

        /** Returns the goal of another workload that is released in the same batch. */
        public Grow forFollower(int pods, boolean isFirst) {
            return new Grow(batch, pods, isFirst, CheckProgress.of(batch), waits);
        }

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
     * Complete the release in this cluster, because all batches have passed.
     *
     * @param keepsLock see {@link RolloutGoal#keepsLock}
     */
    record Promote(boolean keepsLock) implements RolloutGoal {
        public Promote() {
            this(false);
        }
    }

    /** Lock this cluster again so that it can be rolled back later. */
    record Claim() implements RolloutGoal {}

    /**
     * Roll this cluster back to the old template.
     *
     * @param all whether the whole release rolls back
     * @param keepsLock see {@link RolloutGoal#keepsLock}
     * @param guardsLane whether the entry of a traffic lane must keep removing the lane header afterwards, because
     *     other members still obey that header
     */
    record Back(boolean all, boolean keepsLock, boolean guardsLane) implements RolloutGoal {
        public Back(boolean all, boolean keepsLock) {
            this(all, keepsLock, false);
        }

        public Back(boolean all) {
            this(all, false);
        }
    }
}
