package io.jenkins.plugins.greyrelease.cli.option;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for the check after each batch: a command, a terminal prompt, both or neither. */
public final class CheckOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description = "Run by 'sh -c' after each batch, with GREY_CLUSTER, GREY_BATCH, GREY_SELECTOR and the others"
                    + " in its environment; any exit code but 0 fails the batch.")
    private String check;

    @Option(names = "--no-check", description = "Nothing is run after a batch; what counts is that its pods serve.")
    private boolean noCheck;

    @Option(names = "--ask", description = "Asks at the terminal after each batch whether to go on.")
    private boolean ask;

    @Option(names = "--yes", description = "Answers yes where --ask, or a Jenkinsfile, would ask.")
    private boolean yes;

    @Option(names = "--verbose", description = "Logs each write to the clusters, and the whole plan.")
    private boolean verbose;

    /** Creates options with only a command, which was given by a different option. */
    static CheckOptions of(String command) {
        CheckOptions options = new CheckOptions();
        options.check = command;
        return options;
    }

    /**
     * Validates the options before anything is changed.
     *
     * @param interactive whether the terminal is interactive
     */
    public void verify(boolean interactive) throws IOException {
        if (check != null && noCheck) {
            throw new ParameterException(spec.commandLine(), "--check and --no-check do not go together");
        }
        if (check != null) {
            requireCommandExists(spec, "--check", check);
        }
        if (ask && !yes && !interactive) {
            throw new ParameterException(
                    spec.commandLine(), "--ask: there is no terminal to ask at; run it in one, or give --yes");
        }
    }

    /** Rejects a command that definitely does not exist. */
    static void requireCommandExists(CommandSpec spec, String option, String command) throws IOException {
        try {
            Optional<String> problem = CheckCommand.problem(command);
            if (problem.isPresent()) {
                throw new ParameterException(
                        spec.commandLine(), option + ": " + problem.get() + ". Nothing was changed");
            }
        } catch (InterruptedException e) {
            throw new InterruptedIOException("stopped while looking for the command of " + option);
        }
    }

    /** Whether the user chose a check, including {@code --no-check}. */
    public boolean isSpecified() {
        return check != null || noCheck || ask;
    }

    /** Returns the check command, or null if there is none. */
    public String command() {
        return check;
    }

    /** Whether prompts are automatically answered with yes. */
    public boolean yes() {
        return yes;
    }

    public boolean verbose() {
        return verbose;
    }

    public boolean asks() {
        return ask && !yes;
    }
}
