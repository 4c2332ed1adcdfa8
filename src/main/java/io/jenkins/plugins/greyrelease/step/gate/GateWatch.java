package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.metric.Baseline;
import io.jenkins.plugins.greyrelease.metric.Measurement;
import io.jenkins.plugins.greyrelease.metric.QueryMismatchException;
import io.jenkins.plugins.greyrelease.metric.VersionCounts;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.HasAdvice;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.gate.GateProgress.Reading;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Polls the metrics of both versions until {@link GateProgress} has enough data for a verdict.
 *
 * <p>Runs on the scheduler's threads.
 */
final class GateWatch {
    private static final String BASELINE = " (based on measurements from earlier in this release)";

    private final GateSettings settings;
    private final Source source;
    private final Scheduler scheduler;
    private final Consumer<String> log;
    private final CompletableFuture<GateVerdict> verdict = new CompletableFuture<>();
    private volatile GateProgress progress;
    private Duration started = Duration.ZERO;
    private Scheduler.Timer timer;
    private Runnable onReading = () -> {};

    /** Supplies the metrics for one type of gate. */
    interface Source {
        /** Returns, for each metric, the message to show if the new version is worse in that metric. */
        List<String> worse();

        /** Returns the minimum number of observations that each version needs for a verdict. */
        long minimum();

        /** Returns the current reading of each metric. */
        CompletableFuture<List<Reading>> read();

        /** The verdict if there is too little data. */
        GateVerdict tooFew(String reason, String advice);

        /**
         * Returns the verdict for a version that has fewer observations than {@link #minimum}. The verdict names the
         * version and suggests a fix.
         */
        GateVerdict shortage(VersionCounts sum);

        /**
         * Checks whether the metrics are able to detect a worse new version. Returns empty if they are, and otherwise
         * the reason why they are not.
         */
        default CompletableFuture<Optional<String>> mismatch(VersionCounts sum) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }

    /**
     * @param mixed whether the old version receives requests in some clusters but not in others. In that case, the gate
     *     runs two statistical tests, and the new version must pass both
     */
    GateWatch(GateSettings settings, Source source, boolean mixed, Scheduler scheduler, Consumer<String> log) {
        this.settings = settings;
        this.source = source;
        this.scheduler = scheduler;
        this.log = log;
        this.progress = GateProgress.start(settings, source.worse().size(), mixed ? 2 : 1);
    }

    /** Like {@link #start()}, and calls the listener before the first poll and after each reading. */
    CompletableFuture<GateVerdict> start(Runnable listener) {
        onReading = listener;
        listener.run();
        return start();
    }

    CompletableFuture<GateVerdict> start() {
        started = scheduler.elapsed();
        poll(Duration.ZERO, Measurement.WARM_UP);
        return verdict;
    }

    /** Returns the totals so far for each metric. Thread-safe. */
    List<VersionCounts> sums() {
        return progress.measured().stream().map(Measurement::sum).toList();
    }

    /** Returns the counts that the verdict is based on. The old version's counts may come from an earlier gate. */
    List<VersionCounts> compared() {
        boolean earlier = usesBaseline();
        return progress.measured().stream()
                .map(each -> earlier ? each.sumWithBaseline() : each.sum())
                .toList();
    }

    /** Returns the old version's counts: one map for each metric, keyed by cluster. */
    List<Map<String, Baseline>> baselines() {
        return progress.measured().stream()
                .map(each -> each.baselines(source.minimum()))
                .toList();
    }

    void stop() {
        if (timer != null) {
            timer.cancel();
        }
        verdict.cancel(false);
    }

    private boolean usesBaseline() {
        return progress.measured()
                .get(progress.worseKind(source.minimum()).orElse(0))
                .usesBaseline(source.minimum());
    }

    private Duration now() {
        return scheduler.elapsed().minus(started);
    }

    private void poll(Duration at, Duration pause) {
        call(source::read, (readings, failure) -> {
            if (failure == null) {
                update(progress.after(at, readings));
                onReading.run();
            } else if (!retries(failure)) {
                return;
            }
            switch (progress.next(now(), settings, source.minimum())) {
                case POLL -> timer = scheduler.after(pause, () -> poll(now(), settings.every()));
                case UNAVAILABLE -> unavailable();
                case JUDGE -> judge(now());
            }
        });
    }

    /**
     * Calls the source. The source may throw instead of returning a failed future, for example if credentials were
     * deleted. Both cases are handled in the same way.
     */
    private <T> void call(Supplier<CompletableFuture<T>> call, BiConsumer<T, Throwable> then) {
        CompletableFuture.completedFuture(call)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> scheduler.execute(() -> {
                    if (!verdict.isDone()) {
                        then.accept(result, failure == null ? null : Causes.of(failure));
                    }
                }));
    }

    private void update(GateProgress next) {
        if (progress.failure().isEmpty() && !next.failure().isEmpty()) {
            log.accept(HasAdvice.join(next.failure(), next.advice()) + ". Retrying");
        }
        progress = next;
    }

    /** Records a failure and returns whether to retry. If retrying would not help, this method also ends the gate. */
    private boolean retries(Throwable cause) {
        if (cause instanceof QueryMismatchException) {
            verdict.complete(GateVerdict.misconfigured(cause.getMessage()));
        } else if (cause instanceof IllegalStateException
                || cause instanceof HttpFailure rejection && rejection.reason() == HttpFailure.Reason.INVALID) {
            progress = progress.failed(cause);
            unavailable();
        } else {
            update(progress.failed(cause));
        }
        return !verdict.isDone();
    }

    private void unavailable() {
        String reason =
                progress.failure().isEmpty() ? "data was missing for most of the measurement" : progress.failure();
        verdict.complete(new GateVerdict(
                "unavailable",
                settings.unavailable(),
                "cannot read the data for the comparison: " + reason,
                progress.advice()));
    }

    /** @param since the time of the first attempt to reach a verdict */
    private void judge(Duration since) {
        OptionalInt worse = progress.worseKind(source.minimum());
        if (worse.isPresent()) {
            String reason = source.worse().get(worse.getAsInt()) + (usesBaseline() ? BASELINE : "");
            verdict.complete(new GateVerdict("worse", settings.worse(), reason));
            return;
        }
        call(() -> source.mismatch(compared().get(0)), (mismatch, failure) -> {
            if (failure == null) {
                verdict.complete(mismatch.map(GateVerdict::misconfigured).orElseGet(this::notWorse));
            } else if (retries(failure)) {
                if (now().minus(since).compareTo(GateProgress.OVERTIME) < 0) {
                    timer = scheduler.after(settings.every(), () -> judge(since));
                } else {
                    unavailable();
                }
            }
        });
    }

    private GateVerdict notWorse() {
        Measurement measured = progress.measured().get(0);
        return switch (progress.conclusion(source.minimum())) {
            case GOOD ->
                new GateVerdict(
                        "good",
                        GateEnd.CONTINUE,
                        "the new version is not worse than the old version" + (usesBaseline() ? BASELINE : ""));
            case NOT_COMPARED -> GateVerdict.NOT_COMPARED;
            case UNCONFIRMED ->
                source.tooFew(
                        "the comparison is inconclusive, because too few polling intervals had data for both versions",
                        "increase 'measure', or send steady traffic to both versions");
            default ->
                measured.sum().canary() < source.minimum()
                                || measured.clustersWithoutCanary().isEmpty()
                        ? source.shortage(measured.sum())
                        : source.tooFew(
                                "no data for the new version in cluster "
                                        + String.join(", ", measured.clustersWithoutCanary()),
                                "check that the new pods receive requests and are monitored");
        };
    }
}
