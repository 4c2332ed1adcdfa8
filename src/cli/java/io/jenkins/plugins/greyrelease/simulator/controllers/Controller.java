package io.jenkins.plugins.greyrelease.simulator.controllers;

import java.time.Duration;
import java.util.function.Supplier;

/** A controller in the controller-manager. Its state is lost when that process restarts. */
public abstract class Controller {
    protected final ControllerContext context;
    protected final WorkQueue queue;

    protected Controller(ControllerContext context, Supplier<Duration> delay) {
        this.context = context;
        this.queue = new WorkQueue(context.time(), delay, this::sync);
    }

    /** Brings the object with this key one step closer to its desired state. */
    protected abstract void sync(String key);

    public WorkQueue queue() {
        return queue;
    }

    /** Discards all in-memory state, to simulate a process restart. */
    public void reset() {
        queue.clear();
    }
}
