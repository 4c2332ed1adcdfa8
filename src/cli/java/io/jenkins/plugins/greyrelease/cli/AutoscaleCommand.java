package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.autoscaler.AutoscaleConfig;
import io.jenkins.plugins.greyrelease.autoscaler.AutoscaleService;
import io.jenkins.plugins.greyrelease.autoscaler.PrometheusQueries;
import io.jenkins.plugins.greyrelease.autoscaler.ScalingPreview;
import io.jenkins.plugins.greyrelease.cli.option.Connections;
import io.jenkins.plugins.greyrelease.cli.option.CtrlC;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.metric.MetricServer;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code grey autoscale}: scales apps for which an HPA is unsuitable. The command runs until it is stopped. */
@Command(
        name = "autoscale",
        mixinStandardHelpOptions = true,
        description = {
            "Scales apps based on the metrics API or on Prometheus queries, for"
                    + " cases where an HPA is unsuitable. Runs until it is stopped.",
            "",
            "  grey autoscale autoscale.yaml --context gd9-a --dry-run    preview only",
            "  grey autoscale autoscale.yaml --fleet fleet.yaml",
            "",
            "You can run several instances. The instance that holds an app's Lease in a cluster"
                    + " scales the app, and the others stand by. Scaling is suspended while a release of"
                    + " the app is in progress, or if an HPA or KEDA already scales the app."
        })
final class AutoscaleCommand extends ChangeCommand {
    private static final int THREADS = 4;
    private static final int STOPPING_SECONDS = 10;

    @Parameters(
            paramLabel = "FILE",
            description = "YAML file that lists the apps to scale and their scaling policies. See docs/autoscaling.md.")
    private Path file;

    @Override
    public Integer call() throws IOException {
        if (output.isJson() && !dryRun.isSet()) {
            throw usageError(
                    "-o json requires --dry-run. Without --dry-run, the command runs until it is stopped and prints a log");
        }
        AutoscaleConfig config = AutoscaleConfig.read(file.toString(), TextFiles.read(file));
        FleetSpec checked = clusters.spec();
        try (Connections connections =
                clusters.connect(checked, THREADS, failure -> err().println("grey: " + failure))) {
            Scheduler scheduler = connections.scheduler();
            AutoscaleService service = new AutoscaleService(
                    config,
                    connections.fleet(),
                    scheduler,
                    new RandomIds(),
                    new PrometheusQueries(metricServers(connections), clusters.client(scheduler)),
                    line -> out().println(DateTimeFormatter.ISO_INSTANT.format(
                                    scheduler.now().truncatedTo(ChronoUnit.SECONDS))
                            + " " + line));
            if (dryRun.isSet()) {
                List<ScalingPreview> previews = service.preview().join();
                previews.forEach(each -> out().println(each.line()));
                output.setResult(Map.of(
                        "decisions",
                        previews.stream()
                                .map(each -> Json.createObjectNode()
                                        .put("app", each.app())
                                        .put("text", each.line())
                                        .put("failed", each.failure().isPresent()))
                                .toList()));
                return exitCode(previews);
            }
            runUntilStopped(service);
            return ExitCodes.OK;
        }
    }

    private static List<MetricServer> metricServers(Connections connections) {
        return connections.services().metrics().stream()
                .flatMap(servers -> connections.fleet().members().stream()
                        .map(member -> servers.of(member.name(), member.spec().idc())))
                .toList();
    }

    /**
     * An app that is missing from only some clusters is not an error. If it is missing from all clusters, the autoscale
     * file is wrong.
     */
    private static int exitCode(List<ScalingPreview> previews) {
        List<Throwable> failures = previews.stream()
                .filter(each -> !each.isMissing())
                .flatMap(each -> each.failure().stream())
                .toList();
        if (!failures.isEmpty()) {
            return ExitCodes.of(StepOutcome.Status.of(failures, StepOutcome.Status.FAILURE));
        }
        boolean hasUnknownApp = previews.stream().collect(Collectors.groupingBy(ScalingPreview::app)).values().stream()
                .anyMatch(clusters -> clusters.stream().allMatch(ScalingPreview::isMissing));
        return hasUnknownApp ? ExitCodes.BAD_INPUT : ExitCodes.OK;
    }

    /** Releases the Leases on a termination signal, so that another process need not wait for them to expire. */
    private static void runUntilStopped(AutoscaleService service) {
        try (CtrlC stop = new CtrlC()) {
            service.start();
            stop.await();
            service.stop()
                    .orTimeout(STOPPING_SECONDS, TimeUnit.SECONDS)
                    .exceptionally(late -> null)
                    .join();
        }
    }
}
