package io.jenkins.plugins.greyrelease.manifest.dump;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.jenkins.plugins.greyrelease.kube.PodResources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@code emptyDir} volume that keeps the dumps of all containers of a pod. */
public final class DumpVolume {
    public static final String NAME = "grey-dumps";

    /** Without this annotation, the cluster autoscaler does not remove a node whose pods have an emptyDir. */
    static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

    private DumpVolume() {}

    /** Returns the directory in which the container sees the whole volume. */
    public static Optional<String> directory(Container container) {
        return container.getVolumeMounts().stream()
                .filter(each ->
                        each.getName().equals(NAME) && each.getSubPath() == null && each.getSubPathExpr() == null)
                .map(VolumeMount::getMountPath)
                .findFirst();
    }

    /**
     * Returns an error if the dumps could use too much of the pod's ephemeral-storage limit, which includes emptyDirs.
     *
     * @param limited the pod whose limits apply. A LimitRange can give a pod limits that its template does not have
     */
    public static Optional<String> storageProblem(PodSpec hooked, PodSpec limited) {
        long bytes = limits(hooked).mapToLong(DumpLimits::bytes).sum();
        return Optional.ofNullable(PodResources.limits(limited).get("ephemeral-storage"))
                .filter(limit -> bytes > limit.doubleValue() / 4)
                .map(limit -> "the dumps can use " + (bytes >> 20) + " MiB, which is more than a quarter of the pod's"
                        + " ephemeral-storage limit of " + (limit.longValue() >> 20) + " MiB. The kubelet evicts a pod"
                        + " that exceeds this limit. Lower 'maxSize' or 'keep', or raise the limit");
    }

    private static Stream<DumpLimits> limits(PodSpec pod) {
        return pod.getContainers().stream()
                .flatMap(each -> DumpHook.of(each).stream())
                .map(DumpHook::limits);
    }

    /** Adds, resizes or removes the volume and its annotation, to match the containers. Modifies the template. */
    static void update(PodTemplateSpec template) {
        PodSpec pod = template.getSpec();
        long mebibytes = limits(pod)
                .mapToLong(each -> 2L * each.mebibytes() * each.keep())
                .sum();
        if (mebibytes > 0) {
            // Use the form that the API server stores, so that a second run finds no difference.
            Quantity size = new Quantity(mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi");
            Volume volume = new VolumeBuilder()
                    .withName(NAME)
                    .withNewEmptyDir()
                    .withSizeLimit(size)
                    .endEmptyDir()
                    .build();
            pod.setVolumes(NamedItems.with(pod.getVolumes(), Volume::getName, volume));
            annotate(template, true);
        } else if (Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream())
                .flatMap(each -> each.getVolumeMounts().stream())
                .noneMatch(each -> each.getName().equals(NAME))) {
            pod.setVolumes(NamedItems.without(pod.getVolumes(), Volume::getName, NAME));
            annotate(template, false);
        }
    }

    private static void annotate(PodTemplateSpec template, boolean isListed) {
        ObjectMeta metadata = Objects.requireNonNullElseGet(template.getMetadata(), ObjectMeta::new);
        Map<String, String> annotations =
                new LinkedHashMap<>(Objects.requireNonNullElse(metadata.getAnnotations(), Map.of()));
        String value = annotations.get(SAFE_TO_EVICT);
        List<String> names = new ArrayList<>(value == null ? List.of() : List.of(value.split(",", -1)));
        if (names.contains(NAME) == isListed) {
            return;
        }
        if (isListed) {
            names.add(NAME);
        } else {
            names.removeIf(NAME::equals);
        }
        annotations.compute(SAFE_TO_EVICT, (key, old) -> names.isEmpty() ? null : String.join(",", names));
        metadata.setAnnotations(annotations);
        template.setMetadata(metadata);
    }
}
