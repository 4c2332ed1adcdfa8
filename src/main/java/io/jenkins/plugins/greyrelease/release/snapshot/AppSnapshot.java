package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of an app in one cluster at one moment. Together with the goal and the specification, it is the complete
 * input of a decision.
 *
 * @param stable the app's own workload
 * @param canary the release's canary workload, if any
 * @param revisions the objects of {@link WorkloadModel#revisionKind} in the namespace that match the app's selector,
 *     are parked, or are owned by stable or canary
 * @param pods the pods that match the app's selector
 * @param serving names of the pods that a Service's endpoints report as ready; an empty Optional if no Service selects
 *     them
 * @param autoscalers HPAs that target the app
 * @param scaledObjects KEDA ScaledObjects that target the app
 * @param routes the routes of the namespace, if the release sets weights
 * @param rejected objects such as {@code replicaset/cart-x7f2-5d8f} whose last write by this process was rejected with
 *     FORBIDDEN or INVALID; a decision repeats such a write only if there is no alternative
 * @param now monotonic time of the read
 * @param progressedAt monotonic time of the last progress in the current slice (pods or writes), for the deadline
 * @param live whether everything was just read from the API server rather than from caches
 * @param handledCommand the last value of {@code ReleaseLabels.ASKED} that this process has executed or rejected; empty
 *     if none
 */
public record AppSnapshot(
        Optional<? extends HasMetadata> stable,
        Optional<? extends HasMetadata> canary,
        List<? extends HasMetadata> revisions,
        List<Pod> pods,
        Optional<Set<String>> serving,
        List<HorizontalPodAutoscaler> autoscalers,
        List<GenericKubernetesResource> scaledObjects,
        AppRoutes routes,
        Set<String> rejected,
        Duration now,
        Duration progressedAt,
        boolean live,
        String handledCommand) {
    public AppSnapshot {
        revisions = List.copyOf(revisions);
        pods = List.copyOf(pods);
        autoscalers = List.copyOf(autoscalers);
        scaledObjects = List.copyOf(scaledObjects);
        rejected = Set.copyOf(rejected);
    }

    /** Returns a copy with the time of the last progress, and with routes that carry the times of their changes. */
    public AppSnapshot timed(Duration at, AppRoutes timedRoutes) {
        return new AppSnapshot(
                stable,
                canary,
                revisions,
                pods,
                serving,
                autoscalers,
                scaledObjects,
                timedRoutes,
                rejected,
                now,
                at,
                live,
                handledCommand);
    }

    /**
     * The fields of a snapshot that are not objects of the cluster.
     *
     * @param gatewayEpochs see {@link AppRoutes#reportedEpochs}
     */
    public record Frame(
            Set<String> refused,
            Duration now,
            Duration progressedAt,
            Map<String, List<String>> gatewayEpochs,
            boolean live,
            String answered) {}
}
