package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveProgress;
import io.jenkins.plugins.greyrelease.cli.live.LogProgress;
import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.ExtensionJars;
import io.jenkins.plugins.greyrelease.cli.option.OutputOption;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.rehearsal.EngineFactory;
import io.jenkins.plugins.greyrelease.rehearsal.RandomRehearsal;
import io.jenkins.plugins.greyrelease.rehearsal.Rehearsal;
import io.jenkins.plugins.greyrelease.rehearsal.RehearsalProgress;
import io.jenkins.plugins.greyrelease.rehearsal.RehearsalResult;
import io.jenkins.plugins.greyrelease.rehearsal.WriteLog;
import io.jenkins.plugins.greyrelease.rehearsal.report.Report;
import io.jenkins.plugins.greyrelease.rehearsal.trace.ClusterOutcome;
import io.jenkins.plugins.greyrelease.rehearsal.trace.Finding;
import io.jenkins.plugins.greyrelease.rehearsal.trace.Findings;
import io.jenkins.plugins.greyrelease.rehearsal.trace.Trace;
import io.jenkins.plugins.greyrelease.rehearsal.trace.TraceJson;
import io.jenkins.plugins.greyrelease.rehearsal.trace.TraceText;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey rehearse}: runs a Jenkinsfile on simulated clusters and reports the result. */
@Command(
        name = "rehearse",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a Jenkinsfile on simulated clusters in virtual time, and writes a report.",
            "",
            "  grey rehearse Jenkinsfile",
            "  grey rehearse Jenkinsfile --manifests k8s/ --fleet fleet.yaml --fault broken-image",
            "  grey rehearse Jenkinsfile --fault cluster-down=gd9-b@batch:2+10m --seed 42",
            "  grey rehearse --seed 42                  a random release with random faults",
            "  grey rehearse --seed 42 --traffic        random releases that shift traffic, in a namespace with several apps"
        })
final class RehearseCommand extends BaseCommand {

    @Mixin
    private RehearseInput input;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            defaultValue = "grey-report.html",
            description = "File to write the HTML report to (default: ${DEFAULT-VALUE}).")
    private Path report;

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Writes every event to this file, one per line, for comparing runs.")
    private Path trace;

    @Option(
            names = "--writes",
            paramLabel = "FILE",
            description =
                    "File in which to log every write request that the Jenkinsfile sends to a cluster. Each line is JSON and contains the object before and after the write.")
    private Path writes;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException {
        TextFiles.mustBeWritable(report);
        TextFiles.mustBeWritable(trace);
        TextFiles.mustBeWritable(writes);
        PrintWriter console = out();
        boolean live = !output.isJson() && Consoles.isInteractive() && System.getenv("NO_COLOR") == null;
        RehearsalProgress progress = live ? new LiveProgress(console) : new LogProgress(console);
        EngineFactory engine = (fleet, registries, scheduler, ids) -> new ReleaseEngine(
                () -> fleet, () -> registries, scheduler, ids, ExtensionJars.installed(), "grey-rehearse");
        RehearsalResult result = input.generatorSeed().isPresent()
                ? RandomRehearsal.run(input.generatorSeed().getAsLong(), input.generatesTraffic(), engine, progress)
                : Rehearsal.run(input.options(console), engine, progress, writeLog());
        if (progress instanceof LiveProgress shown) {
            shown.end();
        }
        Files.writeString(report, Report.html(result.trace()));
        if (trace != null) {
            Files.writeString(trace, TraceText.of(result.trace()));
        }
        if (output.isJson()) {
            output.print(TraceJson.of(result.trace()));
        }
        printSummary(result, console);
        return exitCode(result);
    }

    private Consumer<SimulatedFleet> writeLog() throws IOException {
        return writes == null ? clusters -> {} : new WriteLog(writes)::observe;
    }

    /** Maps the verdict of the rehearsal to one of {@link ExitCodes}. */
    static int exitCode(RehearsalResult result) {
        return switch (result.trace().verdict()) {
            case REHEARSED, FLOW_ONLY, NOTHING_RELEASED, DONE -> ExitCodes.OK;
            case FAILED -> ExitCodes.FAILED;
            case REFUSED -> ExitCodes.BAD_INPUT;
            case OPEN -> ExitCodes.OPEN;
            case BROKEN -> ExitCodes.BUG;
            case STOPPED -> ExitCodes.ABORTED;
        };
    }

    /** Prints the outcome in each cluster, the findings and the verdict. */
    private void printSummary(RehearsalResult result, PrintWriter out) {
        Trace trace = result.trace();
        out.println();
        result.failure().ifPresent(reason -> out.println(trace.verdict().title() + ": " + reason));
        for (ClusterOutcome outcome : trace.outcomes()) {
            out.printf(
                    "  %-12s %-16s %s%s%n",
                    outcome.cluster(),
                    outcome.app(),
                    outcome.title(),
                    outcome.remark().isEmpty() ? "" : ": " + outcome.remark());
        }
        for (Finding finding : Findings.of(trace)) {
            out.println("  " + finding.weight().title() + ": " + finding.text());
        }
        out.println();
        out.println(trace.verdict().title() + ". " + trace.sentence());
        out.printf(
                "Simulated %s of virtual time and checked all invariants on %d events (seed %d). Report: %s%n",
                Durations.describe(trace.length()),
                trace.simulation().events(),
                trace.simulation().seed(),
                report);
        out.flush();
    }
}
