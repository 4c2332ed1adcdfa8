package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.CommandTask;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code grey capacity}: what apps should request. */
@Command(
        name = "capacity",
        mixinStandardHelpOptions = true,
        description = {
            "Says what apps should request, by what a Prometheus knows of the last seven days. Changes nothing without"
                    + " --apply.",
            "",
            "  grey capacity --fleet fleet.yaml --report capacity.html,capacity.csv",
            "  grey capacity --fleet fleet.yaml --apply shop/cart    releases the new requests of one app",
            "",
            "Exit code 3: a cluster or its Prometheus did not answer, and its part is missing."
        })
final class CapacityCommand implements Callable<Integer> {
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

    private final TaskOptions options = new TaskOptions(CapacityAdviceArgs.SPEC, Set.of("clusters"));

    /** Called by the parser with this command. */
    @Spec
    void setOptions(CommandSpec own) {
        options.addTo(own);
    }

    @Override
    public Integer call() throws IOException {
        CapacityAdviceArgs args = CapacityAdviceArgs.from(options.given());
        if (args.canaryBatch().isPresent()) {
            return new TerminalRelease(spec, clusters, check, begin)
                    .run(args.canaryBatch().get());
        }
        return CommandTask.code(CommandTask.run(spec, clusters, args));
    }
}
