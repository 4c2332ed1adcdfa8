package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Where one pod of a workload belongs: an ordinal of a StatefulSet, or a node of a DaemonSet.
 *
 * @param name the name of the StatefulSet's pod, or of the node
 * @param pod empty if the pod is missing, terminating or terminated
 * @param isUpdated whether the pod has the workload's current pod template
 * @param labels the labels of the node; empty for a StatefulSet
 * @param skipReason why the release neither replaces this pod nor waits for it
 * @param isInMaintenance whether a maintenance can take the node down at any moment. Its pod never counts as ready
 */
record Place(
        String name,
        Optional<Pod> pod,
        boolean isUpdated,
        Map<String, String> labels,
        Optional<String> skipReason,
        boolean isInMaintenance) {

    boolean isOutdated() {
        return pod.isPresent() && !isUpdated;
    }

    boolean isEmpty() {
        return pod.isEmpty();
    }

    boolean isReady() {
        return !isInMaintenance && pod.filter(PodState::ready).isPresent();
    }

    boolean isSkipped() {
        return skipReason.isPresent();
    }

    /** Returns the write that deletes the pod. An eviction would fail for a DaemonSet that has a disruption budget. */
    RolloutAction.Write deletion(String purpose) {
        ObjectMeta meta = pod.orElseThrow().getMetadata();
        return new RolloutAction.Delete<>(
                Kind.POD,
                meta.getNamespace(),
                meta.getName(),
                DeleteOptions.of(DeleteOptions.Propagation.BACKGROUND, meta.getUid()),
                "deleting pod " + meta.getName() + purpose,
                true);
    }

    /** Lists the names of some places for a message. */
    static String names(List<Place> places) {
        int shown = 10;
        return places.stream().limit(shown).map(Place::name).collect(Collectors.joining(", "))
                + (places.size() > shown ? " and " + (places.size() - shown) + " more" : "");
    }

    /** Describes the skipped places, or returns an empty string if there are none. */
    static String skipped(List<Place> places) {
        return places.stream()
                .filter(Place::isSkipped)
                .collect(Collectors.groupingBy(
                        each -> each.skipReason().orElseThrow(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(same -> CountText.of(same.getValue().size(), "node") + " skipped, " + same.getKey() + " ("
                        + names(same.getValue()) + ")")
                .collect(Collectors.joining("; "));
    }
}
