package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.EnvVars;
import hudson.FilePath;
import hudson.Launcher;
import hudson.Proc;
import hudson.model.Computer;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Machine;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs programs through the launcher of a step, and therefore inside any container that encloses the step. */
record AgentMachine(Launcher launcher, FilePath directory, EnvVars environment) implements Machine {
    @Override
    public boolean isUnix() {
        return launcher.isUnix();
    }

    @Override
    public OptionalInt run(List<String> command, OutputStream output, OutputStream errors, Duration timeout)
            throws IOException, InterruptedException {
        // Unless the launch is quiet, the launchers of container plugins copy the output to the log.
        Proc process = launcher.launch()
                .cmds(command)
                .pwd(directory)
                .envs(environment)
                .stdout(output)
                .stderr(errors)
                .quiet(true)
                .start();
        Future<Integer> exit = Computer.threadPoolForRemoting.submit(process::join);
        try {
            return OptionalInt.of(exit.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return OptionalInt.empty();
        } catch (ExecutionException e) {
            throw new IOException(Causes.describe(e), e);
        } finally {
            if (!exit.isDone()) {
                process.kill();
            }
        }
    }
}
