package io.jenkins.plugins.greyrelease.disruption;

import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The callbacks of a maintenance. They are called one at a time and must not block. */
public interface MaintenanceHooks {

    /**
     * Performs the work on drained nodes.
     *
     * @param nodes sorted, so that a resuming process passes the same list
     * @param round the round number, starting at 1 and counted across processes
     * @param rounds the currently planned number of rounds
     * @return the verdict; the future is cancelled if the maintenance is stopped
     */
    CompletableFuture<Verdict> work(List<String> nodes, int round, int rounds);

    /** Logs a human-readable line. */
    void log(String line);
}
