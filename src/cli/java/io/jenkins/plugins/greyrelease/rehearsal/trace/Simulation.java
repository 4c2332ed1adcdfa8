package io.jenkins.plugins.greyrelease.rehearsal.trace;

import java.util.List;

/**
 * The part of a trace that only a rehearsal has. The same pipeline, manifests, faults and seed give the same trace.
 *
 * @param seed the seed for all randomness
 * @param replay the command that reproduces this trace
 * @param events the number of simulated events. All invariants were checked after each event
 * @param daemonSets the apps that are DaemonSets, whose pods a node drain does not evict
 * @param violations the violated invariants; expected to be empty
 */
public record Simulation(
        long seed,
        String replay,
        long events,
        List<AssumedAnswer> assumptions,
        List<BudgetSpan> budgets,
        List<String> daemonSets,
        List<RecordedViolation> violations) {

    public Simulation {
        assumptions = List.copyOf(assumptions);
        budgets = List.copyOf(budgets);
        daemonSets = List.copyOf(daemonSets);
        violations = List.copyOf(violations);
    }
}
