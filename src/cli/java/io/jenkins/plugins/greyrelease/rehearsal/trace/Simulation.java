package io.jenkins.plugins.greyrelease.rehearsal.trace;

import java.util.List;

/**
 * What only a rehearsal has. The same pipeline, manifests, faults and seed give the same trace.
 *
 * @param seed all chance of the run
 * @param replay the command that gives this trace again
 * @param events how many events the simulation carried out, each with all invariants checked
 * @param violations invariants that did not hold; must be empty
 */
public record Simulation(
        long seed,
        String replay,
        long events,
        List<AssumedAnswer> assumptions,
        List<BudgetSpan> budgets,
        List<RecordedViolation> violations) {

    public Simulation {
        assumptions = List.copyOf(assumptions);
        budgets = List.copyOf(budgets);
        violations = List.copyOf(violations);
    }
}
