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
     * Called if another release of the app has started in the cluster since this release ran its preflight checks.
     *
     * @param description a message that identifies the other release and tells the user what to do
     */
    void occupied(String description);

    /**
     * Called when the cluster has reached its target state, the canary has failed, or the rollout has stopped. An
     * uncached read has confirmed the outcome.
     */
    void settled(RolloutGoal goal, RolloutAction outcome);

    /** Called when the problem that stopped the rollout has been resolved. */
    void resumed();

    /**
     * The cluster is unreachable or accepts no writes.
     *
     * @param description the duration, the error, and the action to take
     */
    void unreachable(Message description);

    void reachable();

    /** The app has this release's lock in the cluster. */
    void lockLabelled();

    /** The cluster's labels record that the whole release is rolling back. */
    void rollbackLabelled();

    /**
     * Called when another process has sent a command by setting a label on the workload.
     *
     * @param label the value of {@code ReleaseLabels.ASKED}
     */
    void commandReceived(String label);

    void desiredPodsChanged(int desired);

    /** Another tool has applied the new version, and the cluster's context now has the actual pod templates. */
    void templatesCaptured();

    /** A new snapshot was read, so pod counts might have changed. */
    void observed();

    /** Logs a successful write or another event. */
    void log(ReleaseEvent.Kind kind, Message message);

    default void log(ReleaseEvent.Kind kind, String text) {
        log(kind, Message.plain(text));
    }
}
