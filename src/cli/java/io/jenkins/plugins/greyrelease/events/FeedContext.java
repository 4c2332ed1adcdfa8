package io.jenkins.plugins.greyrelease.events;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Dependencies that all clusters of one process share.
 *
 * @param serial the service's executor
 * @param broken is called with a failure that ends the process
 */
record FeedContext(
        EventsService.Place place,
        Executor serial,
        EventReceiver receiver,
        SharedAddresses addresses,
        Consumer<String> log,
        Consumer<Throwable> broken) {

    /** Runs a task on the service's executor after a delay. */
    void after(Duration delay, Runnable task) {
        place.scheduler().after(delay, () -> serial.execute(task));
    }

    Instant now() {
        return place.scheduler().now();
    }
}
