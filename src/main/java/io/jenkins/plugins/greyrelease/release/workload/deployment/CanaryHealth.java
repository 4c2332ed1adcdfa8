package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.snapshot.PodHealth;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects failing canary pods, and takes the reason from their status. */
final class CanaryHealth {
    private CanaryHealth() {}

    /**
     * Detects problems that make the batch fail immediately, even before the progress deadline. These problems are an
     * invalid image name and a crash loop. For pods of a completed batch, any restart or loss of readiness also counts.
     */
    static Optional<RolloutAction> failing(DeploymentView view) {
        PodHealth health = health(view);
        return health.fatal()
                .or(() -> view.canary().isPresent() || RecreateDecision.hasStarted(view)
                        ? health.sinceReached()
                        : Optional.empty())
                .flatMap(reason -> failed(view, reason));
    }

    /** See {@link PodHealth#restarts}. */
    static int restarts(DeploymentView view) {
        return health(view).restarts();
    }

    private static PodHealth health(DeploymentView view) {
        return new PodHealth(view.stable(), view.newPods().pods());
    }

    /** Returns a failure if the progress deadline has passed. Otherwise, returns empty. */
    static Optional<RolloutAction> late(DeploymentView view, Object subject) {
        if (view.untilDeadline().compareTo(java.time.Duration.ZERO) > 0) {
            return Optional.empty();
        }
        String reason = reason(view.newPods())
                .or(() -> reason(view.oldPods()).map(r -> "stable Deployment: " + r))
                .orElse("the pods and ReplicaSets report no reason");
        return failed(
                view,
                Message.of(
                        "status.no-progress",
                        "{0} made no progress for {1}: {2}",
                        subject,
                        Durations.brief(view.settings().progressDeadline()),
                        reason));
    }

    private static Optional<RolloutAction> failed(DeploymentView view, Object reason) {
        if (view.settings().surgeLimits().recreates()) {
            return Optional.of(new RolloutAction.Failed(Message.of(
                    "status.recreate-failed",
                    "Deployment {0}: {1}",
                    view.settings().app(),
                    reason)));
        }
        return Optional.of(new RolloutAction.Failed(Message.of(
                "status.canary-failed", "canary {0}: {1}", view.settings().canaryName(), reason)));
    }

    /**
     * Explains why some pods of a version are not ready. If a ReplicaSet cannot create pods, reports that ReplicaSet.
     * Otherwise, reports the problem of the first unready pod.
     */
    static Optional<String> reason(VersionPods version) {
        return Stream.concat(
                        version.sets().stream().flatMap(rs -> replicaFailure(rs).stream()),
                        PodHealth.whyUnready(version.pods()).stream())
                .findFirst();
    }

    private static Optional<String> replicaFailure(ReplicaSet set) {
        if (set.getStatus() == null) {
            return Optional.empty();
        }
        return set.getStatus().getConditions().stream()
                .filter(c -> "ReplicaFailure".equals(c.getType()) && "True".equals(c.getStatus()))
                .map(c -> "replicaset/" + set.getMetadata().getName() + " cannot create pods: " + c.getMessage())
                .findFirst();
    }
}
