package io.jenkins.plugins.greyrelease.jenkins.release;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.ProgramRun;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the programs of one release through its run, and limits every wait for the run or its agent. The calls share one
 * {@link #START_TIMEOUT} for each outage. After that time, each call gets a single attempt. Thread-safe.
 */
final class RunPrograms implements Programs {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final Programs run;
    private final Scheduler scheduler;

    /** The last attempt of the latest call that gave up. Empty if a program has started since. */
    private Optional<CompletableFuture<Exit>> abandoned = Optional.empty();

    /** @param run makes one attempt, as {@link RunCallbacks#runProgram} describes */
    RunPrograms(Programs run, Scheduler scheduler) {
        this.run = run;
        this.scheduler = scheduler;
    }

    @Override
    public CompletableFuture<Exit> run(Call call) {
        Execution execution = new Execution(call);
        execution.start();
        return execution.result;
    }

    private enum State {
        WAITING,
        STARTED,
        ENDED
    }

    /** One call. Its fields are guarded by the enclosing instance. */
    private final class Execution {
        private final Call call;
        private final CompletableFuture<Exit> result = new CompletableFuture<>();
        private State state = State.WAITING;
        private Scheduler.Timer timer = () -> {};
        private CompletableFuture<Exit> attempt = CompletableFuture.completedFuture(null);
        private String problem = "";

        Execution(Call call) {
            this.call = call;
        }

        void start() {
            synchronized (RunPrograms.this) {
                if (abandoned.filter(earlier -> !earlier.isDone()).isPresent()) {
                    end(null, unavailable());
                } else {
                    timer = scheduler.after(START_TIMEOUT, this::giveUp);
                    attempt();
                }
            }
        }

        private void attempt() {
            synchronized (RunPrograms.this) {
                if (state == State.WAITING) {
                    attempt = Futures.attempt(() -> run.run(new Call(
                            call.command(),
                            call.isScript(),
                            call.variables(),
                            call.files(),
                            call.timeout(),
                            this::claimStart)));
                    attempt.whenComplete(this::onAttemptEnded);
                }
            }
        }

        /** Excludes {@link #giveUp}, so that a call that was reported as not started never starts. */
        private boolean claimStart() {
            boolean isWanted = call.isWanted().getAsBoolean();
            synchronized (RunPrograms.this) {
                if (!isWanted || state != State.WAITING) {
                    return false;
                }
                state = State.STARTED;
                abandoned = Optional.empty();
                timer.cancel();
                timer = scheduler.after(call.timeout().plus(ProgramRun.KILL_TIME), () -> end(null, lost()));
                return true;
            }
        }

        private void onAttemptEnded(Exit exit, Throwable failure) {
            synchronized (RunPrograms.this) {
                if (failure == null || Causes.of(failure) instanceof DeployException) {
                    end(exit, failure);
                } else if (state == State.STARTED) {
                    end(null, lost());
                } else {
                    // The cause of a disconnection can include a stack trace.
                    problem = Causes.describe(failure).lines().findFirst().orElse("");
                    if (abandoned.isPresent()) {
                        giveUp();
                    } else {
                        scheduler.after(RETRY_INTERVAL, this::attempt);
                    }
                }
            }
        }

        private void giveUp() {
            synchronized (RunPrograms.this) {
                if (state == State.WAITING) {
                    abandoned = Optional.of(attempt);
                    end(null, unavailable());
                }
            }
        }

        private void end(@CheckForNull Exit exit, @CheckForNull Throwable failure) {
            synchronized (RunPrograms.this) {
                if (state != State.ENDED) {
                    state = State.ENDED;
                    timer.cancel();
                    scheduler.execute(() -> Futures.complete(result, exit, failure));
                }
            }
        }

        private DeployException unavailable() {
            return DeployException.failed("the run's agent was not available within " + START_TIMEOUT.toSeconds() + " s"
                    + (problem.isEmpty() ? "" : " (" + problem + ")"));
        }

        private DeployException lost() {
            return DeployException.lost("the run's agent stopped responding while the command was running");
        }
    }
}
