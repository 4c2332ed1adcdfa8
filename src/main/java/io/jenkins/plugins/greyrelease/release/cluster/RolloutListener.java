package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.runtime.Message;

/** Receives the events of one cluster of a release, on the release's executor. */
public interface RolloutListener {

    /** This process has acquired the Lease and drives the release in the cluster from now on. */
    void driving();

    /**
     * Another release of the app has started in the cluster after preflight.
     *
     * @param description which release it is, and what to do
     */
    void occupied(String description);

    /** The goal was reached, or has failed or stopped. A live read has confirmed that. */
    void settled(RolloutGoal goal, RolloutAction outcome);

    /** The cause of the last stop is gone. */
    void resumed();

    /**
     * The cluster does not respond, or accepts no writes.
     *
     * @param description since when, with which error, and what to do
     */
    void unreachable(Message description);

    void reachable();

    /** The cluster's labels say that the whole release rolls back. */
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
