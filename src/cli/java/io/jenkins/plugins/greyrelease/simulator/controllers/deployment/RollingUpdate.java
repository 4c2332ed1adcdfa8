package io.jenkins.plugins.greyrelease.simulator.controllers.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import java.util.ArrayList;
import java.util.List;

/**
 * Performs a rolling update: scales the new ReplicaSet up and the old ones down, within maxSurge and maxUnavailable.
 */
final class RollingUpdate {
    /**
     * Returned if a ReplicaSet has more available pods than replicas. It is still scaling down, so the sync must wait.
     */
    private static final int UNCLEAR = -1;

    private final DeploymentDraft draft;
    private final ReplicaSetScaler scaler;

    RollingUpdate(DeploymentDraft draft, ReplicaSetScaler scaler) {
        this.draft = draft;
        this.scaler = scaler;
    }

    /** Performs one step, and returns whether it scaled a ReplicaSet. */
    boolean scaled(Replicas sets) {
        return scaledNew(sets) || scaledOld(sets);
    }

    private boolean scaledNew(Replicas sets) {
        Deployment d = draft.get();
        ReplicaSet newOne = sets.newOne();
        int now = ReplicaSets.replicas(newOne);
        int wanted = DeploymentMath.replicas(d);
        int size = now >= wanted ? wanted : DeploymentMath.newReplicas(d, sets.all(), newOne);
        scaler.scale(newOne, size);
        return size != now;
    }

    private boolean scaledOld(Replicas sets) {
        List<ReplicaSet> old = ReplicaSets.active(sets.old());
        int most = mostToRemove(draft.get(), sets);
        if (old.isEmpty() || most <= 0) {
            return false;
        }
        try {
            List<ReplicaSet> left = new ArrayList<>(old);
            int cleaned = removeUnhealthy(left, most);
            return cleaned != UNCLEAR && cleaned + removeHealthy(left, sets.newOne()) > 0;
        } catch (KubeException refused) {
            // As upstream, report no progress. The conflicting change requeues the Deployment.
            return false;
        }
    }

    /**
     * The maximum number of old pods to remove: total - minimum available - unavailable new pods. Example: with 10
     * desired, maxUnavailable 2, maxSurge 3, and 13 pods of which 5 new ones crash, the result is 13 - 8 - 5 = 0.
     */
    static int mostToRemove(Deployment d, Replicas sets) {
        int all = ReplicaSets.sum(sets.all(), ReplicaSets::replicas);
        int minimum = DeploymentMath.replicas(d) - DeploymentMath.maxUnavailable(d);
        int newMissing = ReplicaSets.replicas(sets.newOne()) - ReplicaSets.available(sets.newOne());
        return all - minimum - newMissing;
    }

    /** Removes unavailable pods first, because they would block the rollout. */
    private int removeUnhealthy(List<ReplicaSet> old, int most) {
        int removed = 0;
        for (int i = 0; i < old.size() && removed < most; i++) {
            ReplicaSet each = old.get(i);
            int unhealthy = ReplicaSets.replicas(each) - ReplicaSets.available(each);
            int some = Math.min(most - removed, unhealthy);
            if (unhealthy != 0 && ReplicaSets.replicas(each) != 0) {
                if (some < 0) {
                    return UNCLEAR;
                }
                old.set(i, scaler.scale(each, ReplicaSets.replicas(each) - some));
                removed += some;
            }
        }
        return removed;
    }

    private int removeHealthy(List<ReplicaSet> old, ReplicaSet newOne) {
        int minimum = DeploymentMath.replicas(draft.get()) - DeploymentMath.maxUnavailable(draft.get());
        int spare = ReplicaSets.sum(ReplicaSets.with(old, newOne), ReplicaSets::available) - minimum;
        int removed = 0;
        for (ReplicaSet each : old) {
            int some = Math.min(ReplicaSets.replicas(each), spare - removed);
            if (some > 0) {
                scaler.scale(each, ReplicaSets.replicas(each) - some);
                removed += some;
            }
        }
        return removed;
    }
}
