package io.jenkins.plugins.greyrelease.cli.option;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The option {@code --dry-run}. With it, {@link FleetOptions} returns only clients that cannot change a cluster. */
public final class DryRunOption {
    @Option(names = "--dry-run", description = "Shows what the command would do, and changes nothing.")
    private boolean dryRun;

    public boolean isSet() {
        return dryRun;
    }

    /** Turns the dry run on for another spelling of it. Call before connecting to the clusters. */
    public void set() {
        dryRun = true;
    }

    /** Whether the command has this option and the option is set. */
    public static boolean isSetIn(CommandSpec command) {
        return CommonOptions.find(command, DryRunOption.class)
                .filter(DryRunOption::isSet)
                .isPresent();
    }
}
