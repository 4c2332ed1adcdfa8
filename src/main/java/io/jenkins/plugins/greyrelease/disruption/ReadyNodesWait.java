package io.jenkins.plugins.greyrelease.disruption;

import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** Delays a round while too many nodes are not Ready. Runs on the maintenance's serial executor. */
final class ReadyNodesWait {
    private final MaintenanceSpec spec;
    private final DrainContext context;
    private Set<String> down = Set.of();
    private Duration since;

    ReadyNodesWait(MaintenanceSpec spec, DrainContext context) {
        this.spec = spec;
        this.context = context;
    }

    boolean isWaiting() {
        return !down.isEmpty();
    }

    /** Ends the wait. */
    void end() {
        down = Set.of();
    }

    /** Waits for any of these nodes, and logs them if the set has changed. */
    void waitFor(TreeSet<String> notReady) {
        if (!isWaiting()) {
            since = context.elapsed();
            context.reconcileAfter(spec.readyTimeout());
        }
        if (!notReady.equals(down)) {
            context.log("the next round waits: " + notReady + " not Ready, and maxParallel is " + spec.maxParallel());
        }
        down = notReady;
    }

    /** Whether the set of unready nodes has changed, so that the round must be replanned. */
    boolean changed(DrainSnapshot snapshot) {
        return !NodeHealth.down(snapshot).equals(down);
    }

    boolean isTimedOut() {
        return context.elapsed().minus(since).compareTo(spec.readyTimeout()) >= 0;
    }

    String timeoutMessage() {
        return "the next round could not begin within " + Durations.shown(spec.readyTimeout()) + ": nodes " + down
                + " are not Ready, and they count for maxParallel, which is " + spec.maxParallel()
                + ". See to them, delete those that never come back, or give a higher maxParallel, and run it again";
    }
}
