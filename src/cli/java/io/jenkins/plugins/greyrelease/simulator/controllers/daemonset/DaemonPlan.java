package io.jenkins.plugins.greyrelease.simulator.controllers.daemonset;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The pod changes of one sync of a DaemonSet. Kubernetes updates the nodes in an arbitrary order; this class updates
 * them in the order of their names.
 *
 * @param creations the nodes that get a new pod
 * @param deletions the pods to delete
 */
record DaemonPlan(List<String> creations, List<Pod> deletions) {
    /** The maximum number of nodes that one sync changes. */
    private static final int BURST = 250;

    /** A rolling update continues only if no node lacks a pod or has a surplus pod. */
    static DaemonPlan of(DaemonIndex index) {
        if (index.count(NodeTrait.NEEDS_REPAIR) > 0 || !index.template().isRolling()) {
            List<String> nodes =
                    index.nodes(NodeTrait.NEEDS_REPAIR).limit(BURST).toList();
            return new DaemonPlan(
                    nodes.stream().filter(node -> index.state(node).lacksPod()).toList(),
                    nodes.stream()
                            .flatMap(node -> index.state(node).surplus().stream())
                            .toList());
        }
        int slots = index.template().concurrency(index.count(NodeTrait.DESIRED)) - index.count(NodeTrait.IN_PROGRESS);
        List<String> nodes = new ArrayList<>(
                index.nodes(NodeTrait.OUTDATED_UNAVAILABLE).limit(BURST).toList());
        index.nodes(NodeTrait.OUTDATED)
                .limit(Math.max(0, Math.min(slots, BURST - nodes.size())))
                .forEach(nodes::add);
        Map<Boolean, List<String>> bySurge = nodes.stream()
                .collect(Collectors.partitioningBy(node ->
                        index.template().surges() && index.state(node).traits().contains(NodeTrait.DESIRED)));
        return new DaemonPlan(
                bySurge.get(true),
                bySurge.get(false).stream()
                        .map(node -> index.state(node).outdated())
                        .toList());
    }
}
