package io.jenkins.plugins.greyrelease.step.environment;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Repeats an attempt until it has nothing left to wait for, within one time limit for all attempts of a step. */
final class Polling {

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int POLLS_PER_LOG_LINE = 15;

    private final Scheduler scheduler;
    private final Duration timeout;
    private final Duration deadline;
    private final BooleanSupplier isStopped;
    private final Consumer<String> log;

    Polling(Scheduler scheduler, Duration timeout, BooleanSupplier isStopped, Consumer<String> log) {
        this.scheduler = scheduler;
        this.timeout = timeout;
        this.deadline = scheduler.elapsed().plus(timeout);
        this.isStopped = isStopped;
        this.log = log;
    }

    /** @param attempt returns descriptions of what it waits for. It is also repeated after a transient failure */
    CompletableFuture<Void> until(Supplier<CompletableFuture<List<String>>> attempt) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        poll(attempt, 1, done);
        return done;
    }

    /** @throws EnvironmentException if the step has been stopped */
    void requireRunning() {
        if (isStopped.getAsBoolean()) {
            throw new EnvironmentException(Status.ABORTED, "stopped before the environment was ready");
        }
    }

    static boolean isTransient(Throwable cause) {
        return cause instanceof KubeException kube && (kube.passing() || kube.reason() == Reason.ALREADY_EXISTS);
    }

    private void poll(Supplier<CompletableFuture<List<String>>> attempt, int number, CompletableFuture<Void> done) {
        Futures.attempt(() -> {
                    requireRunning();
                    return attempt.get();
                })
                .whenComplete((awaited, failure) -> {
                    boolean isLate = scheduler.elapsed().compareTo(deadline) >= 0;
                    if (failure != null && (isLate || !isTransient(Causes.of(failure)))) {
                        done.completeExceptionally(Causes.of(failure));
                        return;
                    }
                    String text = failure == null ? String.join("; ", awaited) : Causes.describe(failure);
                    if (failure == null && awaited.isEmpty()) {
                        done.complete(null);
                    } else if (isLate) {
                        done.completeExceptionally(new EnvironmentException(
                                Status.FAILURE,
                                "not ready after " + Durations.shown(timeout) + ": " + text
                                        + ". Fix the cause, or raise 'timeout'"));
                    } else {
                        if (number % POLLS_PER_LOG_LINE == 0) {
                            log.accept("waiting: " + text);
                        }
                        scheduler.after(INTERVAL, () -> poll(attempt, number + 1, done));
                    }
                });
    }
}
