package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.action.DeploymentEdit;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.Optional;

/** A paused cluster: no canary is scaled up, capacity is still restored, and a label keeps the pause. */
final class PauseDecision {
    private PauseDecision() {}

    /**
     * Writes the pause to the label before anything else, even if an edit by somebody else has stopped the release
     * here.
     */
    static Optional<RolloutAction> note(RolloutView view) {
        if (!(view.goal() instanceof RolloutGoal.Pause pause)
                || pause.label().equals(view.stableLabel(ReleaseLabels.PAUSED))) {
            return Optional.empty();
        }
        return Optional.of(DeploymentEdit.of(view.stable())
                .label(ReleaseLabels.PAUSED, pause.label())
                .write("note on " + view.terms().app() + " that release "
                        + view.terms().release() + " is "
                        + PauseReason.read(pause.label())
                                .map(PauseReason::words)
                                .orElse("")));
    }

    /** The next action in a paused cluster. */
    static RolloutAction next(RolloutView view) {
        return CapacityDecision.whole(view).or(() -> storePassedCheck(view)).orElseGet(() -> still(view));
    }

    /** Not needed once the next batch has started, which proves the same. */
    private static Optional<RolloutAction> storePassedCheck(RolloutView view) {
        int started = view.canary()
                .map(canary -> Workloads.number(canary, ReleaseLabels.BATCH, 0))
                .orElse(0);
        return view.goal() instanceof RolloutGoal.Pause pause
                        && pause.check().passed()
                        && pause.check().batch() == started
                ? CheckProgressDecision.store(view, pause.check())
                : Optional.empty();
    }

    private static RolloutAction still(RolloutView view) {
        if (view.goal() instanceof RolloutGoal.Pause) {
            return new Reached(RolloutAction.End.PAUSED, view.terms().app() + " is paused");
        }
        return view.goal() instanceof RolloutGoal.Reserve
                ? new Reached(RolloutAction.End.RESERVED, view.terms().app() + " is locked, it comes next")
                : new Wait("its turn", Duration.ZERO);
    }

    /**
     * Removes the label when the release goes on. After a failure, the canary pods' restarts so far are accepted first,
     * because a person said to go on; the next restart fails the batch again.
     */
    static Optional<RolloutAction> end(RolloutView view) {
        Optional<PauseReason> pause = PauseReason.read(view.stableLabel(ReleaseLabels.PAUSED));
        if (pause.isEmpty()) {
            return Optional.empty();
        }
        Optional<RolloutAction> accepted = view.canary()
                .filter(canary -> pause.get().cause() == PauseReason.Cause.FAILURE && view.canaryLives())
                .flatMap(canary -> accept(view));
        return accepted.or(() -> Optional.of(DeploymentEdit.of(view.stable())
                .without(ReleaseLabels.PAUSED)
                .write("note on " + view.terms().app() + " that release "
                        + view.terms().release() + " goes on")));
    }

    private static Optional<RolloutAction> accept(RolloutView view) {
        int restarts = CanaryHealth.restarts(view);
        return restarts <= Workloads.number(view.stable(), ReleaseLabels.RESTARTS, 0)
                ? Optional.empty()
                : Optional.of(DeploymentEdit.of(view.stable())
                        .label(ReleaseLabels.RESTARTS, restarts)
                        .write("accept " + restarts + " restarts of canary "
                                + view.terms().canaryName() + ": a person said go on"));
    }
}
