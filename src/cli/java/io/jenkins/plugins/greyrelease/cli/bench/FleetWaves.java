package io.jenkins.plugins.greyrelease.cli.bench;

import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

/**
 * Releases apps over all clusters in waves: a release for each wave, which works on half of its clusters at once, as a
 * Jenkinsfile does with three steps {@code canaryBatch} and {@code maxParallel}.
 */
final class FleetWaves {
    /** What {@code maxParallel} takes. */
    private static final int MOST_AT_ONCE = 100;

    private final FleetBench bench;
    private final List<List<String>> waves = new ArrayList<>();
    private final String batches;

    /**
     * @param sizes how many clusters each wave has; together all of them
     * @param batches in each cluster
     */
    FleetWaves(FleetBench bench, List<Integer> sizes, String batches) {
        this.bench = bench;
        this.batches = batches;
        List<String> left = bench.clusters();
        for (int size : sizes) {
            waves.add(left.subList(0, size));
            left = left.subList(size, left.size());
        }
    }

    /** Releases these apps at once; until all have ended in all clusters. */
    Duration release(List<String> apps) {
        Duration from = bench.time().elapsed();
        bench.until(Futures.all(apps.stream().map(this::release).toList()));
        return bench.time().elapsed().minus(from);
    }

    private CompletableFuture<Void> release(String app) {
        CompletableFuture<Void> before = CompletableFuture.completedFuture(null);
        for (List<String> wave : waves) {
            before =
                    before.thenCompose(done -> bench.release(app, wave, batches, atOnce(wave), new UncheckedBatches()));
        }
        return before;
    }

    /** What the pods of a released app needed, if nothing else had taken time. */
    Duration podsOf(String app) {
        return waves.stream()
                .map(wave -> inTurns(
                        wave.stream().map(cluster -> bench.podsOf(cluster, app)).toList(), atOnce(wave)))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static int atOnce(List<String> wave) {
        return Math.min(MOST_AT_ONCE, (wave.size() + 1) / 2);
    }

    /**
     * How long tasks take if some run at once and the next one begins when one ends.
     *
     * <p>Example: 3, 1, 1 and 2 s, two at once: the second and the third beside the first, the fourth from the second
     * second on, 4 s.
     */
    static Duration inTurns(List<Duration> tasks, int atOnce) {
        PriorityQueue<Duration> ends = new PriorityQueue<>(Collections.nCopies(atOnce, Duration.ZERO));
        Duration last = Duration.ZERO;
        for (Duration task : tasks) {
            Duration end = ends.remove().plus(task);
            ends.add(end);
            last = end.compareTo(last) > 0 ? end : last;
        }
        return last;
    }
}
