package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides the next action in one cluster. The decision is a pure function of the cluster's current state, its target
 * state and the release specification. If a process dies after any write, the next process sees the result and
 * continues.
 */
public final class RolloutDecision {
    private RolloutDecision() {}

    /** The next action in a cluster in which the app's workload exists. */
    public static RolloutAction next(WorkloadDecision pods) {
        RolloutView view = pods.view();
        RolloutGoal goal = view.goal();
        RolloutSettings settings = view.settings();
        if (!view.holdsLock()) {
            // Never write to a workload that another release has locked.
            return view.stableLabel(ReleaseLabels.RELEASE).isEmpty()
                    ? clearHandledCommand(view, LockDecision.next(pods))
                    : LockDecision.next(pods);
        }
        int epoch = Workloads.number(view.stable(), ReleaseLabels.EPOCH, 0);
        if (epoch != settings.epoch()) {
            return epoch < settings.epoch() ? raiseEpoch(view) : takenOver(settings, epoch);
        }
        Optional<RolloutAction> fence = fence(view);
        if (fence.isPresent()) {
            return fence.get();
        }
        if (!(goal instanceof RolloutGoal.Back)
                && !TemplateHash.matches(view.stableLabel(ReleaseLabels.TARGET), settings.template())) {
            return new Stop(
                    "other-target",
                    "release " + settings.release() + " of " + settings.app()
                            + " was started with a different pod template than the one requested now."
                            + " Run it again with the original parameters, or roll back");
        }
        return TrafficDecision.next(view, pods.finish().orElseGet(() -> work(pods)));
    }

    private static RolloutAction work(WorkloadDecision pods) {
        RolloutView view = pods.view();
        return clearHandledCommand(
                view,
                PauseDecision.writePauseLabel(view)
                        .or(() -> DrainReservation.removeIfStale(view))
                        .or(pods::externalEdit)
                        .orElseGet(() -> towards(pods)));
    }

    /**
     * Removes the label of a command that has been executed. The removal waits until no other write is pending, because
     * only then do the other labels reflect the command's result. If the process dies before the removal, the next
     * process finds the label and executes the command.
     */
    private static RolloutAction clearHandledCommand(RolloutView view, RolloutAction action) {
        String command = view.stableLabel(ReleaseLabels.ASKED);
        if (action instanceof RolloutAction.Write
                || command.isEmpty()
                || !command.equals(view.snapshot().handledCommand())) {
            return action;
        }
        return view.edit()
                .without(ReleaseLabels.ASKED)
                .write("removing label " + ReleaseLabels.ASKED + " from "
                        + view.settings().title()
                        + ". The label holds a user's command that has already been processed");
    }

    private static RolloutAction towards(WorkloadDecision pods) {
        RolloutView view = pods.view();
        if (view.goal() instanceof RolloutGoal.Still) {
            return PauseDecision.next(pods);
        }
        if (view.goal() instanceof RolloutGoal.Claim) {
            return pods.restoreCapacity()
                    .orElse(new RolloutAction.Reached(
                            RolloutAction.End.CLAIMED, view.settings().app() + " is locked for the rollback"));
        }
        if (view.goal() instanceof RolloutGoal.Back || view.rollsBack()) {
            // A cluster that is rolling back never moves to the new version again.
            return pods.rollBack();
        }
        boolean promoting = view.goal() instanceof RolloutGoal.Promote
                || view.phaseIs(ReleasePhase.PROMOTE)
                || view.step() == FinishStep.DRAIN;
        return PauseDecision.end(pods)
                .orElseGet(() -> promoting ? pods.promote() : pods.grow((RolloutGoal.Grow) view.goal()));
    }

    private static RolloutAction raiseEpoch(RolloutView view) {
        return view.edit()
                .label(ReleaseLabels.EPOCH, view.settings().epoch())
                .write("taking over the release of " + view.settings().app() + " in this process (ownership epoch "
                        + view.settings().epoch() + ")");
    }

    /**
     * Increases the canary's epoch label, a counter that grows with each new owner of the release. The label of the
     * stable workload has already been increased. The write changes the canary's resourceVersion, so a delayed write
     * from the previous owner fails with a conflict.
     */
    private static Optional<RolloutAction> fence(RolloutView view) {
        int epoch = view.settings().epoch();
        return view.canary()
                .filter(canary -> view.hasLiveCanary() && Workloads.number(canary, ReleaseLabels.EPOCH, epoch) < epoch)
                .map(canary -> new WorkloadEdit(view.kind(), canary)
                        .label(ReleaseLabels.EPOCH, epoch)
                        .write("taking over canary Deployment "
                                + view.settings().canaryName() + " (ownership epoch " + epoch + ")"));
    }

    private static RolloutAction takenOver(RolloutSettings settings, int epoch) {
        return new Stop(
                Stop.TAKEN_OVER,
                "another process has taken over release " + settings.release() + " of " + settings.app()
                        + " (the ownership epoch is now " + epoch + ", but this process has epoch " + settings.epoch()
                        + "). This process will make no further changes");
    }

    /** The next action in a cluster in which the app's workload was deleted. */
    public static RolloutAction gone(Kind<?> kind, AppSnapshot snapshot, RolloutGoal goal, RolloutSettings settings) {
        if (goal instanceof RolloutGoal.Still) {
            return new Wait(kind.named(settings.app()) + ", which does not exist", Duration.ZERO);
        }
        String canary = snapshot.canary().isEmpty()
                ? ""
                : " Canary Deployment " + settings.canaryName() + " still exists and was left unchanged.";
        return new Stop(
                "stable-gone",
                kind.named(settings.app()) + " was deleted during release " + settings.release() + "." + canary
                        + " Recreate " + kind.named(settings.app()) + ", then roll back or run the release again");
    }
}
