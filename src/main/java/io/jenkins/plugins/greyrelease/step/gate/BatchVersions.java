package io.jenkins.plugins.greyrelease.step.gate;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.metric.ListedPodNames;
import io.jenkins.plugins.greyrelease.metric.VersionPodNames;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Both versions of the app in one cluster of a batch.
 *
 * @param stable the labels of the old version's pods
 * @param canary the labels of the new version's pods
 */
record BatchVersions(String cluster, Map<String, String> stable, Map<String, String> canary) {
    private static final String HASH = "pod-template-hash";
    private static final String REVISION = "controller-revision-hash";

    private static final String NO_BATCH_MESSAGE = "this gate compares the two versions of a release in progress."
            + " Call it inside the block of canaryBatch, blueGreen or releaseGroup";

    /**
     * Returns the batch that a gate examines.
     *
     * @throws RefusedException if the gate is not inside the block of a release step, or if the run is no longer
     *     allowed to use the batch's clusters
     */
    static EnclosingBatch batch(StepEnvironment host, TaskRunner.Rules rules) {
        EnclosingBatch batch = host.batch()
                .filter(each -> each.stableSelectors().size() == each.clusters().size()
                        && each.selectors().size() == each.clusters().size())
                .orElseThrow(() -> new RefusedException(NO_BATCH_MESSAGE));
        List<String> problems = rules.problems(batch.namespace(), batch.clusters(), List.of());
        if (!problems.isEmpty()) {
            throw new RefusedException(String.join("\n", problems));
        }
        of(batch).stream()
                .filter(each -> each.isInPlace() && each.comparable())
                .filter(each -> each.canaryHash().isEmpty() || each.canaryHash().equals(each.stableHash()))
                .findFirst()
                .ifPresent(each -> {
                    throw new RefusedException("cannot distinguish the new pods of " + batch.app()
                            + " from the old pods in cluster " + each.cluster() + ", because the new version has no "
                            + REVISION + " of its own. Check the ControllerRevisions of " + batch.app());
                });
        return batch;
    }

    /** Returns one instance for each cluster of the batch. */
    static List<BatchVersions> of(EnclosingBatch batch) {
        return IntStream.range(0, batch.clusters().size())
                .mapToObj(i -> new BatchVersions(
                        batch.clusters().get(i),
                        labels(batch.stableSelectors().get(i)),
                        labels(batch.selectors().get(i))))
                .toList();
    }

    private static Map<String, String> labels(String selector) {
        return Arrays.stream(selector.split(","))
                .map(label -> label.split("=", 2))
                .collect(Collectors.toMap(label -> label[0], label -> label.length < 2 ? "" : label[1]));
    }

    /** Whether the app is a StatefulSet or DaemonSet, whose pod names do not show their version. */
    boolean isInPlace() {
        return canary.containsKey(REVISION) && !canary.containsKey(HASH);
    }

    /** Returns the pattern of the app's pod names. */
    VersionPodNames podNames(String namespace, String app) {
        // Only a StatefulSet labels its pods with the whole name of the revision.
        ListedPodNames listed = new ListedPodNames(canaryHash().startsWith(app + "-"), Set.of(), Set.of());
        return new VersionPodNames(
                namespace, app, stableHash(), canaryHash(), Optional.of(listed).filter(each -> isInPlace()));
    }

    /** Whether the old version still has pods that the new version can be compared with. */
    boolean comparable() {
        return !stableHash().isEmpty();
    }

    /** A selector for each version that has pods. */
    List<LabelSelector> selectors() {
        return comparable() ? List.of(Selector.of(canary), Selector.of(stable)) : List.of(Selector.of(canary));
    }

    String stableHash() {
        return stable.getOrDefault(isInPlace() ? REVISION : HASH, "");
    }

    String canaryHash() {
        return canary.getOrDefault(isInPlace() ? REVISION : HASH, "");
    }
}
