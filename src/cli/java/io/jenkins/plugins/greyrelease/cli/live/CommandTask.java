package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Model.CommandSpec;

/** Carries out the task of one step for a command of its own. */
public final class CommandTask {
    private CommandTask() {}

    /** Carries it out, and says what went wrong. After Ctrl-C it ends what is under way and begins nothing new. */
    public static StepOutcome run(CommandSpec spec, FleetOptions clusters, StepTask task) throws IOException {
        PrintWriter err = spec.commandLine().getErr();
        try (LiveSession session = LiveSession.open(clusters, err)) {
            StepOutcome outcome = run(session, task, spec.commandLine().getOut());
            if (!outcome.message().isEmpty()) {
                err.println("grey: " + outcome.message());
                err.flush();
            }
            return outcome;
        }
    }

    private static StepOutcome run(LiveSession session, StepTask task, PrintWriter log) {
        LiveHost host =
                new LiveHost(
                        session,
                        (wanted, hooks, ifBusy) -> {
                            throw new IllegalStateException("this command begins no release");
                        },
                        new BatchCheck(new CheckOptions(), System.in, session.person()),
                        log) {
                    /** Without the time, so that others can read the output of a command. */
                    @Override
                    public void log(String line) {
                        synchronized (log) {
                            log.println(line);
                            log.flush();
                        }
                    }
                };
        TaskRunner runner = new TaskRunner(task, host, TaskRunner.Rules.NONE);
        CompletableFuture<StepOutcome> end = runner.start();
        try {
            return LiveSession.await(end);
        } catch (InterruptedException e) {
            runner.stop("Ctrl-C");
            return end.join();
        }
    }

    /** The exit code of a command that did nothing else. */
    public static int code(StepOutcome outcome) {
        return ExitCodes.of(outcome);
    }
}
