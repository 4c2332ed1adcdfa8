package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.runtime.Message;

/** Receives the events of one cluster of a release, on the release's executor. */
public interface RolloutListener {

    /** This process has acquired the Lease and now owns the release in the cluster. */
    void ownershipAcquired();

    /**
     * Another release of the app has started in the cluster after preflight.
     *
     * @param description identifies that release and the action to take
     */
    void occupied(String description);

    /** The goal was reached, or has failed or stopped. A live read has confirmed that. */
    void settled(RolloutGoal goal, RolloutAction outcome);

    /** The cause of the last stop is gone. */
    void resumed();

    /**
     * The cluster is unreachable or accepts no writes.
     *
     * @param description the duration, the error, and the action to take
     */
    void unreachable(Message description);

    void reachable();

    /** The cluster's labels record that the whole release is rolling back. */
    void rollbackLabelled();

    /**
     * Another process has written a command as a label.
     *
     * @param label the value of {@code ReleaseLabels.ASKED}
     */
    void commandReceived(String label);

    void desiredPodsChanged(int desired);

    /** A new snapshot was read, so pod counts may have changed. */
    void observed();

    /** A write has succeeded, or there is something else to log. */
    void log(ReleaseEvent.Kind kind, Message message);

    default void log(ReleaseEvent.Kind kind, String text) {
        log(kind, Message.plain(text));
    }
}
