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
    public static final Duration SIGNAL = Duration.ofSeconds(3);

    /** The exit codes of a shell whose command was ended by SIGHUP, SIGINT or SIGTERM. */
    private static final List<Integer> SIGNALLED = List.of(129, 130, 143);

    /** An interrupted program may exit with any code; Python programs exit with 1. */
    private static final Duration ANY_FAILURE = Duration.ofMillis(500);

    private final CountDownLatch said = new CountDownLatch(1);
    private final Duration patience;

    /** @param patience how long {@link #soon} waits; use {@link #SIGNAL} if signals are possible */
    public ShutdownState(Duration patience) {
        this.patience = patience;
    }

    /** Whether the exit code indicates termination by a signal. */
    public static boolean signalled(int code) {
        return SIGNALLED.contains(code);
    }

    /**
     * Returns how long to wait before trusting an exit code, because Ctrl-C and a hangup reach child processes first.
     */
    public static Duration after(int code) {
        return code == 0 ? Duration.ZERO : signalled(code) ? SIGNAL : ANY_FAILURE;
    }

    /** Marks the shutdown as started. */
    public void now() {
        said.countDown();
    }

    /** Whether the shutdown has started. */
    public boolean already() {
        return said.getCount() == 0;
    }

    /** Whether the shutdown has started or starts within the default timeout. Blocks for up to that time. */
    public boolean soon() throws InterruptedException {
        return soon(patience);
    }

    /** Whether the shutdown has started or starts within the given timeout. */
    public boolean soon(Duration patient) throws InterruptedException {
        return said.await(patient.toMillis(), TimeUnit.MILLISECONDS);
    }
}
