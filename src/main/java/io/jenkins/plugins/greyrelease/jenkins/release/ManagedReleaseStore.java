package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.picture.TimelineRecorder;
import java.util.List;

/** Stores managed releases. Thread-safe; calls may block on the disk. */
interface ManagedReleaseStore {

    /**
     * Saves a release. An ended release is saved with its run.
     *
     * @throws java.io.UncheckedIOException if it cannot be written
     */
    void save(SavedUndertaking managed);

    /** The store for the timeline of a release. */
    TimelineRecorder.Archive timelineArchive(SavedUndertaking managed);

    /** All releases that have not ended. */
    List<SavedUndertaking> open();

    /** The ended releases of a run, oldest first. */
    List<SavedUndertaking> ended(String run);

    /** Whether any run of this run's job has had a release of the app; rollbacks do not count. */
    boolean jobHasReleased(String run, String namespace, String app);
}
