package io.jenkins.plugins.greyrelease.failover;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Callbacks from a failover to its caller. They are never called concurrently. */
public interface FailoverHooks {

    /** Receives the plan, line by line, before anything changes. */
    default void planned(List<String> lines) {
        lines.forEach(this::log);
    }

    /** Whether the caller switches traffic to the new pods, see {@link #switchRequests}. */
    default boolean switchesRequests() {
        return false;
    }

    /**
     * Switches the traffic of these apps to the target clusters. The new pods are available, and the old pods are still
     * running.
     *
     * @return an empty string on success; otherwise the reason for the failure, in which case the old pods are kept.
     *     Cancelling the future stops the switch
     */
    default CompletableFuture<String> switchRequests(List<FailoverPlan.Move> moves) {
        return CompletableFuture.completedFuture("");
    }

    /**
     * Returns the store that records the start time of each app's hold period. During the hold period, the app runs in
     * both the source and the target cluster.
     */
    default HoldStarts holdStarts() {
        return HoldStarts.NONE;
    }

    /** Receives the state of all moves. Called when the moves start, and each time the move of an app ends. */
    default void progress(List<MoveProgress> moves) {}

    /**
     * Asks the owner of a release to roll it back. If the release has no owner, rolls it back in this process.
     *
     * @param off the clusters to exclude from the release, because they are confirmed to be shut down
     * @param log receives progress messages on any thread
     * @return a future that completes with an empty string when the owner has received the command or this process has
     *     finished the rollback, and otherwise with the reason why the release cannot be rolled back. Cancelling the
     *     future stops a rollback in this process
     */
    CompletableFuture<String> rollBack(WaitingRelease release, List<String> off, Consumer<String> log);

    /** The user who requested the failover, as shown in the app's history. */
    String by();

    /** Logs a human-readable line. */
    void log(String line);

    /**
     * Asks a user to confirm that unreachable clusters are shut down.
     *
     * @param unreachable the names of the unreachable clusters
     * @param question the text to show to the user
     * @return a future that completes with an empty string if the user confirms, and otherwise with the reason why the
     *     failover must not proceed. Cancelling the future withdraws the question
     */
    CompletableFuture<String> areOff(List<String> unreachable, String question);
}
