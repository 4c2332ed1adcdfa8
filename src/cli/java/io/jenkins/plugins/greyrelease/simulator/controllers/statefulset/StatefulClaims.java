package io.jenkins.plugins.greyrelease.simulator.controllers.statefulset;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.controllers.OwnerReferences;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates the PersistentVolumeClaims of a StatefulSet. The retention policy is implemented with owner references, so
 * the garbage collector deletes the claims.
 */
final class StatefulClaims {
    private final SimulatedApi api;
    private final StatefulSet set;
    private final StatefulSetPersistentVolumeClaimRetentionPolicy policy;

    StatefulClaims(SimulatedApi api, StatefulSet set) {
        this.api = api;
        this.set = set;
        this.policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
    }

    static String name(StatefulSet set, PersistentVolumeClaim template, long ordinal) {
        return template.getMetadata().getName() + "-" + StatefulPods.name(set, ordinal);
    }

    /** Creates the missing claims of a pod that the set needs, and applies {@code whenDeleted}. */
    void keep(long ordinal) {
        for (PersistentVolumeClaim template : set.getSpec().getVolumeClaimTemplates()) {
            PersistentVolumeClaim claim = find(template, ordinal)
                    .orElseGet(() -> api.create(StatefulSetController.WHO, Kind.PVC, build(template, ordinal)));
            setOwner(
                    claim,
                    ordinal,
                    "Delete".equals(policy.getWhenDeleted())
                            ? OwnerReferences.reference(Kind.STATEFUL_SET, set)
                            : null);
        }
    }

    /** Applies {@code whenScaled} to the claims of a surplus pod. */
    void release(long ordinal, Pod pod) {
        if ("Delete".equals(policy.getWhenScaled())) {
            for (PersistentVolumeClaim template : set.getSpec().getVolumeClaimTemplates()) {
                find(template, ordinal)
                        .ifPresent(claim -> setOwner(claim, ordinal, OwnerReferences.reference(Kind.POD, pod)));
            }
        }
    }

    private Optional<PersistentVolumeClaim> find(PersistentVolumeClaim template, long ordinal) {
        return api.find(Kind.PVC, set.getMetadata().getNamespace(), name(set, template, ordinal));
    }

    private PersistentVolumeClaim build(PersistentVolumeClaim template, long ordinal) {
        return template.edit()
                .editMetadata()
                .withName(name(set, template, ordinal))
                .withNamespace(set.getMetadata().getNamespace())
                .addToLabels(set.getSpec().getSelector().getMatchLabels())
                .endMetadata()
                .build();
    }

    /** Replaces the references to the set and its pod. A null owner only removes them. */
    private void setOwner(PersistentVolumeClaim claim, long ordinal, OwnerReference owner) {
        List<OwnerReference> owners = new ArrayList<>(claim.getMetadata().getOwnerReferences());
        owners.removeIf(each -> set.getMetadata().getName().equals(each.getName())
                || StatefulPods.name(set, ordinal).equals(each.getName()));
        if (owner != null && owners.stream().noneMatch(each -> Boolean.TRUE.equals(each.getController()))) {
            owners.add(owner);
        }
        if (!owners.equals(claim.getMetadata().getOwnerReferences())) {
            api.update(
                    StatefulSetController.WHO,
                    Kind.PVC,
                    claim.edit()
                            .editMetadata()
                            .withOwnerReferences(owners)
                            .endMetadata()
                            .build());
        }
    }
}
