package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.io.PrintWriter;
import java.util.concurrent.CompletableFuture;

/** Carries out the task of one step for a command of its own. */
public final class CommandTask {
    private CommandTask() {}

    /** Runs the task. After Ctrl-C, it finishes what is in progress and starts nothing new. */
    public static StepOutcome run(LiveSession session, StepTask task, PrintWriter log) {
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
}
