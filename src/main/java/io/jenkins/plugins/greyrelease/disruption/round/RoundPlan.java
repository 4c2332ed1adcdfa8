package io.jenkins.plugins.greyrelease.disruption.round;

import java.util.List;
import java.util.Map;

/**
 * The planned rounds of a drain.
 *
 * @param rounds the names of the nodes in each round; every node to drain appears once
 * @param bound the lower bound for the number of rounds, see {@link RoundBound}
 * @param crowded maps a node to one of its pods that fits on no other node, even if the node is drained alone
 */
public record RoundPlan(List<List<String>> rounds, int bound, Map<String, String> crowded) {
    public RoundPlan {
        rounds = rounds.stream().map(List::copyOf).toList();
        crowded = Map.copyOf(crowded);
    }

    /** Returns the ratio of rounds to the lower bound. 1 is optimal, and is also returned for an empty plan. */
    public double ratio() {
        return bound == 0 ? 1 : (double) rounds.size() / bound;
    }
}
