package io.jenkins.plugins.greyrelease.cli.bench;

import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A set of releases that wait for approval after their first batch. Each covers one app in one cluster. */
final class WaitingReleases {
    private static final String BATCHES = "1,rest";

    private final FleetBench bench;
    private final List<String> clusters;
    private final Deque<Waiting> all = new ArrayDeque<>();
    private int begun;

    WaitingReleases(FleetBench bench) {
        this.bench = bench;
        this.clusters = bench.clusters();
    }

    /** Starts releases of apps that have not been released yet, and returns when all are waiting for approval. */
    void begin(int count) {
        List<Waiting> fresh = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            fresh.add(new Waiting(clusters.get(begun % clusters.size()), FleetBench.name(begun / clusters.size())));
            begun++;
        }
        all.addAll(fresh);
        untilAsked(fresh);
    }

    /** Approves the longest-waiting releases, and returns when they have ended. */
    void approve(int count) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Waiting next = all.remove();
            ends.add(next.end);
            next.answer.complete(new ReleaseHooks.Verdict.Passed());
        }
        bench.until(Futures.all(ends));
    }

    /** Restarts the process, and returns the time until all releases have been resumed and are waiting again. */
    Duration restart() {
        bench.restartProcess();
        Duration from = bench.time().elapsed();
        untilAsked(List.copyOf(all));
        return bench.time().elapsed().minus(from);
    }

    private void untilAsked(List<Waiting> some) {
        some.forEach(Waiting::start);
        bench.until(Futures.all(some.stream().map(each -> each.asks).toList()));
    }

    private final class Waiting implements ReleaseHooks {
        private final String cluster;
        private final String app;
        private CompletableFuture<Void> asks;
        private CompletableFuture<Verdict> answer;
        private CompletableFuture<Void> end;

        Waiting(String cluster, String app) {
            this.cluster = cluster;
            this.app = app;
        }

        void start() {
            CompletableFuture<Void> mine = new CompletableFuture<>();
            asks = mine;
            end = bench.release(app, List.of(cluster), BATCHES, 1, this);
            end.exceptionally(failure -> {
                mine.completeExceptionally(failure);
                return null;
            });
        }

        @Override
        public CompletableFuture<Verdict> check(BatchReport batch) {
            if (batch.batch() > 1) {
                return CompletableFuture.completedFuture(new Verdict.Passed());
            }
            answer = new CompletableFuture<>();
            asks.complete(null);
            return answer;
        }

        @Override
        public void event(ReleaseEvent event) {
            // Only the approval request and the end of the release are measured.
        }
    }
}
