package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.PermissionReview;
import io.jenkins.plugins.greyrelease.kube.RbacPermission;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.metric.VersionCounts;
import io.jenkins.plugins.greyrelease.metric.VersionLogs;
import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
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
 * Runs {@code logGate}: compares the logs of both versions in the enclosing batch.
 *
 * <p>Runs on the host's threads.
 */
final class LogGateRun extends AbstractTask {
    private final LogGateArgs args;
    private final TaskRunner.Rules rules;
    private final GateReporter reporter;
    private List<VersionLogs> clusterLogs = List.of();
    private volatile GateWatch watch;

    LogGateRun(StepEnvironment host, LogGateArgs args, TaskRunner.Rules rules) {
        super(host);
        this.args = args;
        this.rules = rules;
        this.reporter = new GateReporter(host, "logGate", Message.of("gate.logs", "errors in the logs"));
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        Optional<GateApproval> storedQuestion = GateApproval.stored(host);
        if (storedQuestion.isPresent()) {
            storedQuestion.get().ask(host, outcome);
            return outcome;
        }
        EnclosingBatch batch = BatchVersions.batch(host, rules);
        List<String> problems = batch.clusters().stream()
                .filter(each -> host.fleet().member(each).isEmpty())
                .map(each -> "cluster " + each + " is not configured")
                .toList();
        if (!problems.isEmpty()) {
            throw new RefusedException(String.join("\n", problems));
        }
        BatchTraffic traffic = new BatchTraffic(
                host,
                BatchVersions.of(batch),
                batch.notePrefix() + "logGate " + args.container().orElse("") + " "
                        + args.pattern().expression());
        if (traffic.hasNoReference()) {
            end(GateVerdict.NOT_COMPARED, List.of(VersionCounts.NONE, VersionCounts.NONE));
            return outcome;
        }
        Futures.all(batch.clusters().stream()
                        .map(each -> checkPermissions(member(each), batch.namespace()))
                        .toList())
                .whenComplete((all, failure) -> host.scheduler().execute(() -> {
                    if (failure != null) {
                        outcome.completeExceptionally(failure);
                    } else if (!outcome.isDone()) {
                        startWatch(traffic, batch.namespace());
                    }
                }));
        return outcome;
    }

    private FleetMember member(String cluster) {
        return host.fleet().member(cluster).orElseThrow();
    }

    private CompletableFuture<Void> checkPermissions(FleetMember member, String namespace) {
        return PermissionReview.missing(member.cluster(), Role.LOG_GATE.permissions(), namespace)
                .thenAccept(missing -> {
                    if (!missing.isEmpty()) {
                        List<String> messages = missing.stream()
                                .map(RbacPermission.Missing::describe)
                                .toList();
                        throw new RefusedException("cluster " + member.name() + ": " + String.join("\n", messages)
                                + "\nGrant the role in examples/rbac/" + Role.LOG_GATE.file());
                    }
                });
    }

    private void startWatch(BatchTraffic traffic, String namespace) {
        host.log("logGate: " + args.settings().describe());
        clusterLogs = traffic.versions().stream()
                .map(each -> new VersionLogs(
                        member(each.cluster()).cluster(),
                        new VersionLogs.Target(
                                namespace,
                                Optional.of(Selector.of(each.stable())).filter(all -> each.comparable()),
                                Selector.of(each.canary()),
                                args.container(),
                                args.pattern()),
                        host.scheduler()))
                .toList();
        watch = new GateWatch(
                args.settings(),
                new LogCounts(clusterLogs, traffic, args.settings().unavailable()),
                traffic.isMixed(),
                host.scheduler(),
                line -> host.log("logGate: " + line));
        watch.start(() -> report(watch.sums())).thenAccept(verdict -> {
            clusterLogs.forEach(VersionLogs::close);
            traffic.store(watch.baselines()).thenRun(() -> end(verdict, watch.compared()));
        });
    }

    private void report(List<VersionCounts> sums) {
        VersionCounts lines = sums.get(0);
        VersionCounts restarts = sums.get(1);
        reporter.measured(
                LogCounts.figure(lines.canaryBad(), lines.canary(), restarts.canaryBad()),
                LogCounts.figure(lines.stableBad(), lines.stable(), restarts.stableBad()));
    }

    private void end(GateVerdict verdict, List<VersionCounts> sums) {
        report(sums);
        reporter.ended(verdict);
        Map<String, String> counted = new TreeMap<>();
        counted.put("canaryMatches", Long.toString(sums.get(0).canaryBad()));
        counted.put("canaryRestarts", Long.toString(sums.get(1).canaryBad()));
        counted.put("stableMatches", Long.toString(sums.get(0).stableBad()));
        counted.put("stableRestarts", Long.toString(sums.get(1).stableBad()));
        verdict.end("logGate", args.settings(), LogCounts.describe(sums), counted, host, outcome);
    }

    @Override
    public void stop(String by) {
        host.scheduler().execute(() -> {
            if (watch != null) {
                watch.stop();
                reporter.ended(GateResult.State.STOPPED, "");
            }
            clusterLogs.forEach(VersionLogs::close);
        });
        finish(Status.ABORTED, "stopped by " + by);
    }

    @Override
    public String status() {
        return watch == null ? "starting" : "measuring: " + LogCounts.describe(watch.sums());
    }
}
