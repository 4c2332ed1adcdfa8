package io.jenkins.plugins.greyrelease.cli.option;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for the check after each batch. The check can be a command, a terminal prompt, both or neither. */
public final class CheckOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description = "Command to run with 'sh -c' after each batch. Its environment includes GREY_CLUSTER,"
                    + " GREY_BATCH, GREY_SELECTOR and other GREY_ variables. A non-zero exit code fails the batch.")
    private String check;

    @Option(
            names = "--no-check",
            description = "Runs no check after a batch. A batch passes as soon as its pods are available.")
    private boolean noCheck;

    @Option(names = "--ask", description = "After each batch, prompts at the terminal for approval to continue.")
    private boolean ask;

    @Option(
            names = "--yes",
            description = "Automatically answers yes to the prompts that --ask or a Jenkinsfile would show.")
    private boolean yes;

    @Option(
            names = "--verbose",
            description = "Logs the full release plan and every write request that is sent to a cluster.")
    private boolean verbose;

    /**
     * Creates options that contain only a shell command. Use this method when the command comes from an option other
     * than {@code --check}, such as {@code --traffic}.
     */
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
            throw new ParameterException(spec.commandLine(), "--check and --no-check cannot be combined");
        }
        if (check != null) {
            requireCommandExists(spec, "--check", check);
        }
        if (ask && !yes && !interactive && !DryRunOption.isSetIn(spec)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--ask: no terminal is available for the prompt. Run the command in a terminal, or add --yes");
        }
    }

    /**
     * Throws a usage error if the shell command certainly cannot run, for example because its program does not exist.
     */
    static void requireCommandExists(CommandSpec spec, String option, String command) throws IOException {
        try {
            Optional<String> problem = CheckCommand.problem(command);
            if (problem.isPresent()) {
                throw new ParameterException(
                        spec.commandLine(), option + ": " + problem.get() + ". Nothing was changed");
            }
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted while checking that the " + option + " command exists");
        }
    }

    /** Whether the user specified {@code --check}, {@code --ask} or {@code --no-check}. */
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

    public boolean prompts() {
        return ask && !yes;
    }
}
