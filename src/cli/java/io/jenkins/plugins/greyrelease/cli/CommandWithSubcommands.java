package io.jenkins.plugins.greyrelease.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that only groups its subcommands. */
abstract class CommandWithSubcommands implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "missing command. Specify one of: "
                        + String.join(", ", spec.subcommands().keySet()));
    }
}
