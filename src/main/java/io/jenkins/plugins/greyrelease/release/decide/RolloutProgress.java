package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import java.util.EnumSet;
import java.util.Set;

/**
 * How far one cluster is in the release, for {@link FleetDecision}.
 *
 * @param cluster its name
 * @param stage how far it is
 * @param desired pods the app wants there
 * @param reached the highest batch that had its size and served; 0: none
 * @param unreachable whether it does not answer
 * @param told whether its own labels say that the whole release rolls back
 * @param entered the wave in which its canary first got pods; 0: none yet; -1: before this process
 */
public record RolloutProgress(
        String cluster, Stage stage, int desired, int reached, boolean unreachable, boolean told, int entered) {

    private static final Set<Stage> RETURNING = EnumSet.of(Stage.CLAIMED, Stage.REGROWN, Stage.RETURNED);

    /** How far a cluster is. */
    public enum Stage {
        /** Nothing was done here. */
        UNTOUCHED,
        /** It comes next and is being locked. */
        RESERVED,
        /** Locked; the canary grows when it is its turn. */
        FORWARD,
        /** All batches passed: it is being promoted, or in the hand-over. */
        PROMOTING,
        /** It has ended on the new version. */
        NEW,
        /** Rolls back to the old version. */
        BACK,
        /** It was changed and has ended on the old version. */
        OLD,
        /** It had ended on the new version and is locked again for the rollback. */
        CLAIMED,
        /**
         * It runs the old version again, and stays locked until the labels of every cluster say that the release rolls
         * back.
         */
        RETURNED,
        /** It had ended on the new version, and all pods of the old one serve again. */
        REGROWN
    }

    /** A cluster that the release has not changed yet. */
    public static RolloutProgress untouched(String cluster, int desired) {
        return new RolloutProgress(cluster, Stage.UNTOUCHED, desired, 0, false, false, 0);
    }

    /** A cluster that runs the new version and has no lock. */
    public static RolloutProgress finished(String cluster, int desired) {
        return untouched(cluster, desired).at(Stage.NEW);
    }

    /** A cluster that could not be read. The release may have changed it. */
    public static RolloutProgress unreachable(String cluster) {
        return untouched(cluster, 0).at(Stage.FORWARD).answering(false);
    }

    /**
     * A cluster that an earlier process has locked. No batch counts as reached until this process has seen that itself.
     *
     * @param batch the highest batch that has started; 0 if none has
     */
    public static RolloutProgress resumed(String cluster, Stage stage, int desired, int batch) {
        return new RolloutProgress(cluster, stage, desired, 0, false, false, batch > 0 ? -1 : 0);
    }

    /** Whether some of its users may get the new version before that is approved. */
    public boolean exposed() {
        return stage == Stage.RESERVED || stage == Stage.FORWARD || stage == Stage.PROMOTING || stage == Stage.BACK;
    }

    /** Whether the rollback has nothing left to do here. */
    boolean isBack() {
        return stage == Stage.UNTOUCHED || stage == Stage.OLD;
    }

    /** Whether it had ended on the new version and rolls back. */
    boolean isReturning() {
        return RETURNING.contains(stage);
    }

    /**
     * Whether a process that can read only this cluster learns that the whole release rolls back, or has nothing to do
     * here.
     */
    boolean knowsOfReturn() {
        return isBack() || isReturning() || stage == Stage.BACK && told;
    }

    /**
     * The progress once the cluster has this goal.
     *
     * @param reverts whether the release had ended there and is rolled back
     */
    public RolloutProgress toward(RolloutGoal goal, boolean reverts) {
        if (goal instanceof RolloutGoal.Reserve) {
            return at(Stage.RESERVED);
        } else if (goal instanceof RolloutGoal.Pause) {
            return at(stage == Stage.UNTOUCHED ? Stage.FORWARD : stage);
        } else if (goal instanceof RolloutGoal.Grow grow) {
            boolean begins = !reverts && (stage == Stage.UNTOUCHED || stage == Stage.RESERVED);
            return entered(grow.batch()).at(begins ? Stage.FORWARD : stage);
        } else if (goal instanceof RolloutGoal.Promote && !isReturning()) {
            // a cluster without pods goes through its batches after all if it gets pods before it is promoted
            boolean podless = desired == 0 && entered == 0 && stage != Stage.PROMOTING;
            return at(podless ? Stage.FORWARD : Stage.PROMOTING);
        }
        return goal instanceof RolloutGoal.Back ? at(Stage.BACK) : this;
    }

    public RolloutProgress toldToReturn() {
        return new RolloutProgress(cluster, stage, desired, reached, unreachable, true, entered);
    }

    /** Notes the wave in which the canary grows; only the first one counts. */
    RolloutProgress entered(int wave) {
        return beginsIn(wave) ? new RolloutProgress(cluster, stage, desired, reached, unreachable, told, wave) : this;
    }

    /**
     * Whether the canary gets its first pods in this wave. A cluster that a new plan adds to a wave during its check
     * may still have none when the next wave begins.
     */
    boolean beginsIn(int wave) {
        return entered == 0 || entered == wave || entered > 0 && reached == 0;
    }

    public RolloutProgress at(Stage newStage) {
        return new RolloutProgress(cluster, newStage, desired, reached, unreachable, told, entered);
    }

    public RolloutProgress reached(int batch) {
        return new RolloutProgress(cluster, stage, desired, batch, unreachable, told, entered);
    }

    public RolloutProgress wants(int pods) {
        return new RolloutProgress(cluster, stage, pods, reached, unreachable, told, entered);
    }

    /** As {@link #wants}, before there is any pod of the new version: if the app wants none, no batch has begun. */
    public RolloutProgress wantsFirst(int pods) {
        boolean none = pods == 0 && reached == 0;
        return new RolloutProgress(cluster, stage, pods, reached, unreachable, told, none ? 0 : entered);
    }

    public RolloutProgress answering(boolean answers) {
        return new RolloutProgress(cluster, stage, desired, reached, !answers, told, entered);
    }
}
