package io.jenkins.plugins.greyrelease.simulator.validation;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Rejects updates of immutable fields. */
final class ImmutableFields {

    private static final Set<String> APPS = Set.of("Deployment", "ReplicaSet", "DaemonSet");

    private ImmutableFields() {}

    private static @CheckForNull Object selector(HasMetadata workload) {
        Object spec = ObjectShape.get(workload, "spec");
        return spec == null ? null : ObjectShape.get(spec, "selector");
    }

    static void check(ObjectProblems problems, HasMetadata before, HasMetadata after) {
        if (before instanceof StatefulSet oldSet && after instanceof StatefulSet newSet && newSet.getSpec() != null) {
            StatefulSetRules.checkUpdate(problems, oldSet.getSpec(), newSet.getSpec());
        }
        if (APPS.contains(after.getKind())) {
            Object oldValue = selector(before);
            Object newValue = selector(after);
            if (!Objects.equals(oldValue, newValue)) {
                problems.invalid("spec.selector", newValue, "field is immutable");
            }
        }
        if (before instanceof Pod previousValue && after instanceof Pod updatedValue) {
            pod(problems, previousValue.getSpec(), updatedValue.getSpec());
        }
    }

    /** An update is allowed to set or lower {@code activeDeadlineSeconds}, but not to raise or remove it. */
    private static void deadline(ObjectProblems problems, Long oldValue, Long newValue) {
        String field = "spec.activeDeadlineSeconds";
        if (oldValue != null && newValue == null) {
            problems.add(field, "Invalid value: null: must not update from a positive integer to nil value");
        } else if (oldValue != null && newValue > oldValue) {
            problems.invalid(field, newValue, "must be less than or equal to previous value");
        }
    }

    /**
     * The only fields of a pod that an update can change are the images, {@code activeDeadlineSeconds} and the
     * tolerations.
     */
    private static void pod(ObjectProblems problems, PodSpec oldValue, PodSpec newValue) {
        deadline(problems, oldValue.getActiveDeadlineSeconds(), newValue.getActiveDeadlineSeconds());
        PodSpec same = ObjectShape.with(
                newValue, "containers", withImagesOf(newValue.getContainers(), oldValue.getContainers()));
        same.setInitContainers(withImagesOf(newValue.getInitContainers(), oldValue.getInitContainers()));
        same.setActiveDeadlineSeconds(oldValue.getActiveDeadlineSeconds());
        same.setTolerations(oldValue.getTolerations());
        if (!same.equals(oldValue) || !newValue.getTolerations().containsAll(oldValue.getTolerations())) {
            problems.add(
                    "spec",
                    "Forbidden: pod updates may not change fields other than `spec.containers[*].image`,"
                            + " `spec.initContainers[*].image`, `spec.activeDeadlineSeconds` and"
                            + " `spec.tolerations` (only additions to existing tolerations)");
        }
    }

    private static List<Container> withImagesOf(List<Container> containers, List<Container> others) {
        List<Container> result = new ArrayList<>();
        for (int i = 0; i < containers.size(); i++) {
            String image = i < others.size() ? others.get(i).getImage() : null;
            result.add(ObjectShape.with(containers.get(i), "image", image));
        }
        return result;
    }
}
