package io.jenkins.plugins.greyrelease.cli.option;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Tracks whether this process is shutting down because of Ctrl-C, SIGTERM or a closed terminal. During shutdown, a
 * child's exit code or the end of input must not be treated as an answer.
 *
 * <p>Thread-safe.
 */
public final class ShutdownState {
    /** How long a signal may take to reach this process after its effect on a child or on the input was observed. */
    public static final Duration SIGNAL_DELAY = Duration.ofSeconds(3);

    /** The exit codes of a shell whose command was ended by SIGHUP, SIGINT or SIGTERM. */
    private static final List<Integer> SIGNALLED = List.of(129, 130, 143);

    /** An interrupted program may exit with any code; Python programs exit with 1. */
    private static final Duration FAILURE_DELAY = Duration.ofMillis(500);

    private final CountDownLatch started = new CountDownLatch(1);
    private final Duration defaultTimeout;

    /** @param defaultTimeout how long {@link #awaitStart} waits; use {@link #SIGNAL_DELAY} if signals are possible */
    public ShutdownState(Duration defaultTimeout) {
        this.defaultTimeout = defaultTimeout;
    }

    /** Whether the exit code indicates termination by a signal. */
    public static boolean signalled(int code) {
        return SIGNALLED.contains(code);
    }

    /**
     * Returns how long to wait before trusting an exit code, because Ctrl-C and a hangup reach child processes first.
     */
    public static Duration delayFor(int code) {
        return code == 0 ? Duration.ZERO : signalled(code) ? SIGNAL_DELAY : FAILURE_DELAY;
    }

    /** Marks the shutdown as started. */
    public void start() {
        started.countDown();
    }

    /** Whether the shutdown has started. */
    public boolean isStarted() {
        return started.getCount() == 0;
    }

    /** Whether the shutdown has started or starts within the default timeout. Blocks for up to that time. */
    public boolean awaitStart() throws InterruptedException {
        return soon(defaultTimeout);
    }

    /** Whether the shutdown has started or starts within the given timeout. */
    public boolean soon(Duration timeout) throws InterruptedException {
        return started.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
