package io.jenkins.plugins.greyrelease.yaml;

import java.util.Set;

/**
 * Fields of the API of Kubernetes 1.36 that the model classes do not have. {@code testbed/scalars} finds them: it makes
 * objects with every field, and {@code KubernetesReadingTest} says which of them are refused here.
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
