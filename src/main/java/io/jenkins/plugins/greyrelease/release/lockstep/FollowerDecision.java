package io.jenkins.plugins.greyrelease.release.lockstep;

import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Follower;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import java.util.Optional;

/**
 * Decides the next action for one {@link Follower}. The Deployment has its own lock, canary and hand-over, so its
 * progress can be read from its own labels.
 *
 * @param app the view of the app's own Deployment
 */
record FollowerDecision(
        WorkloadStrategy strategy, RolloutView app, Follower follower, AppSnapshot snapshot, AppliedBy mark) {
    /** Locks the Deployment, and does nothing else. */
    RolloutAction reserve() {
        return hasFinished() ? finished() : next(new RolloutGoal.Reserve(), false, false);
    }

    /** Restores missing pods, and completes a hand-over that has started. */
    Optional<RolloutAction> hold(boolean rollsBack) {
        // With the pause label, the Deployment accepts its failed pods when a user resumes the release.
        RolloutGoal goal = app.goal() instanceof RolloutGoal.Pause pause
                ? new RolloutGoal.Pause(pause.label())
                : new RolloutGoal.Hold();
        return isLocked() ? Optional.of(next(goal, reverts(), rollsBack)) : Optional.empty();
    }

    /** Follows the app to its current batch, or through its promotion. */
    RolloutAction forward() {
        if (hasFinished()) {
            return finished();
        }
        if (!(app.goal() instanceof RolloutGoal.Grow grow) || snapshot.stable().isEmpty()) {
            return next(new RolloutGoal.Promote(), false, false);
        }
        int desired = strategy.decide(snapshot, grow, follower.settings(app.settings(), false))
                .view()
                .desired();
        int size = Follower.batchSize(desired, grow.canary(), app.desired());
        return next(grow.forFollower(size, label(ReleaseLabels.REACHED).isEmpty()), false, false);
    }

    /** Returns the Deployment to its old pod template, even if it has already finished. */
    RolloutAction back() {
        if (snapshot.stable().isEmpty() && snapshot.canary().isEmpty()) {
            return new RolloutAction.Reached(
                    RolloutAction.End.OLD, follower.fields().named() + " was deleted");
        }
        boolean runsNewVersion = hasFinished()
                && label(ReleaseLabels.RELEASE).isEmpty()
                && TemplateHash.same(WorkloadFields.template(snapshot.stable().orElseThrow()), follower.newTemplate());
        return runsNewVersion || isLocked() && reverts()
                ? next(new RolloutGoal.Promote(), true, true)
                : next(new RolloutGoal.Back(false), false, true);
    }

    /** Whether the Deployment has completed the release and has not been rolled back. */
    boolean hasFinished() {
        return !isLocked()
                && snapshot.stable()
                        .filter(each -> AppliedBy.isBy(mark.release(), each))
                        .isPresent();
    }

    private RolloutAction finished() {
        return new RolloutAction.Reached(RolloutAction.End.NEW, follower.name() + " is running the new version");
    }

    private RolloutAction next(RolloutGoal goal, boolean revert, boolean rollsBack) {
        RolloutSettings settings = follower.settings(app.settings(), revert);
        RolloutAction action = strategy.next(snapshot, goal, settings);
        if (snapshot.stable().isEmpty()) {
            return action;
        }
        MemberWrites writes =
                new MemberWrites(strategy.decide(snapshot, goal, settings).view(), mark);
        return writes.locks(action)
                ? writes.withLabel(action, ReleaseLabels.LEADER, mark.app())
                : writes.withFields(action, Optional.of(follower.fields()), rollsBack);
    }

    private boolean isLocked() {
        return label(ReleaseLabels.RELEASE).equals(mark.release());
    }

    private boolean reverts() {
        return label(ReleaseLabels.MODE).equals(ReleaseLabels.MODE_REVERT);
    }

    private String label(String key) {
        return snapshot.stable().map(each -> Workloads.label(each, key)).orElse("");
    }
}
