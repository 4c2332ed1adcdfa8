package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The moves that would relieve the overloaded nodes.
 *
 * @param before the load of each node that has metrics; likewise {@code after}, once the moves are made
 * @param stuck the nodes that would stay overloaded, each with the reasons
 */
record Plan(
        List<Step> steps,
        SortedMap<String, NodeLoad> before,
        SortedMap<String, NodeLoad> after,
        SortedMap<String, String> stuck) {

    /**
     * One planned move. Its destination only proves that a node has room, because the scheduler makes the choice.
     *
     * @param avoid the nodes to taint, because they have no room for the pod's usage or have no metrics
     */
    record Step(Move move, Deployment app, Set<String> avoid) {}
}
