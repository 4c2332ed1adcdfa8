package io.jenkins.plugins.greyrelease.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** Runs programs on the machine that has the workspace, in one directory and with the environment of a step. */
public interface Machine {
    boolean isUnix();

    /**
     * Runs a command without input. This call blocks.
     *
     * @return the exit code, or empty if the command was killed because it exceeded the timeout
     */
    OptionalInt run(List<String> command, OutputStream output, OutputStream errors, Duration timeout)
            throws IOException, InterruptedException;
}
