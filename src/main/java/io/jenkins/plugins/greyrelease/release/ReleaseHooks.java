package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What a release calls in the process that hosts it. Calls come one at a time per release and must not block. */
public interface ReleaseHooks {

    /**
     * Runs the check after a batch (in a pipeline: the block). Checks are queued, one at a time per release.
     *
     * @return how it ended; a future that fails counts as a failed check. The release cancels it when it no longer
     *     needs the answer, because it rolls back or was promoted: interrupt a block that still runs
     */
    CompletableFuture<Verdict> check(BatchReport batch);

    /** Called for each event that a person may want to see. */
    void event(ReleaseEvent event);

    /** The run or person that asked for the release, as shown to others; empty: not known. */
    default String by() {
        return "";
    }

    /**
     * Whether an earlier process is known to have begun this release. It then waits for clusters that do not answer
     * even if none of the others has it: its labels may be in those alone.
     */
    default boolean hasBegun() {
        return false;
    }

    /**
     * What speaks against beginning; then the release is refused. Called before anything is changed, and not for a
     * release that goes on.
     *
     * @param plan the batches for what the clusters want now
     * @param running what runs in each cluster
     */
    default List<String> objections(Plan plan, Map<String, RunningVersion> running) {
        return List.of();
    }

    /**
     * Called when pods or the release's state have changed, so that {@link Release#picture} may show something new.
     * Called often: wait a little and draw once.
     */
    default void changed() {}

    /**
     * The check that an earlier process started last. If it has not ended, it runs before the checks of other clusters.
     */
    default Optional<StartedCheck> lastStartedCheck() {
        return Optional.empty();
    }

    /** @param cluster one of the batch's clusters */
    record StartedCheck(String cluster, int batch) {}

    /** See {@link Release#failsOnUnstable}. Thread-safe. */
    default boolean failsOnUnstable() {
        return false;
    }

    /** See {@link Release#notes}. Thread-safe. */
    default CheckNotes notes() {
        return CheckNotes.NONE;
    }

    /** How a check ended. */
    sealed interface Verdict {
        /** Whether the release goes on. */
        default boolean good() {
            return this instanceof Passed || this instanceof Marked || this instanceof Unchecked;
        }

        /** Go on. */
        record Passed() implements Verdict {}

        /** Continue with a warning: the block has ended normally, but has made the build's result worse. */
        record Marked(BuildMark mark) implements Verdict {}

        /** Go on although nothing was checked; {@code why} says why. */
        record Unchecked(String why) implements Verdict {}

        /** The batch is bad: {@code onFailure} follows. */
        record Rejected(String reason) implements Verdict {}

        /** Somebody stopped it: {@code onAbort} follows. */
        record Aborted(Message message) implements Verdict {

            public Aborted(String reason) {
                this(Message.plain(reason));
            }

            /** The reason in English. */
            public String reason() {
                return message.text();
            }
        }
    }
}
