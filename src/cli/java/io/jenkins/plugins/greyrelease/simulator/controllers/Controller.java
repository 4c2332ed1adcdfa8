package io.jenkins.plugins.greyrelease.simulator.controllers;

import java.time.Duration;
import java.util.function.Supplier;

/** A controller of the controller-manager: lives with its process. */
public abstract class Controller {
    protected final ControllerContext context;
    protected final WorkQueue queue;

    protected Controller(ControllerContext context, Supplier<Duration> delay) {
        this.context = context;
        this.queue = new WorkQueue(context.time(), delay, this::sync);
    }

    /** Brings the object with this key one step closer to its desired state. */
    protected abstract void sync(String key);

    /** Its queue of keys. */
    public WorkQueue queue() {
        return queue;
    }

    /** Loses what it has in memory, as its process dies. */
    public void forget() {
        queue.clear();
    }
}
