package io.jenkins.plugins.greyrelease.kube.client;

import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/**
 * Limits the number of concurrent reads to one cluster to what its API server can handle. Additional reads wait in FIFO
 * order, so a slower server receives fewer requests.
 *
 * <p>A server with API Priority and Fairness indicates this in every response. It divides its capacity among clients
 * itself, so it gets up to {@value #MAX_WITH_FAIRNESS} concurrent reads. Any other server gets {@value
 * #MAX_WITHOUT_FAIRNESS}, out of the 400 that it accepts from all clients together. After a 429, no read starts until
 * Retry-After has passed, and the limit is halved. Each successful response raises the limit again.
 *
 * <p>Writes are never queued here. A release has few writes in progress, an admission webhook may hold one for 30
 * seconds, and a Lease must be renewed on time.
 *
 * <p>Thread-safe and non-blocking.
 */
final class ReadLimit {
    /** The header that Priority and Fairness adds: see {@code k8s.io/api/flowcontrol/v1/types.go}. */
    static final String FAIRNESS_HEADER = "X-Kubernetes-PF-FlowSchema-UID";

    static final int MAX_WITH_FAIRNESS = 100;
    static final int MAX_WITHOUT_FAIRNESS = 10;
    private static final int MIN_LIMIT = 2;
    private static final Duration DEFAULT_PAUSE = Duration.ofSeconds(1);
    /** Caps the pause, because a proxy may request minutes. Only the rejected call itself waits that long. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    private final Scheduler scheduler;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int maxLimit = MAX_WITHOUT_FAIRNESS;
    private double limit = MAX_WITHOUT_FAIRNESS;
    private int inProgress;
    private Duration pausedUntil = Duration.ZERO;
    private boolean wakeScheduled;
    private boolean draining;

    ReadLimit(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Runs the read now on this thread, or later on another. The caller must call {@link #ended} once for each read.
     */
    void submit(Runnable read) {
        synchronized (this) {
            waiting.add(read);
        }
        drain();
    }

    /** Called when a read has completed, successfully or not. */
    void ended() {
        synchronized (this) {
            inProgress--;
        }
        drain();
    }

    /**
     * Called after a successful response.
     *
     * @param hasFairness whether the response indicates that API Priority and Fairness is enabled
     */
    synchronized void onResponse(boolean hasFairness) {
        int before = maxLimit;
        maxLimit = hasFairness ? MAX_WITH_FAIRNESS : MAX_WITHOUT_FAIRNESS;
        limit = maxLimit > before ? maxLimit : Math.min(maxLimit, limit + 1 / limit);
    }

    /** Called after a 429 response. */
    synchronized void onThrottled(Optional<Duration> retryAfter) {
        Duration now = scheduler.elapsed();
        if (now.compareTo(pausedUntil) >= 0) { // halve only once per pause
            limit = Math.max(MIN_LIMIT, limit / 2);
        }
        Duration pause = retryAfter.orElse(DEFAULT_PAUSE);
        Duration until = now.plus(pause.compareTo(MAX_PAUSE) < 0 ? pause : MAX_PAUSE);
        pausedUntil = until.compareTo(pausedUntil) > 0 ? until : pausedUntil;
    }

    /**
     * Starts as many queued reads as the limit allows. Only one thread does this at a time, so that reads that fail
     * immediately do not cause deep recursion.
     */
    private void drain() {
        synchronized (this) {
            if (draining) {
                return;
            }
            draining = true;
        }
        boolean more = true;
        while (more) {
            Optional<Runnable> read;
            synchronized (this) {
                read = take();
                more = read.isPresent();
                draining = more;
            }
            try {
                read.ifPresent(Runnable::run);
            } catch (RuntimeException e) {
                synchronized (this) {
                    draining = false;
                }
                throw e;
            }
        }
    }

    private Optional<Runnable> take() {
        if (waiting.isEmpty() || inProgress >= (int) limit) {
            return Optional.empty();
        }
        Duration left = pausedUntil.minus(scheduler.elapsed());
        if (left.isNegative() || left.isZero()) {
            inProgress++;
            return Optional.of(waiting.remove());
        }
        if (!wakeScheduled) {
            wakeScheduled = true;
            scheduler.after(left, this::wake);
        }
        return Optional.empty();
    }

    private void wake() {
        synchronized (this) {
            wakeScheduled = false;
        }
        drain();
    }
}
