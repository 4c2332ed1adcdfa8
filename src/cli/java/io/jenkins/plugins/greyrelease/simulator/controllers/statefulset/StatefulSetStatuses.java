package io.jenkins.plugins.greyrelease.simulator.controllers.statefulset;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.History;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.Revision;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/** Computes the status of a StatefulSet. */
final class StatefulSetStatuses {
    private StatefulSetStatuses() {}

    /**
     * A terminating pod still counts in {@code replicas} and {@code readyReplicas}, but not for a revision.
     * {@code currentRevision} advances only under RollingUpdate, so it stays stale under OnDelete.
     *
     * @param deleted the ordinals of the pods that are terminating although the cache does not show it yet
     */
    static StatefulSetStatus of(StatefulSetView view, Set<Long> deleted, int collisions) {
        Collection<Pod> pods = view.pods().values();
        int ready = (int) pods.stream().filter(PodQueries::isReady).count();
        int available = (int) pods.stream()
                .filter(pod -> PodQueries.isAvailable(pod, view.minReadySeconds(), view.now()))
                .count();
        int updated = count(view, deleted, view.update());
        int wanted = view.set().getSpec().getReplicas();
        boolean isComplete = view.isRolling() && pods.size() == wanted && ready == wanted && updated == wanted;
        Revision current = isComplete ? view.update() : view.current();
        return new StatefulSetStatusBuilder()
                .withObservedGeneration(view.set().getMetadata().getGeneration())
                .withReplicas(pods.size())
                .withReadyReplicas(omitZero(ready))
                .withAvailableReplicas(available)
                .withCurrentRevision(current.name())
                .withCurrentReplicas(omitZero(count(view, deleted, current)))
                .withUpdateRevision(view.update().name())
                .withUpdatedReplicas(omitZero(updated))
                .withCollisionCount(collisions)
                .build();
    }

    private static int count(StatefulSetView view, Set<Long> deleted, Revision revision) {
        return (int) view.pods().entrySet().stream()
                .filter(each -> !deleted.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .filter(pod -> History.revisionOf(pod).equals(revision.name()))
                .count();
    }

    private static Integer omitZero(int count) {
        return count == 0 ? null : count;
    }
}
