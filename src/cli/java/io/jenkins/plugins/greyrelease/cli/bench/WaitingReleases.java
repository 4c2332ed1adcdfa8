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

/** Releases of one app in one cluster each, that wait for a person after their first batch. */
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

    /** Begins releases of apps that were not released yet, until each of them waits. */
    void begin(int count) {
        List<Waiting> fresh = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            fresh.add(new Waiting(clusters.get(begun % clusters.size()), FleetBench.name(begun / clusters.size())));
            begun++;
        }
        all.addAll(fresh);
        untilAsked(fresh);
    }

    /** Approves those that wait longest, until they have ended. */
    void approve(int count) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Waiting next = all.remove();
            ends.add(next.end);
            next.answer.complete(new ReleaseHooks.Verdict.Passed());
        }
        bench.until(Futures.all(ends));
    }

    /** The process dies, and another one goes on with all of them, until each of them waits again. */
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
            // that it asks and ends is measured
        }
    }
}
