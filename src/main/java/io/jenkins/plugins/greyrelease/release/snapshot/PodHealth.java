package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects failing pods of the new version, and takes the reason from their status.
 *
 * @param stable the workload whose labels record the most recently completed batch
 * @param nodes excuses the restarts that a node maintenance has caused
 */
public record PodHealth(HasMetadata stable, List<Pod> pods, MaintainedNodes nodes) {
    /**
     * The number of restarts at which a crash loop counts as a failure. A starting pod can need a few restarts, for
     * example because a dependency is not available yet.
     */
    private static final int CRASH_LOOP_RESTARTS = 3;

    private static final Comparator<Pod> BY_AGE = Comparator.comparing(PodState::created)
            .thenComparing(pod -> pod.getMetadata().getName());

    /** For pods that a drain evicts before it touches their node. */
    public PodHealth(HasMetadata stable, List<Pod> pods) {
        this(stable, pods, MaintainedNodes.NONE);
    }

    /** Describes an invalid image name or a crash loop. Both make a batch fail before its progress deadline. */
    public Optional<String> fatal() {
        return pods.stream()
                .filter(pod -> PodDiagnosis.waits(pod, "InvalidImageName") || crashLoop(pod) && !nodes.excuses(pod))
                .findFirst()
                .map(pod -> named(pod) + ": " + PodDiagnosis.of(pod).orElse("keeps crashing"));
    }

    /**
     * Describes a failure of the pods that were serving at the end of the most recently completed batch. Newer pods are
     * ignored, because they are still allowed to restart during startup.
     */
    public Optional<String> sinceReached() {
        if (restarts() > Workloads.number(stable, ReleaseLabels.RESTARTS, 0)) {
            return settled()
                    .max(Comparator.comparingInt(nodes::failures))
                    .map(worst -> named(worst) + " restarted after it had become ready" + because(worst));
        }
        return settled()
                .filter(pod -> PodState.turnedUnready(pod) && !nodes.excuses(pod))
                .findFirst()
                .map(pod -> named(pod) + " was ready but is no longer ready" + because(pod));
    }

    /** Returns the restart count of the pods that were serving at the end of the most recently completed batch. */
    public int restarts() {
        return settled().mapToInt(nodes::failures).sum();
    }

    /** Describes the problem of the first pod that is not ready and reports one. */
    public static Optional<String> whyUnready(List<Pod> pods) {
        return pods.stream()
                .filter(pod -> !PodState.ready(pod))
                .flatMap(pod -> PodDiagnosis.of(pod).map(problem -> named(pod) + ": " + problem).stream())
                .findFirst();
    }

    private Stream<Pod> settled() {
        return pods.stream().sorted(BY_AGE).limit(Workloads.number(stable, ReleaseLabels.SETTLED, 0));
    }

    private static String because(Pod pod) {
        return PodDiagnosis.of(pod).map(problem -> " (" + problem + ")").orElse("");
    }

    private static boolean crashLoop(Pod pod) {
        return PodDiagnosis.waits(pod, "CrashLoopBackOff") && PodState.restarts(pod) >= CRASH_LOOP_RESTARTS;
    }

    private static String named(Pod pod) {
        return "pod " + pod.getMetadata().getName();
    }
}
