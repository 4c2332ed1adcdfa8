package io.jenkins.plugins.greyrelease.kube.informer;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.List;
import java.util.Objects;

/**
 * Reduces objects before they are cached. Pods and EndpointSlices number in the thousands and are never written back
 * from the cache, so only their ownership, readiness and failure details are kept. Other kinds are kept whole, because
 * updates are derived from the cached object.
 */
final class CacheTrimmer {
    private CacheTrimmer() {}

    /** A smaller copy, or the object itself. */
    static <T extends HasMetadata> T kept(T object) {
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
        Pod kept = new Pod();
        kept.setMetadata(meta(pod.getMetadata()));
        PodStatus whole = pod.getStatus();
        if (whole != null) {
            PodStatus status = new PodStatus();
            status.setPhase(whole.getPhase());
            status.setReason(whole.getReason());
            status.setConditions(Objects.requireNonNullElse(whole.getConditions(), List.of()));
            status.setContainerStatuses(containers(whole.getContainerStatuses()));
            status.setInitContainerStatuses(containers(whole.getInitContainerStatuses()));
            kept.setStatus(status);
        }
        return kept;
    }

    private static ObjectMeta meta(ObjectMeta whole) {
        ObjectMeta meta = new ObjectMeta();
        meta.setName(whole.getName());
        meta.setNamespace(whole.getNamespace());
        meta.setUid(whole.getUid());
        meta.setResourceVersion(whole.getResourceVersion());
        meta.setCreationTimestamp(whole.getCreationTimestamp());
        meta.setDeletionTimestamp(whole.getDeletionTimestamp());
        meta.setLabels(whole.getLabels());
        meta.setOwnerReferences(Objects.requireNonNullElse(whole.getOwnerReferences(), List.of()));
        return meta;
    }

    private static List<ContainerStatus> containers(List<ContainerStatus> all) {
        return all == null || all.isEmpty()
                ? List.of()
                : all.stream().map(CacheTrimmer::container).toList();
    }

    private static ContainerStatus container(ContainerStatus whole) {
        ContainerStatus status = new ContainerStatus();
        status.setName(whole.getName());
        status.setReady(whole.getReady());
        status.setRestartCount(whole.getRestartCount());
        status.setState(whole.getState());
        status.setLastState(whole.getLastState());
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
