package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.metric.ClusterPods;
import io.jenkins.plugins.greyrelease.metric.CountedRequests;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.metric.VersionCounts;
import io.jenkins.plugins.greyrelease.metric.VersionMetrics;
import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Runs {@code metricGate}: compares the request metrics of the old and the new version in the enclosing batch.
 *
 * <p>Runs on the host's threads.
 */
final class MetricGateRun extends AbstractTask {
    private final MetricGateArgs args;
    private final TaskRunner.Rules rules;
    private final GateReporter reporter;
    private volatile GateWatch watch;

    MetricGateRun(StepEnvironment host, MetricGateArgs args, TaskRunner.Rules rules) {
        super(host);
        this.rules = rules;
        this.args = args;
        this.reporter = new GateReporter(host, "metricGate", subject(args.requests()));
    }

    private static Message subject(CountedRequests requests) {
        if (requests.own().isPresent()) {
            return Message.of("gate.custom", "custom metric");
        }
        return requests.slowerThan()
                .map(limit -> Message.of("gate.latency", "responses slower than {0}", Durations.shown(limit)))
                .orElse(Message.of("gate.errors", "server errors"));
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        Optional<GateApproval> storedQuestion = GateApproval.stored(host);
        if (storedQuestion.isPresent()) {
            storedQuestion.get().ask(host, outcome);
            return outcome;
        }
        EnclosingBatch batch = BatchVersions.batch(host, rules);
        MetricServers servers;
        try {
            servers = MetricServers.select(host.services().metrics(), args.source(), args.requests());
        } catch (IllegalStateException e) {
            boolean none = host.services().metrics().isEmpty();
            return finish(Status.REFUSED, e.getMessage() + (none ? " (" + ExternalServices.CONFIG_LOCATION + ")" : ""));
        }
        if (args.requests().isByService() && batch.isInPlace()) {
            return finish(
                    Status.REFUSED,
                    "per-Service metrics cannot distinguish the versions of a StatefulSet or DaemonSet, because both versions share its Services. Use per-pod metrics");
        }
        if (args.requests().isByService() && !batch.hasServices()) {
            return finish(
                    Status.REFUSED,
                    "per-Service metrics require a separate Service for each version, which this release"
                            + " does not create. Set 'traffic' on the release, or use per-pod metrics");
        }
        BatchTraffic traffic = new BatchTraffic(
                host,
                BatchVersions.of(batch),
                batch.notePrefix() + "metricGate " + servers.name() + " "
                        + args.requests().describe());
        if (traffic.hasNoReference()) {
            end(GateVerdict.NOT_COMPARED, VersionCounts.NONE);
        } else {
            measure(servers, batch, traffic);
        }
        return outcome;
    }

    private void measure(MetricServers servers, EnclosingBatch batch, BatchTraffic traffic) {
        host.log("metricGate: " + args.settings().describe());
        List<ClusterSpec> fleet =
                host.fleet().members().stream().map(FleetMember::spec).toList();
        MetricScopes scopes = new MetricScopes(servers, args.requests(), fleet, batch.release());
        List<VersionMetrics> clusterMetrics = traffic.versions().stream()
                .map(each -> metrics(scopes, batch, each))
                .toList();
        watch = new GateWatch(
                args.settings(),
                new RequestCounts(args, clusterMetrics, host.scheduler().now(), Optional::empty, traffic::perRequest),
                traffic.isMixed(),
                host.scheduler(),
                line -> host.log("metricGate: " + line));
        watch.start(() -> report(watch.sums().get(0)))
                .thenAccept(verdict -> traffic.store(verdict.isMisconfigured() ? List.of() : watch.baselines())
                        .thenRun(() -> end(verdict, watch.compared().get(0))));
    }

    private VersionMetrics metrics(MetricScopes scopes, EnclosingBatch batch, BatchVersions versions) {
        String namespace = batch.namespace();
        Optional<FleetMember> member = host.fleet().member(versions.cluster());
        if (member.isEmpty() && versions.isInPlace()) {
            throw new RefusedException("cannot list the new and old pods of " + batch.app() + ", because cluster "
                    + versions.cluster() + " is not configured. Add the cluster again");
        }
        Optional<ClusterPods> listed = member.filter(each -> !args.requests().isByService())
                .map(each -> new ClusterPods(each.cluster(), namespace, versions.selectors()));
        return scopes.metrics(
                member.map(FleetMember::spec).orElseGet(() -> ClusterSpec.simulated(versions.cluster())),
                versions.podNames(namespace, batch.app()),
                listed);
    }

    private void report(VersionCounts sum) {
        reporter.measured(
                RequestCounts.figure(sum.canaryBad(), sum.canary()),
                RequestCounts.figure(sum.stableBad(), sum.stable()));
    }

    private void end(GateVerdict verdict, VersionCounts sum) {
        report(sum);
        reporter.ended(verdict);
        Map<String, String> counted = new TreeMap<>();
        counted.put("canaryRequests", Long.toString(sum.canary()));
        counted.put("canaryBad", Long.toString(sum.canaryBad()));
        counted.put("stableRequests", Long.toString(sum.stable()));
        counted.put("stableBad", Long.toString(sum.stableBad()));
        verdict.end("metricGate", args.settings(), RequestCounts.describe(sum), counted, host, outcome);
    }

    @Override
    public void stop(String by) {
        if (watch != null) {
            watch.stop();
            reporter.ended(GateResult.State.STOPPED, "");
        }
        finish(Status.ABORTED, "stopped by " + by);
    }

    @Override
    public String status() {
        return watch == null
                ? "starting"
                : "measuring: " + RequestCounts.describe(watch.sums().get(0));
    }
}
