package io.jenkins.plugins.greyrelease.simulator.fault;

import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec.At;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec.AtBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts each fault of a rehearsal at its time or batch, and ends it after its duration.
 *
 * <p>Threads: the simulation thread only.
 */
public final class FaultPlan {

    /** Is notified of faults, for traces and the live view. */
    @FunctionalInterface
    public interface Listener {
        /** Called when a fault starts or ends in a cluster. */
        void fault(String cluster, FaultSpec fault, boolean started);
    }

    private final Scheduler time;
    private final List<? extends FaultTarget> targets;
    private final Listener listener;
    private final List<FaultSpec> waiting = new ArrayList<>();
    private final List<Runnable> active = new ArrayList<>();

    /**
     * @param targets all clusters of the rehearsal
     * @param listener notified when each fault starts and ends
     */
    public FaultPlan(Scheduler time, List<? extends FaultTarget> targets, Listener listener) {
        this.time = time;
        this.targets = List.copyOf(targets);
        this.listener = listener;
    }

    /**
     * Schedules the faults. Faults that are already due, including those at time zero, start before this method
     * returns.
     */
    public void start(List<FaultSpec> faults) {
        for (FaultSpec fault : faults) {
            if (fault.when().trigger() instanceof At at) {
                Duration wait = at.time().minus(time.elapsed());
                if (wait.isNegative() || wait.isZero()) {
                    activate(fault);
                } else {
                    time.after(wait, () -> activate(fault));
                }
            } else {
                waiting.add(fault);
            }
        }
    }

    /**
     * Called when a batch starts in a cluster. Starts each fault that is waiting for that batch, at most once.
     *
     * @param app {@code namespace/name}
     */
    public void batchStarted(String cluster, String app, int batch) {
        List<FaultSpec> due = waiting.stream()
                .filter(fault -> ((AtBatch) fault.when().trigger()).number() == batch)
                .filter(fault -> fault.when().cluster().map(cluster::equals).orElse(true))
                .filter(fault -> fault.app().map(app::equals).orElse(true))
                .toList();
        waiting.removeAll(due);
        due.forEach(this::activate);
    }

    /** Ends all active faults and drops those waiting for a batch. After this, a release must be able to finish. */
    public void endAll() {
        waiting.clear();
        List.copyOf(active).forEach(Runnable::run);
    }

    /** The faults whose batch has not started yet. */
    public List<FaultSpec> waiting() {
        return List.copyOf(waiting);
    }

    private void activate(FaultSpec fault) {
        for (FaultTarget target : targets) {
            if (target.accepts(fault)) {
                begin(fault, target);
            }
        }
    }

    private void begin(FaultSpec fault, FaultTarget target) {
        listener.fault(target.cluster(), fault, true);
        Runnable undo = target.begin(fault);
        Runnable end = new Runnable() {
            @Override
            public void run() {
                if (active.remove(this)) {
                    undo.run();
                    listener.fault(target.cluster(), fault, false);
                }
            }
        };
        active.add(end);
        fault.when().lasting().ifPresent(length -> time.after(length, end));
    }
}
