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
 * itself, so it gets up to {@value #SHARED} concurrent reads. Any other server gets {@value #UNSHARED}, out of the 400
 * that it accepts from all clients together. After a 429, no read starts until Retry-After has passed, and the limit is
 * halved. Each successful response raises the limit again.
 *
 * <p>Writes are never queued here. A release has few writes in progress, an admission webhook may hold one for 30
 * seconds, and a Lease must be renewed on time.
 *
 * <p>Thread-safe and non-blocking.
 */
final class ReadLimit {
    /** The header that Priority and Fairness adds: see {@code k8s.io/api/flowcontrol/v1/types.go}. */
    static final String FAIRNESS = "X-Kubernetes-PF-FlowSchema-UID";

    static final int SHARED = 100;
    static final int UNSHARED = 10;
    private static final int LEAST = 2;
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** Caps the pause, because a proxy may request minutes. Only the rejected call itself waits that long. */
    private static final Duration LONGEST = Duration.ofSeconds(10);

    private final Scheduler scheduler;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int most = UNSHARED;
    private double allowed = UNSHARED;
    private int underWay;
    private Duration heldUntil = Duration.ZERO;
    private boolean wakes;
    private boolean begins;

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
        next();
    }

    /** Called when a read has completed, successfully or not. */
    void ended() {
        synchronized (this) {
            underWay--;
        }
        next();
    }

    /**
     * Called after a successful response.
     *
     * @param shares whether the response indicates that API Priority and Fairness is enabled
     */
    synchronized void answered(boolean shares) {
        int before = most;
        most = shares ? SHARED : UNSHARED;
        allowed = most > before ? most : Math.min(most, allowed + 1 / allowed);
    }

    /** Called after a 429 response. */
    synchronized void refused(Optional<Duration> retryAfter) {
        Duration now = scheduler.elapsed();
        if (now.compareTo(heldUntil) >= 0) { // halve only once per pause
            allowed = Math.max(LEAST, allowed / 2);
        }
        Duration pause = retryAfter.orElse(PAUSE);
        Duration until = now.plus(pause.compareTo(LONGEST) < 0 ? pause : LONGEST);
        heldUntil = until.compareTo(heldUntil) > 0 ? until : heldUntil;
    }

    /**
     * Starts as many queued reads as the limit allows. Only one thread does this at a time, so that reads that fail
     * immediately do not cause deep recursion.
     */
    private void next() {
        synchronized (this) {
            if (begins) {
                return;
            }
            begins = true;
        }
        boolean more = true;
        while (more) {
            Optional<Runnable> read;
            synchronized (this) {
                read = take();
                more = read.isPresent();
                begins = more;
            }
            try {
                read.ifPresent(Runnable::run);
            } catch (RuntimeException e) {
                synchronized (this) {
                    begins = false;
                }
                throw e;
            }
        }
    }

    private Optional<Runnable> take() {
        if (waiting.isEmpty() || underWay >= (int) allowed) {
            return Optional.empty();
        }
        Duration left = heldUntil.minus(scheduler.elapsed());
        if (left.isNegative() || left.isZero()) {
            underWay++;
            return Optional.of(waiting.remove());
        }
        if (!wakes) {
            wakes = true;
            scheduler.after(left, this::wake);
        }
        return Optional.empty();
    }

    private void wake() {
        synchronized (this) {
            wakes = false;
        }
        next();
    }
}
