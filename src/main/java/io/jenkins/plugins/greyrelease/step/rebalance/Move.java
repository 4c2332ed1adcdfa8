package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.capacity.Amounts;
import java.time.Instant;

/**
 * The move of one pod.
 *
 * @param at the time of the eviction while the move is open, and afterwards the time at which it ended
 * @param used the pod's usage before the move
 * @param to the node of the replacement; empty if it is unknown
 * @param isOpen whether the pod may have been evicted and no ready replacement has been seen
 */
record Move(Instant at, PodId pod, Amounts used, String from, String to, boolean isOpen) {
    /** @param app the name of the pod's Deployment */
    record PodId(String namespace, String app, String name, String uid) {
        String appKey() {
            return namespace + "/" + app;
        }

        String key() {
            return namespace + "/" + name;
        }

        boolean is(Pod pod) {
            return uid.equals(pod.getMetadata().getUid());
        }
    }

    Move opened(Instant now) {
        return new Move(now, pod, used, from, "", true);
    }

    Move ended(Instant now, String node) {
        return new Move(now, pod, used, from, node, false);
    }
}
