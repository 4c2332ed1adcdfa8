package io.jenkins.plugins.greyrelease.yaml;

import java.util.Set;

/**
 * Fields of the Kubernetes 1.36 API that the model classes lack. To find them, {@code testbed/scalars} generates
 * objects with every field, and {@code KubernetesReadingTest} reports the ones that are rejected.
 */
public final class NewerFields {
    private static final Set<String> ALL = Set.of(
            "Container.restartPolicyRules",
            "EnvVarSource.fileKeyRef",
            "EphemeralContainer.restartPolicyRules",
            "NodeStatus.declaredFeatures",
            "PodSpec.hostnameOverride",
            "PodSpec.schedulingGroup",
            "PodStatus.allocatedResources",
            "PodStatus.extendedResourceClaimStatus",
            "PodStatus.nodeAllocatableResourceClaimStatuses",
            "PodStatus.resources",
            "ResourceHealth.message",
            "VolumeMountStatus.volumeStatus",
            "VolumeProjection.podCertificate");

    private NewerFields() {}

    public static boolean has(Class<?> type, String field) {
        return ALL.contains(type.getSimpleName() + "." + field);
    }
}
