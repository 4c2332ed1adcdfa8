package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.step.rebalance.RebalanceArgs;
import java.io.IOException;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code grey rebalance}: moves pods off overloaded nodes. */
@Command(
        name = "rebalance",
        mixinStandardHelpOptions = true,
        description = {
            "Moves a few pods off nodes whose real CPU or memory usage is too high. Shows its plan first, and evicts one pod at a time.",
            "",
            "  grey rebalance --cluster gd9-a --dry-run    show the plan",
            "  grey rebalance --cluster gd9-a              move the pods",
            "  grey rebalance --cluster gd9-a --restore    clean up after a killed run"
        })
final class RebalanceCommand extends ChangeCommand {
    private final TaskOptions options = new TaskOptions(RebalanceArgs.SPEC, Set.of("dryRun"));

    /** Called by picocli with this command's specification. */
    @Spec
    void setOptions(CommandSpec own) {
        options.addTo(own);
    }

    @Override
    public Integer call() throws IOException {
        return run(RebalanceArgs.from(options.given()));
    }
}
