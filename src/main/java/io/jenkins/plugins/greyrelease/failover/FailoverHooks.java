package io.jenkins.plugins.greyrelease.failover;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What a failover needs of those who asked for it. Called one at a time. */
public interface FailoverHooks {

    /** The plan, line by line, before anything changes. */
    default void planned(List<String> lines) {
        lines.forEach(this::log);
    }

    /** Whether somebody sends requests to the new pods, see {@link #switchRequests}. */
    default boolean switchesRequests() {
        return false;
    }

    /**
     * Sends the requests of these apps to the clusters where their pods are up now; the old ones still run.
     *
     * @return empty text: done; else why not, and the old pods stay. Cancelling it ends what is under way
     */
    default CompletableFuture<String> switchRequests(List<FailoverPlan.Move> moves) {
        return CompletableFuture.completedFuture("");
    }

    /** Where the starts of holds are stored. */
    default HoldStarts holdStarts() {
        return HoldStarts.NONE;
    }

    /** The state of all moves, when they start and whenever the move of an app ends. */
    default void progress(List<MoveProgress> moves) {}

    /** Who asked for it, as the history names them. */
    String by();

    /** A line for people. */
    void log(String line);

    /**
     * Asks a person whether clusters that do not answer are off.
     *
     * @param silent their names
     * @param question for people
     * @return empty: they are; else why nothing may be done. Cancelling it takes the question back
     */
    CompletableFuture<String> areOff(List<String> silent, String question);
}
