package io.jenkins.plugins.greyrelease.simulator.validation;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Rejects updates of immutable fields. */
final class ImmutableFields {

    private static final Set<String> APPS = Set.of("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet");

    private ImmutableFields() {}

    private static @CheckForNull Object selector(HasMetadata workload) {
        Object spec = ObjectShape.get(workload, "spec");
        return spec == null ? null : ObjectShape.get(spec, "selector");
    }

    static void check(ObjectProblems problems, HasMetadata before, HasMetadata after) {
        if (APPS.contains(after.getKind())) {
            Object was = selector(before);
            Object is = selector(after);
            if (!Objects.equals(was, is)) {
                problems.invalid("spec.selector", is, "field is immutable");
            }
        }
        if (before instanceof Pod was && after instanceof Pod is) {
            pod(problems, was.getSpec(), is.getSpec());
        }
    }

    /** The deadline may be set or lowered, but not raised or removed. */
    private static void deadline(ObjectProblems problems, Long was, Long is) {
        String field = "spec.activeDeadlineSeconds";
        if (was != null && is == null) {
            problems.add(field, "Invalid value: null: must not update from a positive integer to nil value");
        } else if (was != null && is > was) {
            problems.invalid(field, is, "must be less than or equal to previous value");
        }
    }

    /** A pod update may change only images, the deadline and tolerations. */
    private static void pod(ObjectProblems problems, PodSpec was, PodSpec is) {
        deadline(problems, was.getActiveDeadlineSeconds(), is.getActiveDeadlineSeconds());
        PodSpec same = ObjectShape.with(is, "containers", withImagesOf(is.getContainers(), was.getContainers()));
        same.setInitContainers(withImagesOf(is.getInitContainers(), was.getInitContainers()));
        same.setActiveDeadlineSeconds(was.getActiveDeadlineSeconds());
        same.setTolerations(was.getTolerations());
        if (!same.equals(was) || !is.getTolerations().containsAll(was.getTolerations())) {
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
