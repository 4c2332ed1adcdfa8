package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.Extension;
import hudson.model.PeriodicWork;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.step.environment.Environments;
import io.jenkins.plugins.greyrelease.step.rebalance.Leftovers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Periodically removes what builds have left in the clusters. */
@Extension
public final class ClusterCleanup extends PeriodicWork {

    private static final Duration PERIOD = Duration.ofMinutes(5);

    private final CleanupRounds rounds = new CleanupRounds(List.of(
            new CleanupRounds.Chore("delete the expired test environments", ClusterCleanup::deleteExpiredEnvironments),
            new CleanupRounds.Chore("remove the expired taints of rebalance", ClusterCleanup::removeExpiredTaints)));

    @Override
    public long getRecurrencePeriod() {
        return PERIOD.toMillis();
    }

    /** Returns at once, because Jenkins has only a few timer threads. */
    @Override
    protected void doRun() {
        ReleaseManager.get()
                .scheduler()
                .execute(() -> rounds.start(GreyReleaseConfiguration.get().fleet()));
    }

    private static CompletableFuture<List<String>> deleteExpiredEnvironments(FleetMember member) {
        return Environments.in(member)
                .map(Environments::deleteExpired)
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()))
                .thenApply(deleted -> deleted.stream()
                        .map(each -> "deleted the expired test environment " + each.name())
                        .toList());
    }

    private static CompletableFuture<List<String>> removeExpiredTaints(FleetMember member) {
        // rebalance never runs in a cluster that is limited to some namespaces.
        if (!member.spec().namespaces().isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return Leftovers.removeExpired(member.cluster(), ReleaseManager.get().scheduler())
                .thenApply(nodes -> nodes.stream()
                        .map(node -> "removed the taint of a killed rebalance run from node " + node)
                        .toList());
    }
}
