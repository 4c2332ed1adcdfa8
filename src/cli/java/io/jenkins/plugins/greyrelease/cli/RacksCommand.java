package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.step.node.RackSpreadArgs;
import java.io.IOException;
import picocli.CommandLine.Command;

/** {@code grey racks}: shows which apps would lose too many pods if one rack failed. */
@Command(
        name = "racks",
        mixinStandardHelpOptions = true,
        description = {
            "Shows which apps would lose too many pods if one rack failed, and why. With --apply, adds the missing topology spread constraint to one app and rolls out the change in batches.",
            "",
            "  grey racks --label topology.example/rack",
            "  grey racks --label topology.example/rack shop/cart --apply --check ./smoke-test.sh"
        })
final class RacksCommand extends AdviceCommand {
    RacksCommand() {
        super(RackSpreadArgs.SPEC);
    }

    @Override
    public Integer call() throws IOException {
        RackSpreadArgs args = RackSpreadArgs.from(arguments());
        return run(args, args.canaryBatch());
    }
}
