package io.jenkins.plugins.greyrelease.disruption.round;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Simulates pod placement while rounds are planned. Nodes are emptied one by one, and each pod moves to the emptiest
 * eligible node, as an estimate of the scheduler's choice.
 */
final class PodPlacement {
    private final IndexedRoundTask numbered;
    private final long[] cpu;
    private final long[] memory;
    private final long[] slots;
    private final List<List<Integer>> pods;
    private final List<Map<String, Integer>> apart = new ArrayList<>();
    /** The nodes that have yet to be drained. Pods placed on them must move again. */
    private final boolean[] coming;

    private final boolean[] away;

    private record Moved(int pod, int from, int to) {}

    PodPlacement(IndexedRoundTask numbered) {
        this.numbered = numbered;
        int nodes = numbered.nodes();
        cpu = new long[nodes];
        memory = new long[nodes];
        slots = new long[nodes];
        coming = new boolean[nodes];
        away = new boolean[nodes];
        pods = numbered.residents();
        for (int node = 0; node < nodes; node++) {
            ResourceAmount capacity = numbered.node(node).capacity();
            cpu[node] = capacity.milliCpu();
            memory[node] = capacity.memory();
            slots[node] = capacity.pods();
            coming[node] = numbered.node(node).drained();
            away[node] = !numbered.node(node).open();
            apart.add(new HashMap<>());
            for (int pod : pods.get(node)) {
                take(node, pod, 1);
            }
        }
    }

    /** Returns the pods currently on each node. */
    List<List<Integer>> pods() {
        return pods;
    }

    /**
     * Cordons a node and moves its pods to other nodes.
     *
     * @return a pod that does not fit anywhere, in which case nothing is changed; empty on success
     */
    OptionalInt clear(int node) {
        boolean wasAway = away[node];
        away[node] = true;
        List<Moved> moves = new ArrayList<>();
        for (int pod : largestFirst(node)) {
            int to = place(pod);
            if (to < 0) {
                for (int i = moves.size() - 1; i >= 0; i--) {
                    move(moves.get(i).pod(), moves.get(i).to(), moves.get(i).from());
                }
                away[node] = wasAway;
                return OptionalInt.of(pod);
            }
            move(pod, node, to);
            moves.add(new Moved(pod, node, to));
        }
        return OptionalInt.empty();
    }

    private List<Integer> largestFirst(int node) {
        Comparator<Integer> size =
                Comparator.comparingLong(pod -> -numbered.tenant(pod).wants().milliCpu());
        return pods.get(node).stream()
                .sorted(size.thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Cordons a node and drops its pods from the simulation. */
    void abandon(int node) {
        away[node] = true;
        for (int pod : pods.get(node)) {
            take(node, pod, -1);
        }
        pods.get(node).clear();
    }

    /** Uncordons a node after its round, and marks it as drained. */
    void reopen(int node) {
        away[node] = false;
        coming[node] = false;
    }

    private void move(int pod, int from, int to) {
        pods.get(from).remove((Integer) pod);
        take(from, pod, -1);
        pods.get(to).add(pod);
        take(to, pod, 1);
    }

    private void take(int node, int pod, int sign) {
        RoundTask.Tenant tenant = numbered.tenant(pod);
        ResourceAmount wants = tenant.wants();
        cpu[node] -= sign * wants.milliCpu();
        memory[node] -= sign * wants.memory();
        slots[node] -= sign * wants.pods();
        if (!tenant.apart().isEmpty()) {
            apart.get(node).merge(tenant.apart(), sign, Integer::sum);
        }
    }

    /** Returns the emptiest eligible node, preferring nodes that will not be drained later, or -1 if there is none. */
    private int place(int pod) {
        RoundTask.Tenant tenant = numbered.tenant(pod);
        ResourceAmount wants = tenant.wants();
        int best = -1;
        boolean bestComing = true;
        for (int node = 0; node < cpu.length; node++) {
            boolean better =
                    best < 0 || bestComing && !coming[node] || bestComing == coming[node] && cpu[node] > cpu[best];
            boolean fits = !away[node]
                    && (wants.milliCpu() == 0 || wants.milliCpu() <= cpu[node])
                    && (wants.memory() == 0 || wants.memory() <= memory[node])
                    && wants.pods() <= slots[node];
            if (better && fits && mayBe(tenant, pod, node)) {
                best = node;
                bestComing = coming[node];
            }
        }
        return best;
    }

    private boolean mayBe(RoundTask.Tenant tenant, int pod, int node) {
        return (tenant.apart().isEmpty() || apart.get(node).getOrDefault(tenant.apart(), 0) == 0)
                && (!tenant.inRack() || numbered.rack[node] == numbered.rack[numbered.home[pod]])
                && (tenant.nodes().isEmpty()
                        || tenant.nodes().get().contains(numbered.node(node).name()));
    }
}
