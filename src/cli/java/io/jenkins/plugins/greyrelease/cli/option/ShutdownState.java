package io.jenkins.plugins.greyrelease.cli.option;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Whether this command is being stopped: by Ctrl-C, a TERM signal, or a terminal that was closed. Then nobody has
 * answered anything, whatever a command's exit code or the end of the input look like.
 *
 * <p>Thread-safe.
 */
public final class ShutdownState {
    /** How long a signal may take to arrive here after it, or what it does, has been seen elsewhere. */
    public static final Duration SIGNAL = Duration.ofSeconds(3);

    /** Exit codes of a shell whose command a HUP, an INT or a TERM signal ended. */
    private static final List<Integer> SIGNALLED = List.of(129, 130, 143);

    /** A program may end as it likes when it is interrupted, those in Python with 1. */
    private static final Duration ANY_FAILURE = Duration.ofMillis(500);

    private final CountDownLatch said = new CountDownLatch(1);
    private final Duration patience;

    /** @param patience how long {@link #soon} waits: {@link #SIGNAL}, where signals can come */
    public ShutdownState(Duration patience) {
        this.patience = patience;
    }

    /** Whether the exit code of a command says that a signal ended it. */
    public static boolean signalled(int code) {
        return SIGNALLED.contains(code);
    }

    /** How long to wait before an exit code counts: Ctrl-C and a closed terminal reach commands first. */
    public static Duration after(int code) {
        return code == 0 ? Duration.ZERO : signalled(code) ? SIGNAL : ANY_FAILURE;
    }

    /** From now on it is. */
    public void now() {
        said.countDown();
    }

    /** Whether it is. */
    public boolean already() {
        return said.getCount() == 0;
    }

    /** Whether it is, or will be in a moment; blocks that long. */
    public boolean soon() throws InterruptedException {
        return soon(patience);
    }

    /** The same within this time. */
    public boolean soon(Duration patient) throws InterruptedException {
        return said.await(patient.toMillis(), TimeUnit.MILLISECONDS);
    }
}
