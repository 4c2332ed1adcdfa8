package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.decide.AutoscalerDecision;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Optional;

/**
 * Prepares to hand the canary's ReplicaSet over to the stable Deployment. Scales the canary to the full replica count
 * and the stable Deployment to zero, and waits until the last stable pods are gone. The release can still roll back at
 * this stage.
 */
final class PromotionDecision {
    private PromotionDecision() {}

    /** The next action in a cluster whose batches have all passed. */
    static RolloutAction next(DeploymentView view) {
        if (!view.hasLiveCanary()) {
            // There is no canary to promote. Create it if no batch has run yet. Otherwise, another client has deleted
            // it, and the release stops.
            return BatchDecision.createCanary(view, !view.phaseIs(ReleasePhase.PROMOTE));
        }
        Optional<RolloutAction> before = BatchDecision.reclaimFromAutoscaler(view)
                .or(() -> BatchDecision.towards(view, view.desired(), 0))
                .or(() -> trim(view))
                .or(() -> view.isHeld()
                        ? Optional.empty()
                        : AutoscalerDecision.freeze(view, view.stableIsDesired())
                                .or(() -> drain(view)));
        if (before.isEmpty()) {
            return startHandOver(view);
        }
        return view.phaseIs(ReleasePhase.PROMOTE)
                ? before.get()
                : DeploymentEdit.of(view.stable())
                        .label(ReleaseLabels.PHASE, ReleasePhase.PROMOTE.label())
                        .write("promoting canary Deployment " + view.settings().canaryName());
    }

    /** Scales the canary down if it exceeds the app's current desired count. */
    private static Optional<RolloutAction> trim(DeploymentView view) {
        Deployment canary = view.canary().orElseThrow();
        return view.canarySpec() > view.desired()
                ? Optional.of(RollbackDecision.shrink(view, canary, view.desired()))
                : Optional.empty();
    }

    private static Optional<RolloutAction> drain(DeploymentView view) {
        int current = view.stableSpec();
        if (current > 0 && view.oldPods().active() > current) {
            return Optional.of(new Wait(
                    "stable Deployment " + view.settings().app() + " to scale down to " + current,
                    view.untilDeadline()));
        }
        int slice = ScaleSteps.drain(current, view.maxSurge(), view.maxUnavailable());
        int down = ScaleSteps.down(current, current - slice, view.newCertain(), view.podsToKeep());
        if (down > 0) {
            return Optional.of(DeploymentEdit.of(view.stable())
                    .label(ReleaseLabels.STEP, FinishStep.DRAIN.label())
                    .label(ReleaseLabels.DESIRED, view.desired())
                    .replicas(current - down)
                    .writeLive("scaling stable Deployment " + view.settings().app() + " from " + current + " to "
                            + CountText.of(current - down, "replica") + " (canary "
                            + view.settings().canaryName() + " has "
                            + CountText.of(view.newPods().available(), "pod") + " serving)"));
        }
        return current == 0 ? Optional.empty() : Optional.of(awaitLastPods(view));
    }

    static RolloutAction awaitLastPods(DeploymentView view) {
        return CanaryHealth.late(
                        view,
                        "the scale-down of stable Deployment " + view.settings().app())
                .orElseGet(() -> new Wait(
                        "the last " + CountText.of(view.oldPods().active(), "pod") + " of stable Deployment "
                                + view.settings().app() + " to terminate",
                        view.untilDeadline()));
    }

    private static RolloutAction startHandOver(DeploymentView view) {
        if (HandOverDecision.canaryReplicaSet(view).isEmpty()) {
            return new Wait(
                    "canary Deployment " + view.settings().canaryName() + " to create its ReplicaSet",
                    view.untilDeadline());
        }
        Deployment canary = view.canary().orElseThrow();
        if (!Deployments.handingOver(canary)) {
            // Label the canary first and the stable Deployment second. The canary's label survives if another client
            // removes the stable Deployment's labels. It also records that all batches have passed, which the stable
            // Deployment's labels might not show yet.
            return DeploymentEdit.of(canary)
                    .label(ReleaseLabels.STEP, FinishStep.HANDOVER.label())
                    .paused(true)
                    .writeLive("pausing canary Deployment " + view.settings().canaryName()
                            + " before the hand-over of its pods to the stable Deployment");
        }
        if (view.isHeld()) {
            return view.edit()
                    .label(ReleaseLabels.PHASE, ReleasePhase.PROMOTE.label())
                    .label(ReleaseLabels.STEP, FinishStep.HANDOVER.label())
                    .label(ReleaseLabels.DESIRED, view.desired())
                    .label(ReleaseLabels.WROTE, view.stableSpec())
                    .label(ReleaseLabels.SETTLED, view.newPods().active())
                    .label(ReleaseLabels.RESTARTS, view.newPods().restarts())
                    .eventKind(ReleaseEvent.Kind.HANDOVER)
                    .writeLive("starting the hand-over of the canary's pods to Deployment "
                            + view.settings().app());
        }
        if (!view.oldPods().gone()) {
            return awaitLastPods(view);
        }
        return DeploymentEdit.of(view.stable())
                .label(ReleaseLabels.PHASE, ReleasePhase.PROMOTE.label())
                .label(ReleaseLabels.STEP, FinishStep.HANDOVER.label())
                .paused(true)
                .eventKind(ReleaseEvent.Kind.HANDOVER)
                .writeLive(Message.of(
                        "status.hand-over",
                        "pausing Deployment {0} for the hand-over",
                        view.settings().app()));
    }
}
