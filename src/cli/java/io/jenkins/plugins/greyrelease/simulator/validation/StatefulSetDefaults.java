package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import java.util.List;

/** Applies the API server's defaults to the spec of a StatefulSet, except for its pod template. */
final class StatefulSetDefaults {
    private StatefulSetDefaults() {}

    static StatefulSetSpec of(StatefulSetSpec given) {
        StatefulSetSpec spec = ObjectShape.with(given, "updateStrategy", strategy(given.getUpdateStrategy()));
        spec.setReplicas(ApiDefaults.or(spec.getReplicas(), 1));
        spec.setRevisionHistoryLimit(ApiDefaults.or(spec.getRevisionHistoryLimit(), 10));
        spec.setPodManagementPolicy(ApiDefaults.or(spec.getPodManagementPolicy(), "OrderedReady"));
        spec.setPersistentVolumeClaimRetentionPolicy(retention(spec.getPersistentVolumeClaimRetentionPolicy()));
        spec.setVolumeClaimTemplates(
                ApiDefaults.or(spec.getVolumeClaimTemplates(), List.<PersistentVolumeClaim>of()).stream()
                        .map(StatefulSetDefaults::claim)
                        .toList());
        return spec.equals(given) ? given : spec;
    }

    /**
     * An explicit {@code type: RollingUpdate} gets no {@code rollingUpdate}, as in Kubernetes. {@code maxUnavailable}
     * is dropped, because its feature gate is off by default.
     */
    private static StatefulSetUpdateStrategy strategy(StatefulSetUpdateStrategy given) {
        String type = given == null ? null : given.getType();
        RollingUpdateStatefulSetStrategy rolling = given == null ? null : given.getRollingUpdate();
        if (type != null && (rolling == null || !type.equals("RollingUpdate"))) {
            return given;
        }
        int partition = rolling == null ? 0 : ApiDefaults.or(rolling.getPartition(), 0);
        return new StatefulSetUpdateStrategy(new RollingUpdateStatefulSetStrategy(null, partition), "RollingUpdate");
    }

    private static StatefulSetPersistentVolumeClaimRetentionPolicy retention(
            StatefulSetPersistentVolumeClaimRetentionPolicy given) {
        return new StatefulSetPersistentVolumeClaimRetentionPolicy(
                ApiDefaults.or(given == null ? null : given.getWhenDeleted(), "Retain"),
                ApiDefaults.or(given == null ? null : given.getWhenScaled(), "Retain"));
    }

    private static PersistentVolumeClaim claim(PersistentVolumeClaim given) {
        PersistentVolumeClaim claim = given.edit()
                .editOrNewSpec()
                .endSpec()
                .editOrNewStatus()
                .endStatus()
                .build();
        claim.getSpec().setVolumeMode(ApiDefaults.or(claim.getSpec().getVolumeMode(), "Filesystem"));
        claim.getStatus().setPhase(ApiDefaults.or(claim.getStatus().getPhase(), "Pending"));
        return claim;
    }
}
