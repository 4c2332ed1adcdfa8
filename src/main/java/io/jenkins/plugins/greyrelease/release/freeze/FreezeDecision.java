package io.jenkins.plugins.greyrelease.release.freeze;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.AutoscalerDecision;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides from the labels in one cluster whether a goal starts something that a freeze forbids, and which goal to keep
 * instead. Locking the app is always allowed, because commands and a resuming process find a release by its lock.
 */
public record FreezeDecision(AppObjects app, RolloutSettings settings) {

    /**
     * Whether the goal starts a batch, a blue-green switch or a promotion.
     *
     * @param followers the other workloads of the release, which can be ahead of the app's own workload
     */
    public boolean starts(RolloutGoal goal, Supplier<List<AppObjects>> followers) {
        if (!isMovingForward()) {
            return false;
        }
        if (goal instanceof RolloutGoal.Grow grow) {
            boolean switches = settings.traffic().switches()
                    && grow.passed()
                    && !storedCheck().passed();
            return switches
                    || batch(app) < grow.batch()
                            && !hasAppliedNewVersion()
                            && followers.get().stream()
                                    .noneMatch(each -> isLocked(each) && batch(each) >= grow.batch());
        }
        return goal instanceof RolloutGoal.Promote
                && !hasReplacedAllPods()
                && followers.get().stream().noneMatch(this::isPromoted);
    }

    /**
     * Returns the goal that keeps the last batch. Unlike a pause, it still detects failing pods. It also stores that
     * the batch has passed, so that a restart during the freeze does not repeat an approval.
     *
     * @param waits see {@link RolloutGoal.Grow#waits}
     */
    public RolloutGoal hold(boolean waits) {
        boolean isReached = Workloads.number(stable(), ReleaseLabels.REACHED, 0) >= batch(app);
        if (batch(app) == 0 || !isReached && app.canary().isEmpty()) {
            return new RolloutGoal.Reserve();
        }
        // In a blue-green release, storing the passed check is what switches the traffic.
        CheckProgress check =
                isReached && !settings.traffic().switches() ? storedCheck().withPassed() : storedCheck();
        return new RolloutGoal.Grow(batch(app), 0, false, check, waits);
    }

    /** Returns a write that {@link RolloutGoal.Reserve} omits, but that a release needs while it waits. */
    public static Optional<RolloutAction> whileReserved(RolloutView view) {
        boolean isResumed = PauseReason.read(view.stableLabel(ReleaseLabels.PAUSED))
                .filter(pause -> pause.cause() != PauseReason.Cause.FAILURE)
                .isPresent();
        return isResumed
                ? Optional.of(view.edit()
                        .without(ReleaseLabels.PAUSED)
                        .write("recording on " + view.settings().title() + " that release "
                                + view.settings().release() + " has resumed"))
                : AutoscalerDecision.thaw(view);
    }

    private boolean isMovingForward() {
        return !settings.revert()
                && isLocked(app)
                && ReleasePhase.of(label(ReleaseLabels.PHASE)) == ReleasePhase.FORWARD
                && !isPromoted(app);
    }

    private boolean isPromoted(AppObjects workload) {
        if (!isLocked(workload)) {
            return workload.stable()
                    .filter(each -> AppliedBy.isBy(settings.release(), each))
                    .isPresent();
        }
        return Stream.concat(workload.stable().stream(), workload.canary().stream())
                .anyMatch(each -> ReleasePhase.of(Workloads.label(each, ReleaseLabels.PHASE)) == ReleasePhase.PROMOTE
                        || FinishStep.of(Workloads.label(each, ReleaseLabels.STEP)) != FinishStep.NONE
                        || HoldState.of(each) == HoldState.COMMITTED);
    }

    /** Whether the first batch has started with objects or a pod template, which must not stay half applied. */
    private boolean hasAppliedNewVersion() {
        if (batch(app) > 0) {
            return false;
        }
        if (label(ReleaseLabels.OBJECTS).isEmpty()) {
            return !label(ReleaseLabels.TEMPLATE).equals(label(ReleaseLabels.ORIGIN));
        }
        ObjectsStage stage = ObjectsStage.of(stable());
        // A release that another tool applies leaves the stage PENDING as soon as it holds the workloads.
        return HoldState.of(stable()) == HoldState.NONE
                ? stage != ObjectsStage.PENDING
                : stage == ObjectsStage.APPLIED || !label(ReleaseLabels.COMMAND).isEmpty();
    }

    /**
     * Whether the last batch has left no old pods to promote. The release then finishes, because only the hand-over
     * gives the autoscaler its pods back. A held Deployment keeps one old pod until then.
     */
    private boolean hasReplacedAllPods() {
        int keptPods = HoldState.of(stable()) == HoldState.NONE ? 0 : 1;
        return batch(app) > 0
                && !settings.surge()
                && Workloads.number(stable(), ReleaseLabels.REACHED, 0) >= batch(app)
                && Workloads.number(stable(), ReleaseLabels.SETTLED, 0) >= Workloads.desired(stable(), app.canary())
                && (app.canary().isEmpty() || Workloads.replicas(stable()) <= keptPods);
    }

    private boolean isLocked(AppObjects workload) {
        return workload.stable()
                .filter(each -> Workloads.label(each, ReleaseLabels.RELEASE).equals(settings.release()))
                .isPresent();
    }

    private static int batch(AppObjects workload) {
        return Workloads.batch(workload.stable().orElseThrow(), workload.canary());
    }

    private CheckProgress storedCheck() {
        return CheckProgress.read(stable(), batch(app));
    }

    private HasMetadata stable() {
        return app.stable().orElseThrow();
    }

    private String label(String key) {
        return Workloads.label(stable(), key);
    }
}
