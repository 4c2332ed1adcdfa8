package io.jenkins.plugins.greyrelease.notify;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Reports the progress of one run to an external system, such as a ticket. Writes at most once per {@link #SPACING},
 * and always writes the latest state. Failed writes are retried with exponential backoff until one hour after the run
 * has ended.
 *
 * <p>All work runs serially through {@link RunFollowers#execute}.
 */
public abstract class RunFollower {
    /** The minimum time between two writes. */
    public static final Duration SPACING = Duration.ofSeconds(5);

    private static final Duration FIRST_WAIT = Duration.ofSeconds(10);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);
    private static final Duration PATIENCE = Duration.ofHours(1);
    private static final Duration LOOKS = Duration.ofMinutes(1);
    private static final int DOUBLINGS = 6;

    private final RunFollowers<?> all;
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private boolean planned;
    private boolean busy;
    private boolean wrote;
    private Duration last = Duration.ZERO;
    private Duration since;
    private int failures;

    /** @param all holds this follower and executes its work */
    protected RunFollower(RunFollowers<?> all) {
        this.all = all;
    }

    /**
     * The result of a write.
     *
     * @param noted records what has been written
     * @param failed user-facing error messages; empty on success
     */
    public record Attempt(Runnable noted, List<String> failed) {}

    /** Identifies the run, such as {@code shop/release#12}. */
    protected abstract String run();

    /** The object in the external system that is written to, such as a ticket key. */
    protected abstract String target();

    /** Handles an event of the run. */
    protected abstract void hear(Notice notice);

    /** Called once when the run has ended. */
    protected abstract void noteEnd(boolean success, String how);

    protected abstract boolean hasEnded();

    /** Called when the id of the run has changed. */
    protected abstract void rename(String run);

    /** Whether there are updates that the external system has not received yet. */
    protected abstract boolean isBehind();

    /** Writes the pending updates. The future never fails. */
    protected abstract CompletableFuture<Attempt> write();

    /** Describes the pending updates; empty if there are none. */
    protected abstract List<String> untold();

    /** The name of the step that linked the run, used as the prefix of log lines. */
    protected abstract String step();

    /** Deletes the stored state after all work is done. */
    protected abstract void drop();

    /** Completes when the run's result has been reported, or when retries have been given up. */
    final CompletableFuture<Void> over() {
        return over;
    }

    final void runEnded(boolean success, String how) {
        if (!hasEnded()) {
            since = all.scheduler().elapsed();
            noteEnd(success, how);
        }
    }

    /** Resumes reporting after a process restart. */
    final void goOn() {
        if (hasEnded() || isBehind()) {
            since = all.scheduler().elapsed();
            plan(Duration.ZERO);
        }
    }

    /** Schedules a write. */
    protected final void plan() {
        plan(SPACING);
    }

    /** Schedules a write no sooner than the given time after the previous write. */
    private void plan(Duration distance) {
        if (planned || busy) {
            return;
        }
        Duration wait = wrote ? last.plus(distance).minus(all.scheduler().elapsed()) : Duration.ZERO;
        later(wait.isNegative() ? Duration.ZERO : wait);
    }

    private void later(Duration wait) {
        planned = true;
        all.scheduler()
                .after(
                        wait,
                        () -> all.execute(() -> {
                            planned = false;
                            if (!busy) {
                                begin();
                            }
                        }));
    }

    private void begin() {
        if (!isBehind()) {
            rest();
            return;
        }
        busy = true;
        write().thenAccept(attempt -> all.execute(() -> done(attempt)));
    }

    private void done(Attempt attempt) {
        busy = false;
        wrote = true;
        last = all.scheduler().elapsed();
        attempt.noted().run();
        if (!attempt.failed().isEmpty()) {
            failed(attempt.failed().get(0));
            return;
        }
        if (failures > 0) {
            all.log(run(), step() + ": " + target() + " is told again");
        }
        failures = 0;
        if (isBehind() || hasEnded()) {
            plan(isBehind() ? SPACING : Duration.ZERO);
        }
    }

    private void failed(String why) {
        failures++;
        boolean enough = hasEnded()
                && since != null
                && all.scheduler().elapsed().minus(since).compareTo(PATIENCE) > 0;
        if (failures == 1 || enough) {
            all.log(
                    run(),
                    step() + ": " + why
                            + (enough
                                    ? "; given up: " + String.join("; ", untold())
                                    : isBehind() ? "; tried again later" : ""));
        }
        if (enough) {
            close();
            return;
        }
        Duration wait = FIRST_WAIT.multipliedBy(1L << Math.min(failures - 1, DOUBLINGS));
        later(wait.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : wait);
    }

    /** Called when there is nothing to report. The follower stays open while a release outlives its run. */
    private void rest() {
        if (!hasEnded()) {
            return;
        }
        over.complete(null);
        if (all.busy(run())) {
            later(LOOKS);
        } else {
            close();
        }
    }

    private void close() {
        all.forget(this);
        drop();
        over.complete(null);
    }
}
