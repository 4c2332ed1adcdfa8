package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.OutputOption;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanJson;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey plan}: shows how many new pods each cluster gets in each batch. */
@Command(
        name = "plan",
        mixinStandardHelpOptions = true,
        description = {
            "Shows how many new pods each cluster gets in each batch.",
            "",
            "  grey plan shop/cart --batches 1,4,rest --clusters gd9-a=10,gd9-b=10",
            "  grey plan shop/cart --batches 20%%,rest --spread even --fleet fleet.yaml --manifests shop.yaml",
            "  grey plan --against live --fleet fleet.yaml shop/cart --image cart:2.0 --batches 1,rest",
            "  grey plan --read plan.json",
            "",
            "With --against live, the command takes the options of 'grey run', counts the pods in the"
                    + " real clusters, and reports every problem that would cause the release to be rejected."
                    + " The actual release will have the same plan hash. Nothing is changed."
        })
final class PlanCommand extends BaseCommand {

    @Mixin
    private PlanInput input;

    @Option(
            names = "--read",
            paramLabel = "FILE",
            description =
                    "Shows a plan that was saved with --out. The options for computing a new plan, such as --batches, are ignored.")
    private Path read;

    @Option(names = "--out", paramLabel = "FILE", description = "Saves the plan to this file as JSON.")
    private Path outFile;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException {
        TextFiles.mustBeWritable(outFile);
        Plan plan = read == null ? input.plan() : PlanJson.read(read.toString(), TextFiles.read(read));
        String text = PlanJson.write(plan);
        if (outFile != null) {
            Files.writeString(outFile, text);
        }
        output.print(output.isJson() ? text : format(plan));
        return ExitCodes.OK;
    }

    private static String format(Plan plan) {
        var request = plan.request();
        String how = request.spread().name().toLowerCase(Locale.ROOT)
                + (request.spread() == Spread.SEQUENCE && request.maxParallel() > 1
                        ? ", " + request.maxParallel() + " clusters in parallel"
                        : "");
        return String.format(
                Locale.ROOT,
                "%s in %s: %s in %d %s, %s%nbatch hash %s (covers only the batches, whereas a release's plan hash also covers its changes and its policy)%n%n%s",
                request.app(),
                request.namespace(),
                CountText.of(plan.total(), "pod"),
                plan.desired().size(),
                plan.desired().size() == 1 ? "cluster" : "clusters",
                how,
                plan.hash().substring(0, 16),
                plan.table());
    }
}
