package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.Optional;

/**
 * Handles changes that other clients make during a release. A new replica count is accepted. Any other change stops the
 * release until a user decides.
 */
final class ExternalEditDecision {
    private ExternalEditDecision() {}

    /** The reaction to external changes outside the hand-over, or empty if there are none. */
    static Optional<RolloutAction> next(DeploymentView view) {
        Optional<RolloutAction> scaled = absorbScale(view);
        if (scaled.isPresent() || view.goal() instanceof RolloutGoal.Back || view.rollsBack()) {
            // A rollback keeps the Deployment's current template and does not overwrite the edit.
            return scaled;
        }
        Optional<Stop> stop = stableEdited(view).or(() -> view.canary().flatMap(canary -> canaryEdited(view, canary)));
        // Restore capacity before stopping, regardless of what was edited.
        return stop.flatMap(found -> CapacityDecision.restoreFully(view).or(() -> Optional.of(found)));
    }

    /** Accepts an external change to the stable Deployment's {@code replicas} as the new desired count. */
    static Optional<RolloutAction> absorbScale(DeploymentView view) {
        if (!view.stableIsDesired() && Workloads.number(view.stable(), ReleaseLabels.DESIRED, -1) < 0) {
            return Optional.of(DeploymentEdit.of(view.stable())
                    .label(ReleaseLabels.DESIRED, view.desired())
                    .label(ReleaseLabels.WROTE, view.stableSpec())
                    .write("note again that " + CountText.of(view.desired(), "pod") + " of "
                            + view.terms().app() + " are wanted: somebody spoiled the label that said so"));
        }
        int lastWritten = Workloads.number(view.stable(), ReleaseLabels.WROTE, view.stableSpec());
        if (view.stableIsDesired() || view.stableSpec() == lastWritten) {
            return Optional.empty();
        }
        return Optional.of(DeploymentEdit.of(view.stable())
                .label(ReleaseLabels.DESIRED, view.stableSpec())
                .label(ReleaseLabels.WROTE, view.stableSpec())
                .write("take over " + CountText.of(view.stableSpec(), "pod") + " as the wanted number of "
                        + view.terms().app() + ": somebody scaled it (it had " + lastWritten + " of " + view.desired()
                        + ")"));
    }

    /** Whether another client changed the stable Deployment's template. */
    static boolean templateEdited(DeploymentView view) {
        return !TemplateHash.matches(
                view.stableLabel(ReleaseLabels.TEMPLATE),
                view.stable().getSpec().getTemplate());
    }

    /** The action that stops the release because the template was changed. */
    static Stop edited(DeploymentView view) {
        return new Stop(
                "edited",
                "somebody changed the pod template of deployment/"
                        + view.terms().app() + " during release "
                        + view.terms().release()
                        + ". Put the old template back to go on, or roll back: then the app keeps the changed"
                        + " template");
    }

    private static Optional<Stop> stableEdited(DeploymentView view) {
        if (templateEdited(view)) {
            return Optional.of(edited(view));
        }
        if (Workloads.paused(view.stable())) {
            return Optional.of(new Stop(
                    "paused",
                    "somebody paused deployment/" + view.terms().app()
                            + ". Resume it (kubectl rollout resume) to go on, or roll back"));
        }
        return Optional.empty();
    }

    /** Returns a stop action if another client changed the canary Deployment. */
    static Optional<Stop> canaryEdited(DeploymentView view, Deployment canary) {
        String name = "canary deployment/" + view.terms().canaryName();
        if (!view.terms().release().equals(Workloads.label(canary, ReleaseLabels.RELEASE))
                || !Workloads.isCanary(canary)) {
            return Optional.of(new Stop(
                    "name-taken",
                    name + " does not carry this release's labels: it is somebody else's, or they were taken off. "
                            + "Put the labels back or delete it, then go on or roll back"));
        }
        if (!TemplateHash.matches(
                Workloads.label(canary, ReleaseLabels.TEMPLATE),
                canary.getSpec().getTemplate())) {
            return Optional.of(new Stop(
                    "canary-edited",
                    name + " has another pod template than the approved one. Put it back to go on, or roll back"));
        }
        if (Workloads.paused(canary) && view.step() != FinishStep.HANDOVER && !Deployments.handingOver(canary)) {
            return Optional.of(
                    new Stop("canary-paused", "somebody paused " + name + ". Resume it to go on, or roll back"));
        }
        int lastWritten = Workloads.number(canary, ReleaseLabels.WROTE, Workloads.replicas(canary));
        if (Workloads.replicas(canary) != lastWritten) {
            return Optional.of(new Stop(
                    "canary-scaled",
                    "somebody scaled " + name + " from " + lastWritten + " to " + Workloads.replicas(canary)
                            + "; the approved batches allow "
                            + Workloads.number(canary, ReleaseLabels.ALLOWED, lastWritten)
                            + ". Scale it back to " + lastWritten + " to go on, or roll back"));
        }
        return Optional.empty();
    }
}
