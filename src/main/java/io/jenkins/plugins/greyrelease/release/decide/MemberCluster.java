package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import java.util.List;
import java.util.Optional;

/**
 * One member of a release group in one cluster that needs the new version.
 *
 * @param state the state of the member's own release
 * @param started the highest batch that has started; 0 if none has
 * @param reached the batch that the cluster was last told to reach, if it has reached it
 * @param rest {@code KEPT} or {@code RETURNED}, if the cluster has last reported that only its lock remains
 * @param ownsLease whether this process has the Lease
 * @param isBlocked whether the cluster is unreachable, has failed, or needs a user
 */
public record MemberCluster(
        FleetState state,
        String cluster,
        int started,
        Optional<RolloutGoal.Grow> reached,
        Optional<End> rest,
        boolean ownsLease,
        boolean isBlocked) {

    public String app() {
        return state.spec().app();
    }

    RolloutProgress progress() {
        return state.progressOf(cluster);
    }

    boolean isAt(Stage... stages) {
        return List.of(stages).contains(progress().stage());
    }

    boolean hasStarted() {
        return started > 0 || isPromoting() || progress().isReverting();
    }

    /** Whether the new version has replaced the old one, whether or not the lock is still there. */
    boolean isFinished() {
        return isAt(Stage.NEW) || isAt(Stage.FORWARD, Stage.PROMOTING) && rest.equals(Optional.of(End.KEPT));
    }

    boolean isPromoting() {
        return isAt(Stage.PROMOTING) || isFinished();
    }

    /** Whether a rollback must release the old version again, or is doing so. */
    boolean hasLeftOldVersion() {
        return isPromoting() || progress().isReverting() || rest.equals(Optional.of(End.KEPT));
    }

    /** Whether the old version is back, whether or not the lock is still there. */
    boolean isReturned() {
        return isAt(Stage.UNTOUCHED, Stage.OLD, Stage.RETURNED)
                || isAt(Stage.BACK) && rest.equals(Optional.of(End.RETURNED));
    }

    boolean hasPods() {
        return progress().desired() > 0 || started > 0;
    }

    boolean isEntry() {
        return !state.spec().traffic().marksLane().isEmpty();
    }

    boolean hasReached(RolloutGoal.Grow goal) {
        return reached.filter(goal::equals).isPresent() && !progress().unreachable();
    }

    CheckProgress check(int batch) {
        return state.checkProgress(cluster).in(batch);
    }
}
