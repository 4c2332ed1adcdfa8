package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.capacity.Amounts;
import java.time.Duration;
import java.util.List;

/**
 * The settings that determine which pods are moved.
 *
 * @param nodes the names of the nodes to relieve; empty for all nodes
 * @param pods selects the pods that may be moved
 * @param cpu the percentage of a node's allocatable CPU at which the node is overloaded; likewise {@code memory}
 * @param coolDown the minimum time between two moves of one app
 */
public record RebalancePolicy(
        List<String> nodes, LabelSelector pods, int cpu, int memory, int maxMoves, Duration coolDown) {
    public RebalancePolicy {
        nodes = List.copyOf(nodes);
    }

    /** Whether the node is one of those to relieve. */
    public boolean covers(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    /** Returns by how many percentage points a load exceeds the thresholds. Negative if the load is below both. */
    double excess(Amounts percent) {
        return Math.max(percent.cpu() - cpu, percent.memory() - memory);
    }
}
