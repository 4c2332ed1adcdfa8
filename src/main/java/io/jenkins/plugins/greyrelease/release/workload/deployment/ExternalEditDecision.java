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

    /**
     * Returns the reaction to changes by other clients, or empty if nothing was changed. Not used once the stable
     * Deployment has started to adopt the canary's pods.
     */
    static Optional<RolloutAction> next(DeploymentView view) {
        Optional<RolloutAction> scaled = absorbScale(view);
        if (scaled.isPresent() || view.goal() instanceof RolloutGoal.Back || view.rollsBack()) {
            // An edit by another client must not stop a rollback. The rollback keeps the Deployment's current template,
            // so the edit is not overwritten.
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
                    .write("restoring the label that records the desired size of "
                            + view.settings().app() + " (" + CountText.of(view.desired(), "replica")
                            + "): the label was missing or invalid"));
        }
        int lastWritten = Workloads.number(view.stable(), ReleaseLabels.WROTE, view.stableSpec());
        if (view.stableIsDesired() || view.stableSpec() == lastWritten) {
            return Optional.empty();
        }
        return Optional.of(DeploymentEdit.of(view.stable())
                .label(ReleaseLabels.DESIRED, view.stableSpec())
                .label(ReleaseLabels.WROTE, view.stableSpec())
                .write("accepting " + CountText.of(view.stableSpec(), "replica") + " as the new desired size of "
                        + view.settings().app() + ", because the Deployment was scaled outside the release (it had "
                        + CountText.of(lastWritten, "replica") + ", and the desired size was " + view.desired() + ")"));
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
                "the pod template of deployment/" + view.settings().app()
                        + " was modified by another client during release "
                        + view.settings().release()
                        + ". Restore the previous template to resume the release, or roll back. A rollback keeps the modified template");
    }

    static Optional<Stop> stableEdited(DeploymentView view) {
        if (templateEdited(view)) {
            return Optional.of(edited(view));
        }
        if (Workloads.paused(view.stable())) {
            return Optional.of(new Stop(
                    "paused",
                    "deployment/" + view.settings().app() + " was paused outside the release. Unpause it (kubectl"
                            + " rollout resume) to continue, or roll back"));
        }
        return Optional.empty();
    }

    /** Returns a stop action if another client changed the canary Deployment. */
    static Optional<Stop> canaryEdited(DeploymentView view, Deployment canary) {
        String name = "canary deployment/" + view.settings().canaryName();
        if (!view.settings().release().equals(Workloads.label(canary, ReleaseLabels.RELEASE))
                || !Workloads.isCanary(canary)) {
            return Optional.of(
                    new Stop(
                            "name-taken",
                            name
                                    + " does not have this release's labels. Either another client created the Deployment, or the"
                                    + " labels were removed. Restore the labels or delete the Deployment, then resume or roll back"));
        }
        if (!TemplateHash.matches(
                Workloads.label(canary, ReleaseLabels.TEMPLATE),
                canary.getSpec().getTemplate())) {
            return Optional.of(new Stop(
                    "canary-edited",
                    "the pod template of " + name + " differs from the approved template. Restore the"
                            + " template to resume the release, or roll back"));
        }
        if (Workloads.paused(canary) && view.step() != FinishStep.HANDOVER && !Deployments.handingOver(canary)) {
            return Optional.of(new Stop(
                    "canary-paused", name + " was paused outside the release. Unpause it to continue, or roll back"));
        }
        int lastWritten = Workloads.number(canary, ReleaseLabels.WROTE, Workloads.replicas(canary));
        if (Workloads.replicas(canary) != lastWritten) {
            return Optional.of(new Stop(
                    "canary-scaled",
                    name + " was scaled from " + lastWritten + " to " + Workloads.replicas(canary)
                            + " outside the release. The approved batches allow "
                            + CountText.of(Workloads.number(canary, ReleaseLabels.ALLOWED, lastWritten), "replica")
                            + ". Scale it back to " + lastWritten + " to resume the release, or roll back"));
        }
        return Optional.empty();
    }
}
