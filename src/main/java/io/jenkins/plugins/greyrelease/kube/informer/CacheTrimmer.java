package io.jenkins.plugins.greyrelease.kube.informer;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.List;
import java.util.Objects;

/**
 * Removes unneeded fields from objects before they are cached. For pods and EndpointSlices, the cache keeps only the
 * details about ownership, readiness and failures. There can be thousands of these objects, and the plugin never writes
 * the cached copies back. Other kinds are cached whole, because updates are derived from the cached object.
 */
final class CacheTrimmer {
    private CacheTrimmer() {}

    /** Returns a trimmed copy of a pod or EndpointSlice. Returns any other object unchanged. */
    static <T extends HasMetadata> T trim(T object) {
        if (object instanceof Pod pod) {
            return same(object, pod(pod));
        }
        return object instanceof EndpointSlice slice ? same(object, slice(slice)) : object;
    }

    /** The cast is safe, because the copy has the same class as the original. */
    @SuppressWarnings("unchecked")
    private static <T extends HasMetadata> T same(T object, HasMetadata smaller) {
        return (T) object.getClass().cast(smaller);
    }

    /** Uses setters, because builders would deep-copy parts that can be shared with the original. */
    private static Pod pod(Pod pod) {
        Pod trimmed = new Pod();
        trimmed.setMetadata(meta(pod.getMetadata()));
        if (pod.getSpec() != null
                && trimmed.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> "DaemonSet".equals(owner.getKind()))) {
            // Until the pod is scheduled, only its affinity names its node.
            PodSpec spec = new PodSpec();
            spec.setNodeName(pod.getSpec().getNodeName());
            spec.setAffinity(spec.getNodeName() == null ? pod.getSpec().getAffinity() : null);
            trimmed.setSpec(spec);
        }
        PodStatus original = pod.getStatus();
        if (original != null) {
            PodStatus status = new PodStatus();
            status.setPhase(original.getPhase());
            status.setReason(original.getReason());
            status.setConditions(Objects.requireNonNullElse(original.getConditions(), List.of()));
            status.setContainerStatuses(containers(original.getContainerStatuses()));
            status.setInitContainerStatuses(containers(original.getInitContainerStatuses()));
            trimmed.setStatus(status);
        }
        return trimmed;
    }

    private static ObjectMeta meta(ObjectMeta original) {
        ObjectMeta meta = new ObjectMeta();
        meta.setName(original.getName());
        meta.setNamespace(original.getNamespace());
        meta.setUid(original.getUid());
        meta.setResourceVersion(original.getResourceVersion());
        meta.setCreationTimestamp(original.getCreationTimestamp());
        meta.setDeletionTimestamp(original.getDeletionTimestamp());
        meta.setDeletionGracePeriodSeconds(original.getDeletionGracePeriodSeconds());
        meta.setLabels(original.getLabels());
        meta.setOwnerReferences(Objects.requireNonNullElse(original.getOwnerReferences(), List.of()));
        return meta;
    }

    private static List<ContainerStatus> containers(List<ContainerStatus> all) {
        return all == null || all.isEmpty()
                ? List.of()
                : all.stream().map(CacheTrimmer::container).toList();
    }

    private static ContainerStatus container(ContainerStatus original) {
        ContainerStatus status = new ContainerStatus();
        status.setName(original.getName());
        status.setReady(original.getReady());
        status.setRestartCount(original.getRestartCount());
        status.setState(original.getState());
        status.setLastState(original.getLastState());
        return status;
    }

    private static EndpointSlice slice(EndpointSlice slice) {
        return new EndpointSliceBuilder()
                .withMetadata(meta(slice.getMetadata()))
                .withPorts(slice.getPorts())
                .withEndpoints(
                        slice.getEndpoints() == null
                                ? List.of()
                                : slice.getEndpoints().stream()
                                        .map(CacheTrimmer::endpoint)
                                        .toList())
                .build();
    }

    private static Endpoint endpoint(Endpoint endpoint) {
        return new EndpointBuilder()
                .withAddresses(endpoint.getAddresses())
                .withConditions(endpoint.getConditions())
                .withTargetRef(endpoint.getTargetRef())
                .build();
    }
}
