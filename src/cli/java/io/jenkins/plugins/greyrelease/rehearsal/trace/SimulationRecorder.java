package io.jenkins.plugins.greyrelease.rehearsal.trace;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Records the trace of a rehearsal. Not thread-safe, because a simulation has one thread. */
public final class SimulationRecorder extends TraceRecorder {
    private final long seed;
    private final String replay;
    private final List<AssumedAnswer> assumptions = new ArrayList<>();
    private final List<BudgetSpan> budgets = new ArrayList<>();
    private final List<String> daemonSets = new ArrayList<>();
    private final List<RecordedViolation> violations = new ArrayList<>();

    /** See {@link Trace} and {@link Simulation} for the parameters. */
    public SimulationRecorder(String title, long seed, String replay, Instant start) {
        super(title, start);
        this.seed = seed;
        this.replay = replay;
    }

    /** Records that a step was not simulated, and which assumed or configured result was used instead. */
    public void assumption(AssumedAnswer assumption) {
        assumptions.add(assumption);
    }

    /** Records that the result of a previously recorded step has affected control flow. */
    public void decided(AssumedAnswer assumption) {
        int at = assumptions.lastIndexOf(assumption);
        if (at >= 0) {
            assumptions.set(at, assumption.asDecisive());
        }
    }

    /** Records a PodDisruptionBudget that covers an app. */
    public void budget(BudgetSpan budget) {
        budgets.add(budget);
    }

    /** Records that an app is a DaemonSet, which needs no PodDisruptionBudget. */
    public void daemonSet(String app) {
        daemonSets.add(app);
    }

    /** Adds a violated invariant. */
    public void violation(RecordedViolation violation) {
        violations.add(violation);
    }

    /** The trace so far. */
    public Trace finish(Duration length, String result, long events) {
        return finish(
                length, result, new Simulation(seed, replay, events, assumptions, budgets, daemonSets, violations));
    }
}
