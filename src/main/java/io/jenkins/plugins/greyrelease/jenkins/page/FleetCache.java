package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.jenkins.page.FleetSnapshot.ClusterData;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.DeployedApp;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Caches the versions and the history of each cluster separately, so that a slow or unreachable cluster does not delay
 * the data of the others. Thread-safe and non-blocking.
 */
final class FleetCache {
    private static final Duration TTL = Duration.ofSeconds(30);

    /** Lets the request that triggers a refresh finish before the responses of the clusters compete for the CPU. */
    private static final Duration START_DELAY = Duration.ofSeconds(1);

    /**
     * The queries of a large fleet start spread over this time, because parsing all responses at once would slow down
     * Jenkins. The start times are fixed, so no cluster waits for another.
     */
    private static final Duration START_SPREAD = Duration.ofSeconds(10);

    /** A smaller fleet uses only its share of {@link #START_SPREAD}. */
    private static final int LARGE_FLEET = 20;

    private final Scheduler scheduler;
    private final Map<FleetMember, ClusterSurveys> clusters = new HashMap<>();

    /** The two surveys are separate, because an account may be allowed to list workloads but not ConfigMaps. */
    private record ClusterSurveys(Surveys<List<DeployedApp>> apps, Surveys<List<HistoryEntry>> history) {}

    FleetCache(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Returns the cached data, and starts a refresh in each cluster whose data has expired. */
    synchronized FleetSnapshot read(Fleet fleet) {
        clusters.keySet().retainAll(fleet.members());
        Duration interval =
                START_SPREAD.dividedBy(Math.max(LARGE_FLEET, fleet.members().size()));
        List<ClusterData> all = new ArrayList<>();
        for (FleetMember member : fleet.members()) {
            Duration delay = START_DELAY.plus(interval.multipliedBy(all.size()));
            ClusterSurveys surveys = clusters.computeIfAbsent(member, added -> surveys(added, delay));
            all.add(new ClusterData(
                    member.name(), surveys.apps().read(), surveys.history().read()));
        }
        return new FleetSnapshot(all);
    }

    private ClusterSurveys surveys(FleetMember member, Duration delay) {
        return new ClusterSurveys(
                new Surveys<>(() -> after(delay).thenCompose(due -> FleetVersions.read(member)), scheduler, TTL),
                new Surveys<>(() -> after(delay).thenCompose(due -> history(member)), scheduler, TTL));
    }

    private CompletableFuture<Void> after(Duration delay) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        scheduler.after(delay, () -> due.complete(null));
        return due;
    }

    private static CompletableFuture<List<HistoryEntry>> history(FleetMember member) {
        return ReleaseHistory.of(new Fleet(List.of(member)), Optional.empty())
                .thenCompose(history -> history.errors().isEmpty()
                        ? CompletableFuture.completedFuture(HistoryEntry.of(history))
                        : CompletableFuture.failedFuture(
                                new IOException(history.errors().get(member.name()))));
    }
}
