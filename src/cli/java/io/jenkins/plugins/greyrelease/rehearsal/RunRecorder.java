package io.jenkins.plugins.greyrelease.rehearsal;

import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.picture.PodSample;
import io.jenkins.plugins.greyrelease.pipeline.spi.Assumption;
import io.jenkins.plugins.greyrelease.pipeline.spi.PipelineListener;
import io.jenkins.plugins.greyrelease.pipeline.spi.Position;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepStatus;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.Violations;
import io.jenkins.plugins.greyrelease.rehearsal.trace.AssumedAnswer;
import io.jenkins.plugins.greyrelease.rehearsal.trace.CheckRun;
import io.jenkins.plugins.greyrelease.rehearsal.trace.RecordedViolation;
import io.jenkins.plugins.greyrelease.rehearsal.trace.SimulationRecorder;
import io.jenkins.plugins.greyrelease.rehearsal.trace.StepSpan;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records the activity of a pipeline and its releases, starting when the recorder is created.
 *
 * <p>Use it only on the simulation thread.
 */
final class RunRecorder implements PipelineListener {
    private final Scheduler time;
    private final Duration origin;
    private final Instant start;
    private final SimulationRecorder trace;
    private final RehearsalProgress progress;
    private final List<AppWatch> watches = new ArrayList<>();
    private final List<BudgetWatch> budgets = new ArrayList<>();
    private final Map<Assumption, AssumedAnswer> answers = new HashMap<>();
    private final Set<String> missed = new HashSet<>();
    private Duration lastChange = Duration.ZERO;

    RunRecorder(Scheduler time, SimulationRecorder trace, RehearsalProgress progress) {
        this.time = time;
        this.origin = time.elapsed();
        this.start = time.now();
        this.trace = trace;
        this.progress = progress;
    }

    SimulationRecorder trace() {
        return trace;
    }

    /** Virtual time since the start. */
    Duration at() {
        return time.elapsed().minus(origin);
    }

    /** The time of the last recorded change. */
    Duration lastChange() {
        return lastChange;
    }

    /** Watches an app's pods and the disruption budgets that cover them. */
    void watch(AppWatch watch, ApiServer server) {
        watches.add(watch);
        if (watch.first() instanceof DaemonSet) {
            trace.daemonSet(watch.title());
        } else {
            budgets.add(new BudgetWatch(server, watch.first(), watch.title(), this::at));
        }
    }

    /**
     * Records the periods in which PodDisruptionBudgets would have blocked a node drain. Call this method once, at the
     * end of the rehearsal.
     */
    void budgets() {
        budgets.forEach(watch -> watch.budgets().forEach(trace::budget));
    }

    Optional<AppWatch> watchOf(String cluster, String namespace, String app) {
        return watches.stream()
                .filter(watch -> watch.cluster().equals(cluster)
                        && watch.namespace().equals(namespace)
                        && watch.app().equals(app))
                .findFirst();
    }

    /** Samples the pod counts. This is cheap if nothing has changed. */
    void sample() {
        Duration now = at();
        for (AppWatch watch : watches) {
            Optional<PodSample> sample = watch.sample(now);
            if (sample.isPresent() && trace.sample(sample.get())) {
                lastChange = now;
                progress.pods(sample.get());
            }
        }
    }

    void mark(String cluster, Mark.Kind kind, String text) {
        mark(new Mark(at(), cluster, kind, text));
    }

    /** Records the start or end of a fault. The cluster is empty for a fleet-wide fault. */
    void fault(String cluster, FaultSpec fault, boolean starts) {
        mark(cluster.isEmpty() ? null : cluster, Mark.Kind.FAULT, fault.describe() + (starts ? "" : " (fault ended)"));
    }

    /** Records the violated invariants. Call it once, at the end. */
    void violations(Violations violations) {
        violations
                .found()
                .forEach(each -> trace.violation(new RecordedViolation(
                        each.at().minus(origin), each.cluster(), each.invariant(), each.message())));
    }

    /** Called whenever the record of an approval changes. */
    void approval(Approval approval) {
        trace.approval(approval);
    }

    void check(CheckRun check) {
        trace.check(check);
    }

    /** Records a release event as a marker in the charts. Events of kinds that the charts do not show are ignored. */
    void event(ReleaseEvent event) {
        lastChange = at();
        Duration when = Duration.between(start, event.at());
        Mark.of(event, when).ifPresent(this::mark);
    }

    private void mark(Mark mark) {
        lastChange = at();
        trace.mark(mark);
        progress.mark(mark);
    }

    @Override
    public void stepStarted(String id, String parentId, String name, String label, Position position) {
        lastChange = at();
        trace.stepStarted(StepSpan.started(id, parentId, name, label, at(), position));
    }

    @Override
    public void stepEnded(String id, StepStatus status, String message) {
        lastChange = at();
        trace.stepEnded(id, at(), StepSpan.Status.of(status));
    }

    @Override
    public void log(String stepId, String line) {
        progress.log(at(), line);
    }

    @Override
    public void assumed(Assumption assumption) {
        String output = assumption.answer().output();
        AssumedAnswer answer = answer(
                assumption,
                assumption.step().equals(WrittenFile.ASSUMPTION)
                        ? "not run"
                        : "exit code " + assumption.answer().exitCode()
                                + (output.isEmpty()
                                        ? ", no output"
                                        : ", " + output.length() + " characters of output"));
        answers.put(assumption, answer);
        trace.assumption(answer);
    }

    @Override
    public void decided(Assumption assumption) {
        Optional.ofNullable(answers.get(assumption)).ifPresent(trace::decided);
    }

    @Override
    public void missed(Assumption variable) {
        if (missed.add(variable.text())) {
            log("", "assumed: " + variable.text() + " is not set");
            trace.assumption(answer(variable, "not set"));
        }
    }

    private AssumedAnswer answer(Assumption assumption, String description) {
        return new AssumedAnswer(
                at(),
                assumption.position().toString(),
                assumption.step(),
                assumption.text(),
                description,
                assumption.answer().source());
    }
}
