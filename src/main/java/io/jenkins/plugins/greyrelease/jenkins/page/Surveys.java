package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Caches the last survey (a query of one or more clusters) for all viewers of a page. A new survey starts when a user
 * opens the page after the cache has expired. Only one survey runs at a time, so reloading the page causes no extra API
 * calls.
 *
 * <p>Thread-safe and non-blocking.
 */
final class Surveys<T> {
    private final Supplier<CompletableFuture<T>> surveys;
    private final Scheduler scheduler;
    private final Duration ttl;
    private CachedResult<T> last = new CachedResult<>(Optional.empty(), Optional.empty(), "", false);
    private Duration ended;

    /**
     * The cached state that the page displays. A survey is a query of one or more clusters.
     *
     * @param report the result of the last successful survey; empty if no survey has succeeded yet
     * @param at the wall-clock time at which the last successful survey ended
     * @param problem the error of the last survey; empty if that survey succeeded
     * @param running whether a survey is in progress
     */
    record CachedResult<T>(Optional<T> report, Optional<Instant> at, String problem, boolean running) {
        <R> CachedResult<R> map(Function<T, R> change) {
            return new CachedResult<>(report.map(change), at, problem, running);
        }
    }

    /** @param ttl how long a result is cached */
    Surveys(Supplier<CompletableFuture<T>> surveys, Scheduler scheduler, Duration ttl) {
        this.surveys = surveys;
        this.ttl = ttl;
        this.scheduler = scheduler;
    }

    /** Returns the cached state. If the cache has expired, also starts a new survey. */
    CachedResult<T> read() {
        synchronized (this) {
            boolean cacheValid =
                    ended != null && scheduler.elapsed().minus(ended).compareTo(ttl) < 0;
            if (last.running() || cacheValid) {
                return last;
            }
            last = new CachedResult<>(last.report(), last.at(), last.problem(), true);
        }
        CompletableFuture<T> survey;
        try {
            survey = surveys.get();
        } catch (RuntimeException e) {
            // The survey could not start, for example because the fleet configuration is invalid. The page shows the
            // error.
            survey = CompletableFuture.failedFuture(e);
        }
        survey.whenComplete(this::onComplete);
        return current();
    }

    private synchronized CachedResult<T> current() {
        return last;
    }

    private synchronized void onComplete(T report, Throwable failure) {
        ended = scheduler.elapsed();
        last = failure == null
                ? new CachedResult<>(Optional.of(report), Optional.of(scheduler.now()), "", false)
                : new CachedResult<>(last.report(), last.at(), Causes.describe(failure), false);
    }
}
