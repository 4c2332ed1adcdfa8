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
 * The state of an app in one cluster at one moment. A decision depends only on this snapshot, the cluster's target
 * state and the release specification.
 *
 * @param stable the app's own workload
 * @param canary the release's canary workload, if any
 * @param revisions the app's objects of {@link WorkloadModel#revisionKind}. Each one matches the app's selector, is
 *     owned by the stable or canary workload, or has had its labels temporarily removed ("parked")
 * @param pods the pods that match the app's selector
 * @param serving names of the pods that a Service's endpoints report as ready; an empty Optional if no Service selects
 *     the pods
 * @param autoscalers HPAs that target the app
 * @param scaledObjects KEDA ScaledObjects that target the app
 * @param routes the routes of the namespace, if the release sets weights
 * @param rejected objects, such as {@code replicaset/cart-x7f2-5d8f}, for which this process's last write was rejected
 *     with FORBIDDEN or INVALID. Such a write is repeated only if there is no alternative
 * @param now monotonic time of the read
 * @param progressedAt monotonic time of the last pod change or write in the current scaling step. The progress deadline
 *     is measured from this time
 * @param live whether everything was just read from the API server rather than from caches
 * @param handledCommand the last value of {@code ReleaseLabels.ASKED} that this process has executed or rejected; empty
 *     if none
 * @param related all objects of the kinds {@link WorkloadModel#related}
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
        String handledCommand,
        List<HasMetadata> related) {
    public AppSnapshot {
        revisions = List.copyOf(revisions);
        pods = List.copyOf(pods);
        autoscalers = List.copyOf(autoscalers);
        scaledObjects = List.copyOf(scaledObjects);
        rejected = Set.copyOf(rejected);
        related = List.copyOf(related);
    }

    public <T> List<T> related(Class<T> type) {
        return related.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Whether the app's workload exists and is not being deleted. */
    public boolean hasLiveStable() {
        return stable.filter(each -> each.getMetadata().getDeletionTimestamp() == null)
                .isPresent();
    }

    /**
     * Returns a copy in which {@code progressedAt} and the routes are replaced. Each of the given routes includes the
     * time at which it last changed.
     */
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
                handledCommand,
                related);
    }

    /**
     * The parts of a snapshot other than the Kubernetes objects.
     *
     * @param gatewayEpochs see {@link AppRoutes#reportedEpochs}
     */
    public record Frame(
            Set<String> rejectedWrites,
            Duration now,
            Duration progressedAt,
            Map<String, List<String>> gatewayEpochs,
            boolean live,
            String lastHandledCommand) {}
}
