package io.jenkins.plugins.greyrelease.cli.option;

import picocli.CommandLine.Parameters;

/** An {@link AppOption} for a command that also accepts the app as its only argument. */
public final class AppArgument extends AppOption {
    @Parameters(index = "0", arity = "0..1", paramLabel = LABEL, description = DESCRIPTION)
    void setFromCommandLine(String text) {
        setArgument(text);
    }
}
