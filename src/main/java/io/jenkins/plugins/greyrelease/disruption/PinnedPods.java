package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodResources;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the pods that an optional eviction must leave alone, because of the pod's own properties. */
public final class PinnedPods {
    /** The annotation with which the owner of a pod opts out of optional evictions. */
    private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    private static final Set<String> COMMON_RESOURCES = Set.of("cpu", "memory", "ephemeral-storage");

    private PinnedPods() {}

    /** Returns why the pod must stay on its node, or empty if a ReplicaSet could recreate it on another node. */
    public static Optional<String> reason(Pod pod) {
        String controller =
                DrainedPods.controller(pod).map(OwnerReference::getKind).orElse("");
        PodSpec spec = pod.getSpec();
        if (DrainedPods.mirror(pod) || controller.isEmpty()) {
            return Optional.of("no controller would recreate it");
        } else if (!controller.equals(Kind.REPLICA_SET.kind())) {
            return Optional.of("it belongs to a " + controller);
        } else if (Workloads.annotation(pod, SAFE_TO_EVICT)
                .filter("false"::equals)
                .isPresent()) {
            return Optional.of("it has the annotation " + SAFE_TO_EVICT + "=false");
        } else if (Objects.toString(spec.getPriorityClassName(), "").startsWith("system-")) {
            return Optional.of("it has a system priority class");
        } else if (DrainedPods.hasEmptyDir(pod)) {
            return Optional.of("it has local data in an emptyDir volume");
        } else if (!spec.getVolumes().stream().allMatch(PinnedPods::isPortable)) {
            return Optional.of("it has a volume that may be bound to its node");
        } else if (needsHostPort(spec)
                || !COMMON_RESOURCES.containsAll(PodResources.requests(spec).keySet())
                || !spec.getResourceClaims().isEmpty()) {
            return Optional.of("it needs a host port or a device");
        }
        return Optional.ofNullable(spec.getAffinity())
                .map(Affinity::getPodAffinity)
                .filter(affinity -> !affinity.getRequiredDuringSchedulingIgnoredDuringExecution()
                        .isEmpty())
                .map(affinity -> "it has a required pod affinity");
    }

    /** Whether the volume is available on every node. {@link DrainedPods} decides whether an emptyDir may be lost. */
    private static boolean isPortable(Volume volume) {
        return Stream.of(
                        volume.getConfigMap(),
                        volume.getSecret(),
                        volume.getProjected(),
                        volume.getDownwardAPI(),
                        volume.getEmptyDir())
                .anyMatch(Objects::nonNull);
    }

    private static boolean needsHostPort(PodSpec spec) {
        return spec.getContainers().stream()
                .flatMap(container -> container.getPorts().stream())
                .anyMatch(port -> port.getHostPort() != null && port.getHostPort() > 0);
    }
}
