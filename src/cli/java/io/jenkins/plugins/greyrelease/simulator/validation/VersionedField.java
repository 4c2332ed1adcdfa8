package io.jenkins.plugins.greyrelease.simulator.validation;

import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A field of a pod template, StatefulSet, Service, HorizontalPodAutoscaler or PodDisruptionBudget that only some of the
 * supported Kubernetes versions store. {@code RealVersionedFieldsTest} checks the list against real API servers.
 *
 * @param name the model class and the field, such as {@code PodSpec.hostUsers}
 * @param added the first minor version whose API has the field
 * @param enabled the first minor version that enables the field's feature gate by default
 */
public record VersionedField(String name, int added, int enabled) {

    /** The feature gate is still off by default in the newest version. */
    private static final int NOT_YET = KubernetesVersion.NEWEST.minor() + 1;

    public static final List<VersionedField> ALL = List.of(
            new VersionedField("Container.resizePolicy", 27, 33),
            new VersionedField("Container.restartPolicy", 28, 29),
            new VersionedField("Container.restartPolicyRules", 34, 35),
            new VersionedField("EnvVarSource.fileKeyRef", 34, 35),
            new VersionedField("HPAScalingRules.tolerance", 33, 35),
            new VersionedField("Lifecycle.stopSignal", 33, NOT_YET),
            new VersionedField("LifecycleHandler.sleep", 29, 30),
            new VersionedField("PersistentVolumeClaimSpec.volumeAttributesClassName", 29, 29),
            new VersionedField("PodAffinityTerm.matchLabelKeys", 29, 31),
            new VersionedField("PodAffinityTerm.mismatchLabelKeys", 29, 31),
            new VersionedField("PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy", 26, 27),
            new VersionedField("PodResourceClaim.resourceClaimName", 31, 34),
            new VersionedField("PodResourceClaim.resourceClaimTemplateName", 31, 34),
            new VersionedField("PodSecurityContext.appArmorProfile", 30, 30),
            new VersionedField("PodSecurityContext.seLinuxChangePolicy", 32, 33),
            new VersionedField("PodSecurityContext.supplementalGroupsPolicy", 31, 33),
            new VersionedField("PodSpec.hostUsers", 25, 33),
            new VersionedField("PodSpec.hostnameOverride", 34, 35),
            new VersionedField("PodSpec.os", 23, 24),
            new VersionedField("PodSpec.resourceClaims", 26, 34),
            new VersionedField("PodSpec.resources", 32, 34),
            new VersionedField("PodSpec.schedulingGates", 26, 27),
            new VersionedField("PodSpec.schedulingGroup", 36, NOT_YET),
            new VersionedField("ResourceRequirements.claims", 26, 34),
            new VersionedField("SecurityContext.appArmorProfile", 30, 30),
            new VersionedField("ServiceSpec.trafficDistribution", 30, 31),
            new VersionedField("StatefulSetSpec.ordinals", 26, 27),
            new VersionedField("TopologySpreadConstraint.matchLabelKeys", 25, 27),
            new VersionedField("TopologySpreadConstraint.minDomains", 24, 27),
            new VersionedField("TopologySpreadConstraint.nodeAffinityPolicy", 25, 26),
            new VersionedField("TopologySpreadConstraint.nodeTaintsPolicy", 25, 26),
            new VersionedField("Volume.image", 31, 35),
            new VersionedField("VolumeMount.recursiveReadOnly", 30, 31),
            new VersionedField("VolumeProjection.clusterTrustBundle", 29, NOT_YET),
            new VersionedField("VolumeProjection.podCertificate", 34, NOT_YET));

    private static final Map<String, VersionedField> BY_NAME =
            ALL.stream().collect(Collectors.toUnmodifiableMap(VersionedField::name, Function.identity()));

    /** Returns empty if every supported version stores the field. */
    public static Optional<VersionedField> find(Class<?> model, String field) {
        return Optional.ofNullable(BY_NAME.get(model.getSimpleName() + "." + field));
    }
}
