package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import java.io.IOException;
import picocli.CommandLine.Command;

/** {@code grey capacity}: recommends resource requests for apps. */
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
final class CapacityCommand extends AdviceCommand {
    CapacityCommand() {
        super(CapacityAdviceArgs.SPEC);
    }

    @Override
    public Integer call() throws IOException {
        CapacityAdviceArgs args = CapacityAdviceArgs.from(options.given());
        return run(args, args.canaryBatch());
    }
}
