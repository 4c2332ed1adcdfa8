package io.jenkins.plugins.greyrelease.simulator.controllers.statefulset;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.History;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The pod changes of one sync of a StatefulSet. The sync creates missing pods, then removes surplus pods, and then
 * replaces one outdated pod. With OrderedReady, each stage waits until the previous stage is complete.
 */
final class StatefulSetSync {
    private final SimulatedApi api;
    private final StatefulSetView view;
    private final StatefulClaims claims;
    private final Set<Long> deleted = new TreeSet<>();

    StatefulSetSync(SimulatedApi api, StatefulSetView view) {
        this.api = api;
        this.view = view;
        this.claims = new StatefulClaims(api, view.set());
    }

    void run() {
        if (scaleUp() && scaleDown() && view.isRolling()) {
            replaceOne();
        }
    }

    /** The ordinals of the pods that this sync has deleted. */
    Set<Long> deleted() {
        return deleted;
    }

    /**
     * Returns whether the next stage may run. With OrderedReady, a pod that never becomes ready stops the sync here,
     * even if its revision is outdated. This is why a rollback hangs until a user deletes that pod.
     */
    private boolean scaleUp() {
        for (long ordinal = view.start(); ordinal < view.end(); ordinal++) {
            Pod pod = view.pods().get(ordinal);
            if (pod == null) {
                create(ordinal);
            } else if (PodQueries.isTerminated(pod)) {
                delete(ordinal);
            } else {
                claims.keep(ordinal);
            }
            if (view.isOrdered() && !view.isHealthy(pod)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the next stage may run. */
    private boolean scaleDown() {
        List<Long> surplus = view.pods().descendingKeySet().stream()
                .filter(each -> !view.isWanted(each))
                .toList();
        surplus.forEach(ordinal -> claims.release(ordinal, view.pods().get(ordinal)));
        if (!view.isOrdered()) {
            surplus.forEach(this::delete);
            return true;
        }
        if (surplus.isEmpty()) {
            return true;
        }
        // An unhealthy pod is removed only if it is the set's first unhealthy pod.
        if (isHealthy(surplus.get(0)) || surplus.stream().skip(1).allMatch(this::isHealthy)) {
            delete(surplus.get(0));
        }
        return false;
    }

    private void replaceOne() {
        for (long ordinal = view.end() - 1; ordinal >= view.firstUpdated(); ordinal--) {
            Pod pod = view.pods().get(ordinal);
            if (pod != null && !History.revisionOf(pod).equals(view.update().name())) {
                delete(ordinal);
                return;
            }
            if (!view.isHealthy(pod)) {
                return;
            }
        }
    }

    private boolean isHealthy(long ordinal) {
        return view.isHealthy(view.pods().get(ordinal));
    }

    private void create(long ordinal) {
        claims.keep(ordinal);
        api.create(
                StatefulSetController.WHO,
                Kind.POD,
                StatefulPods.build(view.set(), ordinal, view.revisionFor(ordinal)));
    }

    private void delete(long ordinal) {
        Pod pod = view.pods().get(ordinal);
        if (pod.getMetadata().getDeletionTimestamp() == null && deleted.add(ordinal)) {
            api.deleteIfPresent(StatefulSetController.WHO, Kind.POD, pod);
        }
    }
}
