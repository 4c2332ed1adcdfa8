package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.logging.Logger;

/** Runs each chore in each cluster independently, so that an unreachable cluster delays nothing else. Thread-safe. */
final class CleanupRounds {

    private static final Logger LOGGER = Logger.getLogger(ClusterCleanup.class.getName());

    /**
     * @param operation the text that follows "Could not" in the log
     * @param work must not block. It returns a log line for each change
     */
    record Chore(String operation, Function<FleetMember, CompletableFuture<List<String>>> work) {}

    private final List<Chore> chores;
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    CleanupRounds(List<Chore> chores) {
        this.chores = chores;
    }

    /** Skips a chore in a cluster where its previous round has not ended. */
    void start(Fleet fleet) {
        fleet.members().forEach(member -> chores.forEach(chore -> start(member, chore)));
    }

    private void start(FleetMember member, Chore chore) {
        String task = chore.operation() + " in cluster " + member.name();
        if (!running.add(task)) {
            return;
        }
        Futures.attempt(() -> chore.work().apply(member)).whenComplete((changes, failure) -> {
            running.remove(task);
            if (failure == null) {
                changes.forEach(change -> LOGGER.info(() -> "Cluster " + member.name() + ": " + change));
            } else {
                LOGGER.warning(
                        () -> "Could not " + task + ": " + Causes.describe(failure) + ". The next round tries again");
            }
        });
    }
}
