package io.jenkins.plugins.greyrelease.notify;

import java.util.List;

/**
 * Stores the links between runs and external systems until there is nothing left to report. Called by one thread at a
 * time; may block briefly on disk I/O.
 *
 * @param <L> the type of link
 */
public interface LinkStore<L> {
    /** Returns a store that persists nothing. */
    static <L> LinkStore<L> none() {
        return new LinkStore<>() {
            @Override
            public void save(L link) {
                // The run does not outlive the process.
            }

            @Override
            public void forget(L link) {
                // Nothing was saved.
            }

            @Override
            public List<L> open() {
                return List.of();
            }
        };
    }

    /** Saves a link, replacing its previous state. */
    void save(L link);

    /** Deletes a finished link. */
    void forget(L link);

    /** Returns all unfinished links. */
    List<L> open();
}
