package io.jenkins.plugins.greyrelease.release;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Short strings that one check of a release stores for later checks, such as a measurement. Thread-safe. */
public interface CheckNotes {
    /** An empty store that rejects writes. It is used by releases that run no checks. */
    CheckNotes NONE = new CheckNotes() {
        @Override
        public Optional<String> get(String name) {
            return Optional.empty();
        }

        @Override
        public CompletableFuture<Void> put(String name, String text) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("this release cannot store data for later checks"));
        }
    };

    Optional<String> get(String name);

    /** Completes when the text is stored. */
    CompletableFuture<Void> put(String name, String text);

    /** Shows the measurements of a gate on the release's page, if the release has one. */
    default void report(GateResult result) {}
}
