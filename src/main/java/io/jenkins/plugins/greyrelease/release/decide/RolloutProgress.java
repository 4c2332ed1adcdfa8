package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import java.util.EnumSet;
import java.util.Set;

/**
 * The progress of one cluster in the release, for {@link FleetDecision}.
 *
 * @param desired the app's desired pod count in the cluster
 * @param reached the highest batch whose pods have all been serving; 0 if there is no such batch
 * @param lockLabelled whether the lock has been seen in the cluster. The stage changes before the lock is written
 * @param rollbackLabelled whether the cluster's own labels record that the whole release is rolling back
 * @param entered the wave in which the canary got its first pods. It is 0 if the canary has had no pods yet, and -1 if
 *     it got them before this process took over
 */
public record RolloutProgress(
        String cluster,
        Stage stage,
        int desired,
        int reached,
        boolean unreachable,
        boolean lockLabelled,
        boolean rollbackLabelled,
        int entered) {

    private static final Set<Stage> RETURNING = EnumSet.of(Stage.CLAIMED, Stage.REGROWN, Stage.RETURNED);

    /** The stage of a cluster. */
    public enum Stage {
        /** The release has not changed the cluster. */
        UNTOUCHED,
        /** The cluster is next and is being locked. */
        RESERVED,
        /** The app is locked, and its canary is scaled up batch by batch. */
        FORWARD,
        /**
         * All batches have passed. The cluster is being promoted, or the stable Deployment is adopting the canary's
         * pods.
         */
        PROMOTING,
        /** The release has finished, and the cluster runs the new version. */
        NEW,
        /** Rolling back to the old version. */
        BACK,
        /** The release changed the cluster and then rolled it back to the old version. */
        OLD,
        /** The cluster was fully updated to the new version, and is now locked again for the rollback. */
        CLAIMED,
        /**
         * The cluster runs the old version again. It stays locked until the rollback is recorded in the labels of every
         * cluster.
         */
        RETURNED,
        /**
         * The cluster was fully updated to the new version and is now rolling back. All pods of the old version are
         * serving again.
         */
        REGROWN
    }

    /** A cluster that the release has not changed yet. */
    public static RolloutProgress untouched(String cluster, int desired) {
        return new RolloutProgress(cluster, Stage.UNTOUCHED, desired, 0, false, false, false, 0);
    }

    /** A cluster that runs the new version and has no lock. */
    public static RolloutProgress finished(String cluster, int desired) {
        return untouched(cluster, desired).at(Stage.NEW);
    }

    /** A cluster that could not be read. The release might have changed it. */
    public static RolloutProgress unreachable(String cluster) {
        return untouched(cluster, 0).at(Stage.FORWARD).withReachable(false);
    }

    /**
     * A cluster that was locked by an earlier process. No batch counts as reached until this process has seen the
     * batch's pods serving.
     *
     * @param batch the highest batch that has started; 0 if none has
     */
    public static RolloutProgress resumed(String cluster, Stage stage, int desired, int batch) {
        return new RolloutProgress(cluster, stage, desired, 0, false, true, false, batch > 0 ? -1 : 0);
    }

    /** Whether users could be getting the new version from this cluster although the version is not approved yet. */
    public boolean exposed() {
        return stage == Stage.RESERVED || stage == Stage.FORWARD || stage == Stage.PROMOTING || stage == Stage.BACK;
    }

    /** Whether the rollback has nothing left to do in this cluster. */
    boolean isRolledBack() {
        return stage == Stage.UNTOUCHED || stage == Stage.OLD;
    }

    /** Whether the cluster was fully updated to the new version and is now rolling back. */
    boolean isReverting() {
        return RETURNING.contains(stage);
    }

    /**
     * Whether this cluster's labels are consistent with a rollback of the whole release. If so, a process that can read
     * only this cluster either detects the rollback or finds nothing to do.
     */
    boolean recordsRollback() {
        return isRolledBack() || isReverting() || stage == Stage.BACK && rollbackLabelled;
    }

    /**
     * Returns the progress after the cluster is given this goal.
     *
     * @param reverts whether the release had finished in the cluster and is being rolled back
     */
    public RolloutProgress toward(RolloutGoal goal, boolean reverts) {
        if (goal instanceof RolloutGoal.Reserve) {
            return at(Stage.RESERVED);
        } else if (goal instanceof RolloutGoal.Pause) {
            return at(stage == Stage.UNTOUCHED ? Stage.FORWARD : stage);
        } else if (goal instanceof RolloutGoal.Grow grow) {
            boolean starts = !reverts && (stage == Stage.UNTOUCHED || stage == Stage.RESERVED);
            return entered(grow.batch()).at(starts ? Stage.FORWARD : stage);
        } else if (goal instanceof RolloutGoal.Promote && !isReverting()) {
            // Keep a cluster without pods in the FORWARD stage. If it is scaled up before the promotion, it must still
            // go through its batches.
            boolean podless = desired == 0 && entered == 0 && stage != Stage.PROMOTING;
            return at(podless ? Stage.FORWARD : Stage.PROMOTING);
        }
        return goal instanceof RolloutGoal.Back ? at(Stage.BACK) : this;
    }

    public RolloutProgress withRollbackLabelled() {
        return new RolloutProgress(cluster, stage, desired, reached, unreachable, lockLabelled, true, entered);
    }

    public RolloutProgress withLockLabelled() {
        return new RolloutProgress(cluster, stage, desired, reached, unreachable, true, rollbackLabelled, entered);
    }

    /** Records the first wave in which the canary grows. Later waves are ignored. */
    RolloutProgress entered(int wave) {
        return startsIn(wave)
                ? new RolloutProgress(
                        cluster, stage, desired, reached, unreachable, lockLabelled, rollbackLabelled, wave)
                : this;
    }

    /**
     * Whether the canary gets its first pods in this wave. That wave can be later than the wave that is recorded in
     * {@code entered}. If a recalculation of the plan adds a cluster to a wave during that wave's check, the canary can
     * still be without pods when the next wave starts.
     */
    boolean startsIn(int wave) {
        return entered == 0 || entered == wave || entered > 0 && reached == 0;
    }

    public RolloutProgress at(Stage newStage) {
        return new RolloutProgress(
                cluster, newStage, desired, reached, unreachable, lockLabelled, rollbackLabelled, entered);
    }

    public RolloutProgress reached(int batch) {
        return new RolloutProgress(
                cluster, stage, desired, batch, unreachable, lockLabelled, rollbackLabelled, entered);
    }

    public RolloutProgress withDesired(int pods) {
        return new RolloutProgress(cluster, stage, pods, reached, unreachable, lockLabelled, rollbackLabelled, entered);
    }

    /**
     * Like {@link #withDesired}, but for use while the new version has no pods yet. If the desired count is 0, the
     * cluster is treated as if its first batch had not started.
     */
    public RolloutProgress withInitialDesired(int pods) {
        boolean none = pods == 0 && reached == 0;
        return new RolloutProgress(
                cluster, stage, pods, reached, unreachable, lockLabelled, rollbackLabelled, none ? 0 : entered);
    }

    public RolloutProgress withReachable(boolean reachable) {
        return new RolloutProgress(
                cluster, stage, desired, reached, !reachable, lockLabelled, rollbackLabelled, entered);
    }
}
