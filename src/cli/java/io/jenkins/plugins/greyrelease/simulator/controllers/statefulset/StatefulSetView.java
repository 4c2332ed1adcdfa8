package io.jenkins.plugins.greyrelease.simulator.controllers.statefulset;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.Revision;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * The input of one sync of a StatefulSet. Ordinals are {@code long}, because the start plus the partition can exceed
 * the range of an {@code int}.
 *
 * @param pods the set's pods by ordinal
 * @param current the revision that the last completed rolling update installed
 * @param update the revision of the set's template
 */
record StatefulSetView(StatefulSet set, NavigableMap<Long, Pod> pods, Revision current, Revision update, Instant now) {

    /** The first ordinal. */
    long start() {
        StatefulSetOrdinals ordinals = set.getSpec().getOrdinals();
        return ordinals == null || ordinals.getStart() == null ? 0 : ordinals.getStart();
    }

    /** The ordinal after the last. */
    long end() {
        return start() + set.getSpec().getReplicas();
    }

    boolean isWanted(long ordinal) {
        return ordinal >= start() && ordinal < end();
    }

    /** The lowest ordinal that a rolling update replaces. */
    long firstUpdated() {
        RollingUpdateStatefulSetStrategy rolling =
                set.getSpec().getUpdateStrategy().getRollingUpdate();
        return start() + (rolling == null ? 0 : rolling.getPartition());
    }

    /**
     * The revision with which a missing pod is created. If a RollingUpdate strategy has no {@code rollingUpdate},
     * Kubernetes uses {@code status.currentReplicas} in place of the partition.
     */
    Revision revisionFor(long ordinal) {
        long boundary = firstUpdated();
        if (isRolling() && set.getSpec().getUpdateStrategy().getRollingUpdate() == null && set.getStatus() != null) {
            boundary += Objects.requireNonNullElse(set.getStatus().getCurrentReplicas(), 0);
        }
        return ordinal < boundary ? current : update;
    }

    boolean isRolling() {
        return set.getSpec().getUpdateStrategy().getType().equals("RollingUpdate");
    }

    boolean isOrdered() {
        return set.getSpec().getPodManagementPolicy().equals("OrderedReady");
    }

    int minReadySeconds() {
        return Objects.requireNonNullElse(set.getSpec().getMinReadySeconds(), 0);
    }

    /** Whether the pod exists, is available and is not terminating. */
    boolean isHealthy(Pod pod) {
        return pod != null && PodQueries.isActive(pod) && PodQueries.isAvailable(pod, minReadySeconds(), now);
    }
}
