package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a pipeline has begun in the clusters. Thread-safe. */
final class StartedReleases {
    private final Map<String, Driven> driven = new TreeMap<>();
    private final List<ReleaseSpec> open = new ArrayList<>();
    /** How the last release of an app ended in a cluster that was asked for; refused ones changed nothing. */
    private final Map<String, Map<String, Status>> ended = new TreeMap<>();

    private boolean changed;

    /** A release that this process drives. */
    record Driven(ReleaseSpec spec, Release release) {
        String app() {
            return StartedReleases.app(spec);
        }
    }

    static String app(ReleaseSpec spec) {
        return spec.namespace() + "/" + spec.app();
    }

    private static String key(ReleaseSpec spec) {
        return app(spec) + " in " + spec.clusters();
    }

    synchronized void change() {
        changed = true;
    }

    synchronized void drives(ReleaseSpec spec, Release release) {
        driven.put(key(spec), new Driven(spec, release));
        open.removeIf(left -> app(left).equals(app(spec)) && !Collections.disjoint(left.clusters(), spec.clusters()));
    }

    /** @param spec of a release; none: the step was about something else */
    synchronized void ended(Optional<ReleaseSpec> spec, Status status) {
        spec.ifPresent(release -> {
            driven.remove(key(release));
            if (status != Status.REFUSED) {
                release.clusters().forEach(cluster -> ended.computeIfAbsent(app(release), none -> new TreeMap<>())
                        .put(cluster, status));
            }
            if (status == Status.OPEN) {
                leftOpen(release);
            }
        });
        changed |= spec.isEmpty() && status != Status.REFUSED;
    }

    /** A release that is paused or unreachable, and that no process drives any more. */
    synchronized void leftOpen(ReleaseSpec spec) {
        if (open.stream().noneMatch(left -> key(left).equals(key(spec)))) {
            open.add(spec);
        }
    }

    /** Apps that are not everywhere on the version that they were to get. */
    synchronized List<String> back() {
        return ended.entrySet().stream()
                .filter(each -> each.getValue().values().stream().anyMatch(status -> status != Status.SUCCESS))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether any cluster may be other than it was. */
    synchronized boolean changed() {
        return changed;
    }

    /** Releases that are under way in this process. */
    synchronized List<Driven> driven() {
        return List.copyOf(driven.values());
    }

    /** Releases that are paused or unreachable, and that no process drives. */
    synchronized List<ReleaseSpec> open() {
        return List.copyOf(open);
    }
}
