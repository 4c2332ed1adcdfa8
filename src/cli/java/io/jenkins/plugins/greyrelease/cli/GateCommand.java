package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.Connections;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.GateOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.metric.CountedRequests;
import io.jenkins.plugins.greyrelease.metric.Measurement;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.metric.VersionMetrics;
import io.jenkins.plugins.greyrelease.metric.VersionPodNames;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.gate.GateReplay;
import io.jenkins.plugins.greyrelease.step.gate.MetricGateArgs;
import io.jenkins.plugins.greyrelease.step.gate.MetricScopes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey gate --replay}: replays {@code metricGate} on historical metrics. */
@Command(
        name = "gate",
        mixinStandardHelpOptions = true,
        description = {
            "Replays metricGate on recorded metrics and shows the verdict that it would have reached"
                    + " at a past time. Use this command to tune --tolerance and --false-alarms. Exits with"
                    + " code 0 if the gate would have passed, and 1 if it would have failed.",
            "",
            "  grey gate --replay 2026-12-20T10:15:00Z --fleet fleet.yaml --clusters gd9-a shop/cart"
                    + " --old cart-79445f78d9 --new cart-x7f2a-86b9c8f58f --tolerance 10",
            "",
            "Run 'kubectl get replicasets' to find the ReplicaSet names for --old and --new."
        })
final class GateCommand extends FleetCommand {
    private static final Pattern REPLICA_SET = Pattern.compile("([a-z0-9.-]+)-([a-z0-9]+)");

    @Mixin
    private AppArgument app;

    @Mixin
    private GateOptions gate;

    @Option(
            names = "--old",
            paramLabel = "REPLICASET",
            required = true,
            description = "Name of the ReplicaSet of the old version.")
    private String old;

    @Option(
            names = "--new",
            paramLabel = "REPLICASET",
            required = true,
            description = "Name of the ReplicaSet of the new version.")
    private String fresh;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (app.kind().filter(WorkloadKind::updatesInPlace).isPresent()) {
            throw usageError("--app: only the gate of a Deployment can be replayed, because the pod names of a "
                    + app.kind().get().title() + " do not show which version a pod ran");
        }
        MetricGateArgs args = gate.args();
        Instant from = gate.startTime();
        String stable = hash("--old", old);
        String canary = hash("--new", fresh);
        if (stable.equals(canary)) {
            throw usageError("--old and --new are both " + old + ". Specify two different ReplicaSets");
        }
        VersionPodNames pods = new VersionPodNames(app.namespace(), app.name(), stable, canary);
        FleetSpec fleet = clusters.wholeFleet();
        FleetOptions.checkExtensions(fleet);
        try (Connections connections = clusters.connect(fleet, 2, failure -> failure.printStackTrace(err()))) {
            Scheduler scheduler = connections.scheduler();
            Duration gateDuration = Measurement.WARM_UP.plus(args.settings().measure());
            if (from.plus(gateDuration).isAfter(scheduler.now())) {
                throw usageError(
                        "--replay: the gate takes " + Durations.shown(gateDuration) + ", and a gate that started at "
                                + from + " would not have finished yet. Specify an earlier time");
            }
            List<VersionMetrics> clusterMetrics =
                    clusterMetrics(fleet, servers(connections.services(), args), args.requests(), pods);
            GateReplay result = LiveSession.await(
                    GateReplay.of(args, clusterMetrics, from, scheduler, line -> err().println("grey: " + line)));
            out().println(result.verdict() + " after " + Durations.shown(result.after()) + ": " + result.description());
            out().println("action: " + result.action());
            output.setResult(new TreeMap<>(Map.of(
                    "verdict",
                    result.verdict(),
                    "action",
                    result.action(),
                    "description",
                    result.description(),
                    "afterSeconds",
                    result.after().toSeconds())));
            return result.action().equals("continue") ? ExitCodes.OK : ExitCodes.FAILED;
        }
    }

    private List<VersionMetrics> clusterMetrics(
            FleetSpec fleet, MetricServers servers, CountedRequests requests, VersionPodNames pods) {
        List<ClusterSpec> chosen = clusters.chosen(fleet).clusters();
        // Pod names are unique across clusters, so a query that selects pods needs no metric label to distinguish the
        // selected clusters. A query that selects Services needs such a label, because Service names are not unique.
        List<ClusterSpec> others = fleet.clusters().stream()
                .filter(each -> requests.isByService() || !chosen.contains(each))
                .toList();
        MetricScopes scopes = new MetricScopes(servers, requests, others, requests.isByService() ? release() : "");
        return chosen.stream()
                .map(cluster -> scopes.metrics(cluster, pods, Optional.empty()))
                .toList();
    }

    /** Extracts the release ID from the name of the new ReplicaSet. */
    private String release() {
        String[] parts = fresh.substring(app.name().length() + 1).split("-");
        if (parts.length != 2) {
            throw usageError("--new: '" + fresh
                    + "' does not contain a release ID. The metrics are grouped by Service, and the release ID is needed to find the canary Service. Specify the ReplicaSet that the release created, such as "
                    + app.name()
                    + "-x7f2a-86b9c8f58f");
        }
        return parts[0];
    }

    private MetricServers servers(ExternalServices services, MetricGateArgs args) {
        try {
            return MetricServers.select(services.metrics(), args.source(), args.requests());
        } catch (IllegalStateException e) {
            throw usageError(e.getMessage());
        }
    }

    /** Returns the hash at the end of a ReplicaSet's name. */
    private String hash(String option, String replicaSet) {
        Matcher name = REPLICA_SET.matcher(replicaSet);
        if (!name.matches() || !replicaSet.startsWith(app.name() + "-")) {
            throw usageError(option + ": '" + replicaSet + "' is not the name of a ReplicaSet of " + app.name()
                    + ". Run 'kubectl get replicasets' to list the names");
        }
        return name.group(2);
    }
}
