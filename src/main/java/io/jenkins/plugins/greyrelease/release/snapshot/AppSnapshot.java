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
 * The state of an app in one cluster at one moment: with goal and specification, the whole input of a decision.
 *
 * @param stable the app's own workload
 * @param canary the release's second workload, if it has one
 * @param revisions objects of {@link WorkloadModel#revisionKind}: all of the namespace that match the app's selector,
 *     carry a parked mark, or are owned by one of the two
 * @param pods all that match the app's selector
 * @param serving names of the pods that a Service's endpoints report ready; empty Optional if no Service selects them
 * @param autoscalers HPAs that target the app
 * @param scaledObjects KEDA's that target the app
 * @param routes the routes of the namespace, where the release sets weights
 * @param refused objects, as {@code replicaset/cart-x7f2-5d8f}, whose last write by this process the API server
 *     answered with FORBIDDEN or INVALID; where the next decision is the same write again, there is no other way
 * @param now monotonic time of the reading
 * @param progressedAt monotonic time of the last progress in the current slice (pods or writes), for the deadline
 * @param live whether all of it was read from the API server just now rather than from caches
 * @param answered the value of {@code ReleaseLabels.ASKED} that this process has carried out or refused last; empty:
 *     none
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
        Set<String> refused,
        Duration now,
        Duration progressedAt,
        boolean live,
        String answered) {
    public AppSnapshot {
        revisions = List.copyOf(revisions);
        pods = List.copyOf(pods);
        autoscalers = List.copyOf(autoscalers);
        scaledObjects = List.copyOf(scaledObjects);
        refused = Set.copyOf(refused);
    }

    /** The same snapshot with the time of the last progress, and with routes that have the times of their changes. */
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
                refused,
                now,
                at,
                live,
                answered);
    }

    /**
     * The fields of a snapshot that are not objects of the cluster.
     *
     * @param heard see {@link AppRoutes#heard}
     */
    public record Frame(
            Set<String> refused,
            Duration now,
            Duration progressedAt,
            Map<String, List<String>> heard,
            boolean live,
            String answered) {}
}
