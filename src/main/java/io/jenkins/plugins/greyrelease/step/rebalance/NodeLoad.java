package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.Node;
import io.jenkins.plugins.greyrelease.capacity.Amounts;
import io.jenkins.plugins.greyrelease.capacity.RecentUsage;
import io.jenkins.plugins.greyrelease.disruption.round.ResourceAmount;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The projected usage of a node. Nothing shows whether a sample already includes a recent move, so the usage is a
 * range. A node is overloaded only if the lower end says so, and has room only if the upper end says so.
 *
 * @param low the sample, less the pods that have recently left
 * @param high the sample, plus the pods that have recently arrived
 */
record NodeLoad(Amounts allocatable, Amounts low, Amounts high) {
    /** The time after a move in which the old pod is still stopping and the new pod is still warming up. */
    private static final Duration SETTLING = Duration.ofMinutes(2);

    /** Returns the load of each node that has a sample, by name. */
    static SortedMap<String, NodeLoad> of(ClusterState state, RecentUsage usage) {
        SortedMap<String, NodeLoad> loads = new TreeMap<>();
        for (Node node : state.nodes()) {
            String name = node.getMetadata().getName();
            RecentUsage.Sample sample = usage.nodes().get(name);
            ResourceAmount size = ResourceAmount.allocatable(node);
            if (sample == null || size.milliCpu() == 0 || size.memory() == 0) {
                continue;
            }
            NodeLoad load =
                    new NodeLoad(new Amounts(size.milliCpu() / 1000.0, size.memory()), sample.used(), sample.used());
            for (Move move : state.moves()) {
                boolean mayBeMissing = move.at().plus(SETTLING).isAfter(sample.since());
                if (move.from().equals(name) && !move.to().equals(name) && (mayBeMissing || isStopping(move, state))) {
                    load = load.without(move.used());
                } else if (move.to().equals(name) && !move.from().equals(name) && mayBeMissing) {
                    load = load.with(move.used());
                }
            }
            loads.put(name, load);
        }
        return loads;
    }

    private static boolean isStopping(Move move, ClusterState state) {
        return state.pods().stream().anyMatch(move.pod()::is);
    }

    NodeLoad without(Amounts used) {
        return new NodeLoad(allocatable, low.minus(used), high);
    }

    NodeLoad with(Amounts used) {
        return new NodeLoad(allocatable, low, high.plus(used));
    }

    Amounts lowPercent() {
        return percent(low);
    }

    Amounts highPercent() {
        return percent(high);
    }

    private Amounts percent(Amounts used) {
        return new Amounts(100 * used.cpu() / allocatable.cpu(), 100 * used.memory() / allocatable.memory());
    }
}
