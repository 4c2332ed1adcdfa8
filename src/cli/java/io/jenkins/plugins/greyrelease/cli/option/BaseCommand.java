package io.jenkins.plugins.greyrelease.cli.option;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A subcommand of {@code grey}, which returns its exit code. Both of its writers flush after every line. */
public abstract class BaseCommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    /** Standard output. */
    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /** Standard error. */
    public PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** An error in the command line, which is reported with a hint at {@code --help}. */
    protected ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
