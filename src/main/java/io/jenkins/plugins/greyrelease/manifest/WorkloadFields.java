package io.jenkins.plugins.greyrelease.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Objects;

/** Reads the fields that have the same name in all workloads of the API group {@code apps}. */
public final class WorkloadFields {
    private WorkloadFields() {}

    public static PodTemplateSpec template(HasMetadata workload) {
        return (PodTemplateSpec) spec(workload, "template");
    }

    /** Returns a shallow copy of the workload with a different pod template. */
    public static <T extends HasMetadata> T withTemplate(T workload, PodTemplateSpec template) {
        return ObjectShape.with(workload, "spec", ObjectShape.with(spec(workload), "template", template));
    }

    public static LabelSelector selector(HasMetadata workload) {
        return (LabelSelector) spec(workload, "selector");
    }

    public static int readyReplicas(HasMetadata workload) {
        Object status = ObjectShape.get(workload, "status");
        return status != null && ObjectShape.get(status, "readyReplicas") instanceof Integer ready ? ready : 0;
    }

    /** Returns a field of {@code spec}, or null if the field is not set. */
    public static Object spec(HasMetadata workload, String field) {
        return ObjectShape.get(spec(workload), field);
    }

    private static Object spec(HasMetadata workload) {
        return Objects.requireNonNull(ObjectShape.get(workload, "spec"), "the workload has no spec");
    }
}
