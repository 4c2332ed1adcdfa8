package io.jenkins.plugins.greyrelease.jenkins.release;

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
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs programs through the launcher of a step, and therefore inside any container that encloses the step. */
record AgentMachine(Launcher launcher, FilePath directory, Map<String, String> environment) implements Machine {
    @Override
    public boolean isUnix() {
        return launcher.isUnix();
    }

    @Override
    public OptionalInt run(List<String> command, OutputStream output, OutputStream errors, Duration timeout)
            throws IOException, InterruptedException {
        // A launcher expands variables in the values, which would corrupt a password that contains a dollar sign.
        Map<String, String> escaped = new TreeMap<>(environment);
        escaped.replaceAll((name, value) -> value.replace("$", "$$"));
        // Unless the launch is quiet, the launchers of container plugins copy the output to the log.
        Proc process = launcher.launch()
                .cmds(command)
                .pwd(directory)
                .envs(escaped)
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
