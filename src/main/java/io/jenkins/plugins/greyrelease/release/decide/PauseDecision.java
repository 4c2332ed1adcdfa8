package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides the next action in a paused cluster. The canary is not scaled up, but missing pods are still restored. The
 * pause is stored in a label.
 */
final class PauseDecision {
    private PauseDecision() {}

    /**
     * Writes the pause label before any other write. The label is written even if an edit by another client has stopped
     * the release in this cluster.
     */
    static Optional<RolloutAction> writePauseLabel(RolloutView view) {
        if (!(view.goal() instanceof RolloutGoal.Pause pause)
                || pause.label().equals(view.stableLabel(ReleaseLabels.PAUSED))) {
            return Optional.empty();
        }
        return Optional.of(view.edit()
                .label(ReleaseLabels.PAUSED, pause.label())
                .write("recording on " + view.settings().title() + " that release "
                        + view.settings().release() + " is "
                        + PauseReason.read(pause.label())
                                .map(PauseReason::describe)
                                .orElse("")));
    }

    static RolloutAction next(WorkloadDecision pods) {
        RolloutView view = pods.view();
        return pods.restoreCapacity()
                .or(() -> storePassedCheck(view, pods.startedBatch()))
                .orElseGet(() -> idle(view));
    }

    /**
     * Returns the write that records a passed check during a pause. No write is needed once the next batch has started,
     * because that already implies that the check passed.
     */
    private static Optional<RolloutAction> storePassedCheck(RolloutView view, int started) {
        return view.goal() instanceof RolloutGoal.Pause pause
                        && pause.check().passed()
                        && pause.check().batch() == started
                ? CheckProgressDecision.store(view, pause.check())
                : Optional.empty();
    }

    private static RolloutAction idle(RolloutView view) {
        if (view.goal() instanceof RolloutGoal.Pause) {
            return new Reached(
                    RolloutAction.End.PAUSED,
                    "the release of " + view.settings().app() + " is paused");
        }
        if (view.goal() instanceof RolloutGoal.Idle) {
            return new Wait(Message.of("status.other-members", "the other members of the group"), Duration.ZERO);
        }
        return view.goal() instanceof RolloutGoal.Reserve
                ? new Reached(
                        RolloutAction.End.RESERVED,
                        view.settings().app() + " is locked for the release, which will update this cluster next")
                : new Wait(Message.of("status.turn", "the release to reach this cluster"), Duration.ZERO);
    }

    /**
     * Removes the pause label when the release resumes. If a failure caused the pause, a user has chosen to continue
     * despite that failure. Before the label is removed, all earlier restarts of canary pods are therefore marked as
     * accepted. Any further restart fails the batch again.
     */
    static Optional<RolloutAction> end(WorkloadDecision pods) {
        RolloutView view = pods.view();
        Optional<PauseReason> pause = PauseReason.read(view.stableLabel(ReleaseLabels.PAUSED));
        if (pause.isEmpty()) {
            return Optional.empty();
        }
        Optional<RolloutAction> accepted =
                pause.get().cause() == PauseReason.Cause.FAILURE ? pods.acceptFailures() : Optional.empty();
        return accepted.or(() -> Optional.of(view.edit()
                .without(ReleaseLabels.PAUSED)
                .write("recording on " + view.settings().title() + " that release "
                        + view.settings().release() + " has resumed")));
    }
}
