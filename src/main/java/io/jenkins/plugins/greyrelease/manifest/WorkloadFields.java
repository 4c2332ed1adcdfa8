package io.jenkins.plugins.greyrelease.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.Objects;

/** Reads the fields that have the same name in all workloads of the API group {@code apps}. */
public final class WorkloadFields {
    private WorkloadFields() {}

    public static PodTemplateSpec template(HasMetadata workload) {
        return (PodTemplateSpec) spec(workload, "template");
    }

    /** Returns a shallow copy of the workload with a different pod template. */
    public static <T extends HasMetadata> T withTemplate(T workload, PodTemplateSpec template) {
        return withSpec(workload, "template", template);
    }

    /** Returns a shallow copy of the workload with a different value in one field of {@code spec}. */
    public static <T extends HasMetadata> T withSpec(T workload, String field, Object value) {
        return ObjectShape.with(workload, "spec", ObjectShape.with(spec(workload), field, value));
    }

    public static LabelSelector selector(HasMetadata workload) {
        return (LabelSelector) spec(workload, "selector");
    }

    /** Returns {@code spec.replicas}, whose default is 1. For a DaemonSet, returns the number of its nodes. */
    public static int replicas(HasMetadata workload) {
        if (workload instanceof DaemonSet) {
            return status(workload, "desiredNumberScheduled");
        }
        return spec(workload, "replicas") instanceof Integer replicas ? replicas : 1;
    }

    /** Returns a shallow copy of a Deployment or StatefulSet with a different replica count. */
    public static <T extends HasMetadata> T withReplicas(T workload, int replicas) {
        return withSpec(workload, "replicas", replicas);
    }

    public static int readyReplicas(HasMetadata workload) {
        return status(workload, workload instanceof DaemonSet ? "numberReady" : "readyReplicas");
    }

    /** Whether the workload's controller has seen the latest spec. */
    public static boolean isObserved(HasMetadata workload) {
        Long generation = workload.getMetadata().getGeneration();
        return generation == null || status(workload, "observedGeneration") >= generation;
    }

    private static int status(HasMetadata workload, String field) {
        Object status = ObjectShape.get(workload, "status");
        return status != null && ObjectShape.get(status, field) instanceof Number value ? value.intValue() : 0;
    }

    /** Returns a field of {@code spec}, or null if the field is not set. */
    public static Object spec(HasMetadata workload, String field) {
        return ObjectShape.get(spec(workload), field);
    }

    private static Object spec(HasMetadata workload) {
        return Objects.requireNonNull(ObjectShape.get(workload, "spec"), "the workload has no spec");
    }
}
