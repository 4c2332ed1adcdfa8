package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Callbacks from a release to the process that runs it. Calls are serialized per release and must not block. */
public interface ReleaseHooks {

    /**
     * Runs the check after a batch. In a pipeline, the check is the block that is passed to the step. A release runs
     * only one check at a time.
     *
     * @return the verdict; a failed future counts as a failed check. The release cancels the future when it rolls back
     *     or is promoted, and the implementation should then interrupt the running block
     */
    CompletableFuture<Verdict> check(BatchReport batch);

    /** Called for each user-visible event. */
    void event(ReleaseEvent event);

    /** Returns the display name of the run or user that requested the release, or an empty string if unknown. */
    default String by() {
        return "";
    }

    /**
     * Whether an earlier process is known to have started this release. If so, the release waits for unreachable
     * clusters even if no reachable cluster has the release's labels. The labels might exist only in the unreachable
     * clusters.
     */
    default boolean hasStarted() {
        return false;
    }

    /**
     * Returns reasons to reject the release. This method is called before anything is changed. It is not called for a
     * resumed release.
     *
     * @param plan the batches for the clusters' current desired pod counts
     * @param running the version that runs in each cluster
     */
    default List<String> objections(Plan plan, Map<String, RunningVersion> running) {
        return List.of();
    }

    /**
     * Returns the reasons why the caller is not allowed to use a namespace in these clusters; empty if it is allowed.
     */
    default List<String> denials(String namespace, List<String> clusters) {
        return List.of();
    }

    /**
     * Called when pods or the release's state have changed, so {@link Release#picture} might return new data. Called
     * often, so implementations should debounce.
     */
    default void changed() {}

    /**
     * Returns the last check that was started by an earlier process. If that check is unfinished, the release runs it
     * before any check for another cluster.
     */
    default Optional<StartedCheck> lastStartedCheck() {
        return Optional.empty();
    }

    /**
     * Identifies a check that has started.
     *
     * @param cluster one of the batch's clusters
     */
    record StartedCheck(String cluster, int batch) {}

    /** See {@link Release#failsOnUnstable}. Thread-safe. */
    default boolean failsOnUnstable() {
        return false;
    }

    /** See {@link Release#notes}. Thread-safe. */
    default CheckNotes notes() {
        return CheckNotes.NONE;
    }

    /** Returns the deployer that runs Helm or the team's commands for this release. Called once. */
    default Deployer deployer() {
        return Deployer.NONE;
    }

    /** The result of a check. */
    sealed interface Verdict {
        /** Whether this verdict lets the release continue. */
        default boolean good() {
            return this instanceof Passed || this instanceof Marked || this instanceof Unchecked;
        }

        /** The check passed. */
        record Passed() implements Verdict {}

        /** The release continues with a warning. The check threw no exception, but it made the build result worse. */
        record Marked(BuildMark mark) implements Verdict {}

        /** Continue although nothing was checked, for the given reason. */
        record Unchecked(String why) implements Verdict {}

        /** The check failed, so {@code onFailure} applies. */
        record Rejected(String reason) implements Verdict {}

        /** The check was aborted, so {@code onAbort} applies. */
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
