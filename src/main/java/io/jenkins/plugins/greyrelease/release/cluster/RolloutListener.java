package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;

/** What {@link RolloutReconciler} and its helpers report to the release. */
public sealed interface RolloutEvent {

    /** The goal was reached, failed or stopped; confirmed by live reads. */
    record Settled(RolloutGoal goal, RolloutAction move) implements RolloutEvent {}

    /** The reason of the last stop is gone; the cluster goes on. */
    record Resumed() implements RolloutEvent {}

    /**
     * The cluster does not answer, or takes no writes.
     *
     * @param words for people: since when, what came back, and what to do
     */
    record Unreachable(String words) implements RolloutEvent {}

    /** It answers again. */
    record Reachable() implements RolloutEvent {}

    /** The cluster's labels say that the whole release rolls back. */
    record Told() implements RolloutEvent {}

    /**
     * Another process wrote a command as a label.
     *
     * @param label value of {@code ReleaseLabels.ASKED}
     */
    record Asked(String label) implements RolloutEvent {}

    /** The app wants another number of pods. */
    record Wants(int desired) implements RolloutEvent {}

    /** This process has got the Lease and drives the release in the cluster from now on. */
    record Driving() implements RolloutEvent {}

    /**
     * Another release of the app is under way there. It began after preflight.
     *
     * @param words which it is, and what to do
     */
    record Occupied(String words) implements RolloutEvent {}

    /** The cluster's state was read: numbers may have changed. */
    record Looked() implements RolloutEvent {}

    /** A write succeeded, or there is something else to log. */
    record Wrote(ReleaseEvent.Kind kind, String why) implements RolloutEvent {}
}
