package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.util.List;
import java.util.Objects;

/** Validates the fields of a StatefulSet other than its selector and template. */
final class StatefulSetRules {
    private static final List<String> RETENTION = List.of("Retain", "Delete");

    private StatefulSetRules() {}

    static void check(ObjectProblems problems, StatefulSetSpec spec) {
        problems.notNegative("spec.replicas", spec.getReplicas());
        problems.notNegative("spec.minReadySeconds", spec.getMinReadySeconds());
        if (spec.getOrdinals() != null) {
            problems.notNegative("spec.ordinals.start", spec.getOrdinals().getStart());
        }
        if (!List.of("OrderedReady", "Parallel").contains(spec.getPodManagementPolicy())) {
            problems.invalid(
                    "spec.podManagementPolicy", spec.getPodManagementPolicy(), "must be 'OrderedReady' or 'Parallel'");
        }
        var retention = spec.getPersistentVolumeClaimRetentionPolicy();
        problems.supported(
                "spec.persistentVolumeClaimRetentionPolicy.whenDeleted", retention.getWhenDeleted(), RETENTION);
        problems.supported(
                "spec.persistentVolumeClaimRetentionPolicy.whenScaled", retention.getWhenScaled(), RETENTION);
        strategy(problems, spec.getUpdateStrategy());
    }

    private static void strategy(ObjectProblems problems, StatefulSetUpdateStrategy strategy) {
        RollingUpdateStatefulSetStrategy rolling = strategy.getRollingUpdate();
        if (!List.of("RollingUpdate", "OnDelete").contains(strategy.getType())) {
            problems.invalid("spec.updateStrategy", strategy.getType(), "must be 'RollingUpdate' or 'OnDelete'");
        } else if (rolling != null && strategy.getType().equals("OnDelete")) {
            problems.add(
                    "spec.updateStrategy.rollingUpdate",
                    "Invalid value: only allowed for updateStrategy 'RollingUpdate'");
        } else if (rolling != null) {
            problems.notNegative("spec.updateStrategy.rollingUpdate.partition", rolling.getPartition());
        }
    }

    static void checkUpdate(ObjectProblems problems, StatefulSetSpec before, StatefulSetSpec after) {
        if (!Objects.equals(before.getSelector(), after.getSelector())
                || !ApiDefaults.or(before.getServiceName(), "").equals(ApiDefaults.or(after.getServiceName(), ""))
                || !before.getPodManagementPolicy().equals(after.getPodManagementPolicy())
                || !before.getVolumeClaimTemplates().equals(after.getVolumeClaimTemplates())) {
            problems.add(
                    "spec",
                    "Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template',"
                            + " 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and"
                            + " 'minReadySeconds' are forbidden");
        }
    }
}
