package io.jenkins.plugins.greyrelease.picture;

import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.release.ReleaseDiff;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The history of a release, as shown in the charts. The size is limited: if there are too many samples or events, some
 * of the older ones are dropped. The timeline contains no manifests and no secrets.
 *
 * @param start the start of the charts
 * @param samples the pod counts over time for each cluster, in order
 * @param marks the events to mark in the charts, in order
 * @param picture the last status of the release; null if no status has been recorded yet
 * @param outline the versions and batches; empty in timelines that were saved by earlier plugin versions
 * @param diff the changes of the release
 * @param gates the results of gates, oldest first
 */
public record ReleaseTimeline(
        Instant start,
        Map<String, List<PodSample>> samples,
        List<Mark> marks,
        ReleaseStatus picture,
        ReleaseOutline outline,
        ReleaseDiff diff,
        List<GateResult> gates) {
    private static final int MAX_SAMPLES = 240;
    private static final int MAX_MARKS = 300;
    private static final int MAX_GATES = 200;
    /**
     * The number of marks at the start of the timeline that are never dropped, because they show how the release
     * started.
     */
    private static final int FIRST_MARKS = 60;

    public ReleaseTimeline {
        samples = samples == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(samples));
        marks = marks == null ? List.of() : List.copyOf(marks);
        outline = outline == null ? ReleaseOutline.NONE : outline;
        diff = diff == null ? ReleaseDiff.NONE : diff;
        gates = gates == null ? List.of() : List.copyOf(gates);
    }

    /** A timeline with only the data of the charts. */
    public ReleaseTimeline(
            Instant start, Map<String, List<PodSample>> samples, List<Mark> marks, ReleaseStatus picture) {
        this(start, samples, marks, picture, ReleaseOutline.NONE, ReleaseDiff.NONE, List.of());
    }

    /** An empty timeline. */
    public static ReleaseTimeline empty(Instant start) {
        return new ReleaseTimeline(start, Map.of(), List.of(), null);
    }

    /** The last recorded status of the release. */
    public Optional<ReleaseStatus> last() {
        return Optional.ofNullable(picture);
    }

    /** The time from the start of the timeline to its last change. */
    public Duration length() {
        return Stream.concat(
                        samples.values().stream()
                                .flatMap(each ->
                                        each.stream().skip(each.size() - 1L).map(PodSample::at)),
                        marks.stream().skip(Math.max(0, marks.size() - 1)).map(Mark::at))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** The samples of one cluster, in order; empty if the cluster was never read. */
    public List<PodSample> samplesOf(String cluster) {
        return samples.getOrDefault(cluster, List.of());
    }

    /**
     * Returns the time since the start of the timeline. The result is never earlier than the last recorded change, even
     * if the clock was set back.
     */
    public Duration at(Instant now) {
        Duration since = Duration.between(start, now);
        return since.compareTo(length()) < 0 ? length() : since;
    }

    /** Adds a mark. */
    public ReleaseTimeline with(Mark mark) {
        List<Mark> updated = new ArrayList<>(marks);
        updated.add(mark);
        if (updated.size() > MAX_MARKS) {
            updated.subList(FIRST_MARKS, FIRST_MARKS + MAX_MARKS / 3).clear();
        }
        return new ReleaseTimeline(start, samples, updated, picture, outline, diff, gates);
    }

    /** Returns a copy with a newer outline. */
    public ReleaseTimeline with(ReleaseOutline now) {
        ReleaseOutline merged = now.after(outline);
        return merged.equals(outline) ? this : new ReleaseTimeline(start, samples, marks, picture, merged, diff, gates);
    }

    /** Returns a copy with a newer diff. An empty diff does not replace a known one. */
    public ReleaseTimeline with(ReleaseDiff now) {
        return now.equals(diff) || now.equals(ReleaseDiff.NONE)
                ? this
                : new ReleaseTimeline(start, samples, marks, picture, outline, now, gates);
    }

    /** Adds the result of a gate. The result replaces the gate's intermediate measurements. */
    public ReleaseTimeline with(GateResult result) {
        List<GateResult> updated = new ArrayList<>(gates);
        int index = IntStream.range(0, gates.size())
                .filter(i -> gates.get(i).state() == GateResult.State.MEASURING
                        && gates.get(i).gate().equals(result.gate()))
                .findFirst()
                .orElse(-1);
        if (index < 0) {
            updated.add(result);
        } else {
            updated.set(index, result);
        }
        List<GateResult> newest = updated.subList(Math.max(0, updated.size() - MAX_GATES), updated.size());
        return new ReleaseTimeline(start, samples, marks, picture, outline, diff, newest);
    }

    /**
     * Returns the status to show. After a restart, the current status has no cluster details until the preflight checks
     * have passed again. Until then, the details are taken from the last recorded status.
     */
    public ReleaseStatus complete(ReleaseStatus now) {
        return now.release().isEmpty()
                        && !last().map(ReleaseStatus::release).orElse("").isEmpty()
                ? new ReleaseStatus(
                        picture.release(),
                        now.app(),
                        now.namespace(),
                        picture.image(),
                        now.course(),
                        now.state(),
                        picture.clusters(),
                        now.message())
                : now;
    }

    /** Returns a copy with a newer status. No samples are added. */
    public ReleaseTimeline with(ReleaseStatus now) {
        ReleaseStatus complete = complete(now);
        return complete.equals(picture)
                ? this
                : new ReleaseTimeline(start, samples, marks, complete, outline, diff, gates);
    }

    /** Returns a copy with a newer status. A sample is added for each cluster whose numbers have changed. */
    public ReleaseTimeline with(ReleaseStatus now, Duration at) {

        Map<String, List<PodSample>> updated = new LinkedHashMap<>(samples);
        for (ReleaseStatus.ClusterStatus cluster : now.clusters()) {
            PodSample sample = new PodSample(
                    at,
                    cluster.cluster(),
                    now.app(),
                    cluster.oldPods(),
                    cluster.newPods(),
                    cluster.oldReady(),
                    cluster.newReady(),
                    cluster.desired(),
                    cluster.routed() == null ? outline.routed(cluster.cluster()).orElse(null) : cluster.routed());
            List<PodSample> before = samplesOf(cluster.cluster());
            if (before.isEmpty() || !sample.sameNumbersAs(before.get(before.size() - 1))) {
                updated.put(cluster.cluster(), added(before, sample));
            }
        }
        return now.equals(picture) && updated.equals(samples)
                ? this
                : new ReleaseTimeline(start, updated, marks, now, outline, diff, gates);
    }

    /** Appends a sample. If the last sample has the same time, the new sample replaces it. */
    private static List<PodSample> added(List<PodSample> before, PodSample sample) {
        List<PodSample> all = new ArrayList<>(before);
        if (!all.isEmpty() && all.get(all.size() - 1).at().equals(sample.at())) {
            all.remove(all.size() - 1);
        } else if (all.size() >= MAX_SAMPLES) {
            thin(all);
        }
        all.add(sample);
        return List.copyOf(all);
    }

    /**
     * Removes every second sample from the older part of the list. In the chart, each remaining sample is drawn wider
     * to fill the gap.
     */
    private static void thin(List<PodSample> all) {
        for (int i = 1; i <= MAX_SAMPLES / 3; i++) {
            all.remove(i);
        }
    }
}
