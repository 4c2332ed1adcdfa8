package io.jenkins.plugins.greyrelease.rehearsal.trace;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.picture.PodSample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * All that happened in one run, rehearsed or on real clusters, in the order it happened.
 *
 * @param title what ran, such as the Jenkinsfile's path
 * @param simulation what only a rehearsal has; null for a run on real clusters
 * @param start the clock at the beginning; virtual in a rehearsal, as all times are
 * @param length how much time passed
 * @param result the pipeline's result, as Jenkins names it
 * @param failure why the pipeline did not succeed, with its place; empty if it did
 * @param refused whether it failed because a step refused what it was asked for, with nothing changed anywhere
 * @param open whether it did not succeed because a step was left open, as when a cluster cannot be reached
 * @param clusters names, in the fleet's order
 */
public record Trace(
        String title,
        @JsonUnwrapped Simulation simulation,
        Instant start,
        Duration length,
        String result,
        String failure,
        boolean refused,
        boolean open,
        List<String> clusters,
        List<PodSample> samples,
        List<Mark> marks,
        List<StepSpan> steps,
        List<CheckRun> checks,
        List<Approval> approvals,
        List<ClusterOutcome> outcomes) {

    public Trace {
        clusters = List.copyOf(clusters);
        samples = List.copyOf(samples);
        marks = List.copyOf(marks);
        steps = List.copyOf(steps);
        checks = List.copyOf(checks);
        approvals = List.copyOf(approvals);
        outcomes = List.copyOf(outcomes);
    }

    /** Whether it ran on simulated clusters. */
    public boolean rehearsed() {
        return simulation != null;
    }

    /** Answers that were not simulated; a real run has none. */
    public List<AssumedAnswer> assumptions() {
        return rehearsed() ? simulation.assumptions() : List.of();
    }

    /** Budgets over the apps; they are not watched in real clusters. */
    List<BudgetSpan> budgets() {
        return rehearsed() ? simulation.budgets() : List.of();
    }

    /** Invariants that did not hold; must be empty. */
    public List<RecordedViolation> violations() {
        return rehearsed() ? simulation.violations() : List.of();
    }

    /** What it is worth. */
    public TraceVerdict verdict() {
        return TraceVerdict.of(this);
    }

    /** The verdict in a sentence or two, for people. */
    public String sentence() {
        return verdict().sentence(this);
    }

    /** Samples of one app in one cluster. */
    public List<PodSample> samplesOf(String cluster, String app) {
        return samples.stream()
                .filter(sample ->
                        sample.cluster().equals(cluster) && sample.app().equals(app))
                .toList();
    }

    /** Apps that were watched in a cluster, in order of their first sample. */
    public List<String> appsIn(String cluster) {
        return samples.stream()
                .filter(sample -> sample.cluster().equals(cluster))
                .map(PodSample::app)
                .distinct()
                .toList();
    }

    /** Marks of one cluster and those of the whole fleet. */
    public Stream<Mark> marksOf(String cluster) {
        return marks.stream().filter(mark -> mark.concerns(cluster));
    }
}
