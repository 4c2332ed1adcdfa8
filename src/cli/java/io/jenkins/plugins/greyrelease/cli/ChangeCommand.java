package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.DryRunOption;
import picocli.CommandLine.Mixin;

/** A subcommand that can change the clusters, and therefore has {@code --dry-run}. */
abstract class ChangeCommand extends FleetCommand {
    @Mixin
    DryRunOption dryRun;

    /** @throws ParameterException if {@code --dry-run} is set together with {@code --apply} */
    void rejectDryRunWithApply(boolean applies) {
        if (applies && dryRun.isSet()) {
            throw usageError("--dry-run and --apply cannot be combined. To preview the change, remove --apply");
        }
    }
}
