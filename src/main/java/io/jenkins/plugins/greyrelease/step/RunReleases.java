package io.jenkins.plugins.greyrelease.step;

import java.util.List;

/**
 * The releases of one app that a run has started so far. They determine what {@code rollback} may undo.
 *
 * @param ownOnly whether the run is failing and its job releases the app, so that only its own releases may be undone
 * @param started the run's releases of the app, oldest first; rollbacks are not included
 */
public record RunReleases(boolean ownOnly, List<Started> started) {
    /** For a command that is not part of a run. */
    public static final RunReleases NONE = new RunReleases(false, List.of());

    public RunReleases {
        started = List.copyOf(started);
    }

    /**
     * A release that the run has started.
     *
     * @param clusters the requested clusters
     * @param running whether its step is still running
     */
    public record Started(String id, List<String> clusters, boolean running) {
        public Started {
            clusters = List.copyOf(clusters);
        }
    }
}
