package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.picture.PodSample;
import java.time.Duration;

/**
 * Receives the progress of a rehearsal on the simulation thread. Times are virtual and relative to the start of the
 * pipeline.
 */
public interface RehearsalProgress {
    /** Ignores all events. */
    RehearsalProgress NONE = new RehearsalProgress() {};

    /** Called for each line of the pipeline's log. */
    default void log(Duration at, String line) {}

    /** Called when an app's pod counts change. */
    default void pods(PodSample sample) {}

    /** Called for each event that is marked in the charts. */
    default void mark(Mark mark) {}
}
