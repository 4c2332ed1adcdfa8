package io.jenkins.plugins.greyrelease.deploy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Starts programs in the workspace of a step, with the step's environment. */
public interface Programs {

    /** How long a call waits for the machine that has the workspace. */
    Duration START_TIMEOUT = Duration.ofSeconds(30);

    /** The argument that stands for the directory with the call's {@code files}. */
    String FILES = "{files}";

    /** The exit code if the program is not on the PATH. */
    int NOT_INSTALLED = 127;

    /**
     * Runs a program without blocking the caller.
     *
     * @return a future that fails with a {@link DeployException} if the program cannot start or its result is unknown
     */
    CompletableFuture<Exit> run(Call call);

    /**
     * One execution.
     *
     * @param command the program and its arguments, or the text of a script. It is never logged
     * @param isScript whether a shell runs the command. The output of a script goes to the step's log. The output of
     *     any other program can contain secrets, and is only returned
     * @param files the text of temporary files, by relative path
     * @param timeout the time after which the program and its children are killed, even if this process has died
     * @param isWanted checked immediately before the program starts; see {@link Deployer}
     */
    record Call(
            List<String> command,
            boolean isScript,
            Map<String, String> variables,
            Map<String, String> files,
            Duration timeout,
            BooleanSupplier isWanted) {}

    /** @param code empty if the program exceeded its timeout */
    record Exit(OptionalInt code, String output, String errors) {}
}
