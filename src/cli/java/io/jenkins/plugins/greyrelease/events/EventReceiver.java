package io.jenkins.plugins.greyrelease.events;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Receives events, one at a time for each cluster. */
@FunctionalInterface
interface EventReceiver {
    /**
     * Delivers an event.
     *
     * @param gate must run each attempt. It delays or drops the attempt while this process may not send
     * @return a future that completes when the event is delivered, however long that takes, and fails if delivery has
     *     become permanently impossible
     */
    CompletableFuture<Void> deliver(PodEvent event, Executor gate);
}
