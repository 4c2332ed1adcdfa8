package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.CommandTask;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.step.node.RackSpreadArgs;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code grey racks}: which apps one rack would take. */
@Command(
        name = "racks",
        mixinStandardHelpOptions = true,
        description = {
            "Says which apps would lose too many pods with one rack, and why. With --apply it releases the missing spread"
                    + " constraint of one of them in batches.",
            "",
            "  grey racks --label topology.example/rack",
            "  grey racks --label topology.example/rack --apply shop/cart --check ./smoke-test.sh"
        })
final class RacksCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private FleetOptions clusters;

    @Mixin
    private CheckOptions check;

    @Option(
            names = "--begin",
            description = "With --apply: begins without the question that 'confirm: true' in the fleet.yaml asks for.")
    private boolean begin;

    private final TaskOptions options = new TaskOptions(RackSpreadArgs.SPEC, Set.of("clusters"));

    /** Called by the parser with this command. */
    @Spec
    void setOptions(CommandSpec own) {
        options.addTo(own);
    }

    @Override
    public Integer call() throws IOException {
        RackSpreadArgs args = RackSpreadArgs.from(options.given());
        if (args.canaryBatch().isPresent()) {
            return new TerminalRelease(spec, clusters, check, begin)
                    .run(args.canaryBatch().get());
        }
        return CommandTask.code(CommandTask.run(spec, clusters, args));
    }
}
