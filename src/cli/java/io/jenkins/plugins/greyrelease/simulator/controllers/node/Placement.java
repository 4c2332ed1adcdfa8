package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Chooses the best node among those on which a pod can run. A node scores higher if it would have more free resources
 * after the pod is placed (the LeastAllocated strategy). It also scores higher if it has fewer pods of the same
 * ReplicaSet. Ties are broken randomly.
 *
 * <p>Source: the default profile of kube-scheduler 1.34 ({@code NodeResourcesFit}, {@code TaintToleration},
 * {@code NodeAffinity}, required {@code InterPodAffinity}, {@code PodTopologySpread}). The other scoring plugins of
 * that profile are not simulated.
 */
final class Placement {
    private static final Set<String> PREFERENCE = Set.of("PreferNoSchedule");

    /** The chosen node, or the reason why the pod is unschedulable. */
    sealed interface Result {
        /** The pod is placed on this node. */
        record On(String node) implements Result {}

        /**
         * The pod cannot run on any node. The message lists each reason and the number of nodes that were rejected for
         * it.
         */
        record Nowhere(String message) implements Result {}
    }

    private Placement() {}

    /** @param nodes all known nodes */
    static Result of(Pod pod, Collection<NodeState> nodes, RandomGenerator ties) {
        NodeCapacity requests = NodeCapacity.of(pod);
        PodAffinity neighbours = new PodAffinity(pod, nodes);
        Map<String, Integer> reasons = new TreeMap<>();
        List<NodeState> best = new ArrayList<>();
        long highest = Long.MIN_VALUE;
        String pinned = NodePin.of(pod);
        for (NodeState node : nodes) {
            if (pinned != null && !pinned.equals(node.name())) {
                continue;
            }
            String reason = rejectionReason(pod, requests, node, neighbours);
            if (reason != null) {
                reasons.merge(reason, 1, Integer::sum);
                continue;
            }
            long score = freeAfter(requests, node) - neighbours.penalty(node) - taintPenalty(pod, node);
            if (score > highest) {
                best.clear();
                highest = score;
            }
            if (score == highest) {
                best.add(node);
            }
        }
        if (best.isEmpty()) {
            int skipped = nodes.size()
                    - reasons.values().stream().mapToInt(Integer::intValue).sum();
            if (skipped > 0) {
                reasons.put("node(s) didn't satisfy plugin(s) [NodeAffinity]", skipped);
            }
            return new Result.Nowhere(message(nodes.size(), reasons));
        }
        return new Result.On(
                best.get(best.size() == 1 ? 0 : ties.nextInt(best.size())).name());
    }

    /** {@code TaintToleration} scores a node from 0 to 100, with a weight of 3. */
    private static long taintPenalty(Pod pod, NodeState node) {
        return NodeRules.untolerated(pod, node.node(), PREFERENCE) == null ? 0 : 300;
    }

    private static String rejectionReason(Pod pod, NodeCapacity requests, NodeState node, PodAffinity neighbours) {
        String rule = NodeRules.rejectionReason(pod, node.node());
        if (rule != null) {
            return rule;
        }
        NodeCapacity free = node.free();
        if (node.isFull()) {
            return "Too many pods";
        }
        if (requests.milliCpu() > 0 && requests.milliCpu() > free.milliCpu()) {
            return "Insufficient cpu";
        }
        if (requests.memory() > 0 && requests.memory() > free.memory()) {
            return "Insufficient memory";
        }
        return neighbours.rejectionReason(node);
    }

    /**
     * The mean percentage of free CPU and memory after placing the pod. Example: with 4 of 16 cores and 32 of 64 GiB
     * free, the result is (25 + 50) / 2 = 37.
     */
    static long freeAfter(NodeCapacity requests, NodeState node) {
        NodeCapacity free = node.free().minus(requests);
        NodeCapacity all = node.allocatable();
        return (share(free.milliCpu(), all.milliCpu()) + share(free.memory(), all.memory())) / 2;
    }

    private static long share(long free, long all) {
        return all == 0 ? 0 : Math.max(0, free) * 100 / all;
    }

    private static String message(int nodes, Map<String, Integer> reasons) {
        StringBuilder message = new StringBuilder("0/" + nodes + " nodes are available");
        String separator = ": ";
        for (Map.Entry<String, Integer> each : reasons.entrySet()) {
            message.append(separator).append(each.getValue()).append(' ').append(each.getKey());
            separator = ", ";
        }
        return message.append('.').toString();
    }
}
