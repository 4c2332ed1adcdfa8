package io.jenkins.plugins.greyrelease.release.held;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.lockstep.MemberWrites;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Follower;
import io.jenkins.plugins.greyrelease.release.objects.HelmPlan;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves the pods of all held workloads in lockstep. No workload adopts its new pods until all can. The undo command
 * changes every workload, so a rollback must never find some finished and others not.
 */
record HeldBatches(HeldCluster cluster) {

    RolloutAction next() {
        RolloutGoal goal = cluster.goal();
        RolloutAction own = cluster.app().next(goal);
        if (goal instanceof RolloutGoal.Still || goal instanceof RolloutGoal.Claim) {
            return whileStill(
                    own,
                    goal instanceof RolloutGoal.Pause pause
                            ? new RolloutGoal.Pause(pause.label())
                            : new RolloutGoal.Hold());
        }
        Optional<RolloutAction> conflict = cluster.restores() ? Optional.empty() : conflict();
        if (conflict.isPresent() || own instanceof RolloutAction.Stop) {
            RolloutAction capacity = cluster.app().next(new RolloutGoal.Hold());
            return whileStill(
                    capacity instanceof RolloutAction.Write ? capacity : conflict.orElse(own), new RolloutGoal.Hold());
        }
        RolloutAction next = cluster.mostUrgent(
                Stream.concat(Stream.of(own), followers().map(this::follow)).toList());
        return goal instanceof RolloutGoal.Promote && next instanceof RolloutAction.Reached
                ? new CommandDecision(cluster)
                        .awaitEnd()
                        .or(this::awaitTemplates)
                        .orElseGet(() -> commit(cluster.app()))
                : next;
    }

    private Stream<HeldMember> followers() {
        return cluster.followers().stream().filter(HeldMember::isLocked);
    }

    private RolloutAction whileStill(RolloutAction own, RolloutGoal still) {
        return cluster.mostUrgent(Stream.concat(
                        Stream.of(own),
                        followers()
                                .map(each -> each.next(each.changes() ? still : new RolloutGoal.Hold()))
                                .filter(RolloutAction.Write.class::isInstance))
                .toList());
    }

    private Optional<RolloutAction> conflict() {
        return cluster.helmIs(HelmPlan.State.FOREIGN) || cluster.helmIs(HelmPlan.State.UNDONE)
                ? Optional.of(foreignChange(cluster))
                : cluster.unheld().map(name -> new RolloutAction.Failed(HeldApply.replaced(name)));
    }

    static RolloutAction foreignChange(HeldCluster cluster) {
        return new RolloutAction.Stop(
                "helm",
                cluster.foreignChange() + ". The workloads stay paused. Roll back, and then start a new release");
    }

    private RolloutAction follow(HeldMember follower) {
        if (!follower.changes()) {
            return follower.next(new RolloutGoal.Reserve());
        }
        if (!(cluster.goal() instanceof RolloutGoal.Grow grow)) {
            return withMark(follower, follower.next(new RolloutGoal.Promote()));
        }
        int size = Follower.batchSize(
                follower.view().desired(), grow.canary(), cluster.app().view().desired());
        return withMark(
                follower,
                follower.next(grow.forFollower(
                        size, follower.label(ReleaseLabels.REACHED).isEmpty())));
    }

    /** Only the rollback of a finished cluster gets here without its target templates. */
    private Optional<RolloutAction> awaitTemplates() {
        return cluster.locked()
                .filter(each -> !each.has(each.settings().template()))
                .findFirst()
                .map(each -> HeldRollback.staysHeld(cluster, each));
    }

    private static RolloutAction commit(HeldMember member) {
        return member.edit()
                .label(ReleaseLabels.HOLD, HoldState.COMMITTED.label())
                .writeLive("completing the hand-over to " + member.named());
    }

    /** Lets each workload adopt its new pods, and lifts the holds. */
    RolloutAction finish() {
        List<RolloutAction> actions =
                new ArrayList<>(followers().map(this::finish).toList());
        cluster.followers().stream()
                .filter(HeldBatches::hasLostLock)
                .map(this::relock)
                .forEach(actions::add);
        RolloutAction own = cluster.app().next(cluster.goal());
        if (actions.isEmpty() || !cluster.app().unlocks(own)) {
            actions.add(withMark(cluster.app(), own));
        }
        return cluster.mostUrgent(actions);
    }

    /** Whether another client has removed the labels in the middle of the hand-over. */
    private static boolean hasLostLock(HeldMember follower) {
        return follower.isFree()
                && follower.view().newPods().available() > 0
                && follower.has(follower.settings().template())
                && follower.hold().isSet(follower.workload())
                && AppliedBy.isBy(follower.settings().release(), follower.workload())
                        == follower.settings().revert();
    }

    private RolloutAction relock(HeldMember follower) {
        return follower.lock(cluster.settings().app(), ReleasePhase.PROMOTE)
                .label(ReleaseLabels.HOLD, HoldState.COMMITTED.label())
                .label(ReleaseLabels.STEP, FinishStep.HANDOVER.label())
                .writeLive("locking " + follower.named() + " again, so that it can finish adopting the canary's pods");
    }

    private RolloutAction finish(HeldMember follower) {
        if (!follower.changes()) {
            return follower.write(
                    new WorkloadEdit(follower.strategy().kind(), follower.hold().set(follower.workload(), false))
                            .clean()
                            .edited(),
                    "unpausing and unlocking " + follower.named() + ", whose pods were not replaced");
        }
        RolloutAction action = follower.next(new RolloutGoal.Promote());
        // In the rollback of a finished cluster, the app can fall back to a rolling update before the others are ready.
        boolean isReady = !cluster.settings().revert() || action instanceof RolloutAction.Reached;
        return isReady && !follower.is(HoldState.COMMITTED) ? commit(follower) : withMark(follower, action);
    }

    /** The write that unlocks a workload also records that the release has finished, or has been rolled back. */
    private RolloutAction withMark(HeldMember member, RolloutAction action) {
        return new MemberWrites(member.view(), cluster.mark()).withFields(action, Optional.of(member.fields()), true);
    }
}
