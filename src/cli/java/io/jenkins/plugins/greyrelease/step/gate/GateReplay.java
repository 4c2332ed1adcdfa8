package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.metric.VersionCounts;
import io.jenkins.plugins.greyrelease.metric.VersionMetrics;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * What {@code metricGate} would have said in the past.
 *
 * @param verdict as the result of the step has it
 * @param leads what it would have led to: {@code fail}, {@code unstable} or {@code continue}
 * @param words for people
 * @param after how long after its begin it would have said so
 * @param counted until then
 */
public record GateReplay(String verdict, String leads, String words, Duration after, VersionCounts counted) {

    /**
     * Asks for the counters as they were, one reading after the other.
     *
     * @param places where both versions ran
     * @param from when the gate begins
     * @param scheduler carries it out
     * @param log for people
     */
    public static CompletableFuture<GateReplay> of(
            MetricGateArgs args, List<VersionMetrics> places, Instant from, Scheduler scheduler, Consumer<String> log) {
        PastTime past = new PastTime(from, scheduler);
        RequestCounts counts = new RequestCounts(args, places, from, () -> Optional.of(past.now()), Map::of);
        GateWatch watch = new GateWatch(args.terms(), counts, false, past, log);
        return watch.start()
                .thenApply(verdict -> new GateReplay(
                        verdict.name(),
                        verdict.leads().words(),
                        verdict.describe(RequestCounts.figures(watch.sums().get(0))),
                        past.elapsed(),
                        watch.sums().get(0)));
    }

    /** Time that jumps to the next timer at once. For work that waits for one timer after the other. */
    private static final class PastTime implements Scheduler {
        private final Instant from;
        private final Scheduler executor;
        private volatile Duration elapsed = Duration.ZERO;

        PastTime(Instant from, Scheduler executor) {
            this.from = from;
            this.executor = executor;
        }

        @Override
        public Instant now() {
            return from.plus(elapsed);
        }

        @Override
        public Duration elapsed() {
            return elapsed;
        }

        @Override
        public void execute(Runnable task) {
            executor.execute(task);
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            elapsed = elapsed.plus(delay);
            return executor.after(Duration.ZERO, task);
        }
    }
}
