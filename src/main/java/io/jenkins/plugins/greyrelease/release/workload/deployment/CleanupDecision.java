package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.decide.AutoscalerDecision;
import io.jenkins.plugins.greyrelease.release.decide.LockDecision;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * Cleans up at the end of a release in one cluster. Resumes the autoscaler, waits until the canary is fully deleted,
 * and removes the release's labels in one write.
 */
final class CleanupDecision {
    private CleanupDecision() {}

    /** The next action when pods and Deployments are in their final state. */
    static RolloutAction next(DeploymentView view) {
        return before(view).orElseGet(() -> DeploymentEdit.of(view.stable())
                .clean()
                .write(Message.of(
                        "status.cleaned",
                        "removing the labels of release {0} from Deployment {1}: the app now runs the {2} version",
                        view.settings().release(),
                        view.settings().app(),
                        view.settings().version(view.step() == FinishStep.DONE))));
    }

    /** The next action that must precede the removal of the labels, or empty if there is none. */
    static Optional<RolloutAction> before(DeploymentView view) {
        return AutoscalerDecision.thaw(view).or(() -> canaryGone(view)).or(() -> LockDecision.keep(view));
    }

    /** Waits for the garbage collector to orphan the ReplicaSets of a canary that is being deleted. */
    private static Optional<RolloutAction> canaryGone(DeploymentView view) {
        if (view.canary().isEmpty() || view.hasLiveCanary()) {
            return Optional.empty();
        }
        Deployment canary = view.canary().get();
        Duration remaining = RollbackDecision.GC_TIMEOUT.minus(view.idle());
        boolean owns = view.newPods().sets().stream().anyMatch(set -> Workloads.owns(canary, set));
        boolean refused = view.snapshot()
                .rejected()
                .contains(Kind.DEPLOYMENT.named(view.settings().canaryName()));
        if (owns || refused || !remaining.isNegative() && !remaining.isZero()) {
            return Optional.of(new Wait(
                    "the garbage collector to finish deleting canary Deployment "
                            + view.settings().canaryName(),
                    owns || refused ? Duration.ZERO : remaining));
        }
        // The canary no longer owns anything, so the finalizer can be removed safely.
        Deployment withoutFinalizer = new DeploymentBuilder(canary)
                .editMetadata()
                .withFinalizers(canary.getMetadata().getFinalizers().stream()
                        .filter(finalizer -> !finalizer.equals("orphan"))
                        .toList())
                .endMetadata()
                .build();
        return Optional.of(new RolloutAction.Update<>(
                Kind.DEPLOYMENT,
                canary,
                withoutFinalizer,
                "removing the orphan finalizer from canary Deployment "
                        + view.settings().canaryName()
                        + ", which no longer owns a ReplicaSet but has not yet been garbage-collected",
                true));
    }
}
