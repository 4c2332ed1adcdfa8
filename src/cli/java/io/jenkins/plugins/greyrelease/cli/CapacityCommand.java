package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import java.io.IOException;
import picocli.CommandLine.Command;

/** {@code grey capacity}: recommends resource requests for apps. */
@Command(
        name = "capacity",
        mixinStandardHelpOptions = true,
        description = {
            "Recommends resource requests for apps, based on the last seven days of"
                    + " Prometheus data. Changes nothing unless --apply is set.",
            "",
            "  grey capacity --fleet fleet.yaml --report capacity.html,capacity.csv",
            "  grey capacity --fleet fleet.yaml shop/cart --dry-run    preview the release for one app",
            "  grey capacity --fleet fleet.yaml shop/cart --apply   "
                    + " roll out the recommended resource requests for one app",
            "",
            "Exits with code 3 if the report is incomplete because a" + " cluster or its Prometheus is unreachable."
        })
final class CapacityCommand extends AdviceCommand {
    CapacityCommand() {
        super(CapacityAdviceArgs.SPEC);
    }

    @Override
    public Integer call() throws IOException {
        CapacityAdviceArgs args = CapacityAdviceArgs.from(arguments());
        return run(args, args.canaryBatch());
    }
}
