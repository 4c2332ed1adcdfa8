package io.jenkins.plugins.greyrelease.disruption;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * The nodes that may be taken out of service now. Together with all nodes that are already not Ready, for any reason,
 * they do not exceed {@code maxParallel}. Selecting a node that is already not Ready does not increase that count.
 *
 * <p>Example: maxParallel is 3, node-9 is not Ready, and the plan has node-1, node-2 and node-3. Then node-1 and node-2
 * are selected.
 *
 * @param nodes sorted; empty if the next round must wait
 * @param down all nodes that are not Ready
 */
record NextRound(List<String> nodes, TreeSet<String> down) {

    /**
     * Selects the nodes.
     *
     * @param planned the next round as allowed by budgets, racks and capacity; any subset is also allowed
     * @param todo all remaining nodes
     */
    static NextRound of(DrainSnapshot snapshot, Collection<String> planned, Collection<String> todo, int maxParallel) {
        TreeSet<String> down = NodeHealth.down(snapshot);
        List<String> nodes =
                new ArrayList<>(planned.stream().filter(down::contains).toList());
        planned.stream()
                .filter(each -> !down.contains(each))
                .sorted()
                .limit(Math.max(0, maxParallel - down.size()))
                .forEach(nodes::add);
        if (nodes.isEmpty()) {
            todo.stream().filter(down::contains).findFirst().ifPresent(nodes::add);
        }
        return new NextRound(nodes.stream().sorted().toList(), down);
    }
}
