package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.http.HttpFailure;
import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.sonar.Analysis;
import io.jenkins.plugins.greyrelease.sonar.GateReport;
import io.jenkins.plugins.greyrelease.sonar.GateWait;
import io.jenkins.plugins.greyrelease.sonar.QualityGate;
import io.jenkins.plugins.greyrelease.sonar.ReportTask;
import io.jenkins.plugins.greyrelease.sonar.Sonar;
import io.jenkins.plugins.greyrelease.sonar.SonarException;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.StepDeadline;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs {@code sonarGate}: finds the analysis, waits for its quality gate, and reports the result.
 *
 * <p>Runs on the host's threads.
 */
final class SonarGateRun extends AbstractTask {
    /**
     * The minimum time for which the step polls after a restart, even if its deadline has passed. The result may have
     * arrived during the restart.
     */
    private static final Duration MIN_WAIT_AFTER_RESTART = Duration.ofMinutes(1);

    private final SonarGateArgs args;
    private volatile GateWait wait;
    private volatile CompletableFuture<GateReport> report;

    SonarGateRun(StepEnvironment host, SonarGateArgs args) {
        super(host);
        this.args = args;
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        Optional<Sonar> sonar = host.services().sonarqube();
        if (sonar.isEmpty()) {
            return finish(
                    Status.REFUSED,
                    "SonarQube is not configured. Set its URL and token (" + ExternalServices.CONFIG_LOCATION + ")");
        }
        analysis(sonar.get())
                .thenCompose(analysis -> awaitGate(sonar.get(), analysis))
                .whenComplete((gate, failure) -> host.scheduler().execute(() -> {
                    if (failure == null) {
                        judge(gate);
                    } else {
                        fail(Causes.of(failure));
                    }
                }));
        return outcome;
    }

    private CompletableFuture<Analysis> analysis(Sonar sonar) {
        if (args.report().isPresent()) {
            return read(args.report().get());
        }
        if (args.task().isEmpty() && args.project().isEmpty()) {
            return new ScannerReports(host, sonar).newest().thenCompose(this::read);
        }
        return CompletableFuture.completedFuture(
                new Analysis(args.project().orElse(""), args.branch(), args.pullRequest(), args.task()));
    }

    private CompletableFuture<Analysis> read(String path) {
        return host.readFile(path).thenApply(text -> {
            ReportTask found = ReportTask.of(path, text);
            String project = args.project().or(found::project).orElse("");
            host.log("sonarGate: " + path + " refers to task " + found.task()
                    + (project.isEmpty() ? "" : " of project " + project)
                    + found.server().map(server -> ", submitted to " + server).orElse(""));
            return new Analysis(project, Optional.empty(), Optional.empty(), Optional.of(found.task()));
        });
    }

    private CompletableFuture<GateReport> awaitGate(Sonar sonar, Analysis analysis) {
        Duration left = StepDeadline.left(host, args.timeout(), MIN_WAIT_AFTER_RESTART);
        GateWait gateWait = sonar.wait(analysis, args.timeout(), left, line -> host.log("sonarGate: " + line));
        CompletableFuture<GateReport> gate = gateWait.start();
        wait = gateWait;
        report = gate;
        if (outcome.isDone()) {
            gate.cancel(false);
        }
        return gate;
    }

    private void judge(GateReport found) {
        QualityGate gate = found.gate();
        String description = found.analysis().describe() + ": " + gate.status()
                + gate.failed().stream().map(each -> "\n  " + each.describe()).collect(Collectors.joining())
                + (gate.status() == QualityGate.Status.NONE
                        ? " (the project has no quality gate, or was never analysed)"
                        : "");
        host.log("sonarGate: quality gate of " + description + " " + found.dashboard());
        String message = "quality gate not passed for " + description + "\n" + found.dashboard();
        new GateReporter(host, "sonarGate", Message.plain(found.analysis().describe()))
                .ended(
                        passed(gate) ? GateResult.State.PASSED : GateResult.State.FAILED,
                        gate.failed().stream()
                                .map(QualityGate.Condition::describe)
                                .collect(Collectors.joining("; ")));
        outcome.complete(new StepOutcome(status(gate), passed(gate) ? "" : message, result(found)));
    }

    private static boolean passed(QualityGate gate) {
        return gate.status() == QualityGate.Status.OK;
    }

    /**
     * Maps the quality gate's status to the step's status. The status WARN marks the build as unstable instead of
     * failing it.
     */
    private Status status(QualityGate gate) {
        if (passed(gate)) {
            return Status.SUCCESS;
        }
        boolean warns = gate.status() == QualityGate.Status.WARN && args.onFailure() == GateEnd.FAIL;
        return warns ? Status.UNSTABLE : args.onFailure().status();
    }

    private static Map<String, Object> result(GateReport found) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("status", found.gate().status().name());
        result.put("project", found.analysis().project());
        found.analysis().branch().ifPresent(name -> result.put("branch", name));
        found.analysis().pullRequest().ifPresent(key -> result.put("pullRequest", key));
        found.analysis().task().ifPresent(id -> result.put("task", id));
        found.analysisId().ifPresent(id -> result.put("analysis", id));
        result.put("url", found.dashboard());
        result.put(
                "failed",
                found.gate().failed().stream().map(SonarGateRun::condition).toList());
        return result;
    }

    private static Map<String, Object> condition(QualityGate.Condition condition) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("metric", condition.metric());
        map.put("status", condition.status().name());
        map.put("comparator", condition.comparator());
        map.put("actual", condition.actual());
        map.put("threshold", condition.threshold());
        return map;
    }

    /**
     * Ends the step after a failure. If the exception has a message, the step fails with that message. An exception
     * without a message is treated as a bug.
     */
    private void fail(Throwable cause) {
        if (cause instanceof SonarException || cause instanceof HttpFailure || cause.getMessage() != null) {
            finish(Status.FAILURE, cause.getMessage());
        } else {
            outcome.completeExceptionally(cause);
        }
    }

    @Override
    public void stop(String by) {
        finish(Status.ABORTED, "stopped by " + by);
        CompletableFuture<GateReport> waiting = report;
        if (waiting != null) {
            waiting.cancel(false);
        }
    }

    @Override
    public String status() {
        GateWait waiting = wait;
        return waiting == null ? "reading the scanner report" : waiting.status();
    }
}
