package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpVolume;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Map;
import java.util.Optional;

/** Pod properties that matter to a drain. */
final class DrainedPods {
    private static final String MIRROR = "kubernetes.io/config.mirror";

    private DrainedPods() {}

    static String name(Pod pod) {
        return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
    }

    static String node(Pod pod) {
        String node = pod.getSpec() == null ? null : pod.getSpec().getNodeName();
        return node == null ? "" : node;
    }

    static Optional<OwnerReference> controller(Pod pod) {
        return Workloads.controller(pod.getMetadata());
    }

    /** Whether this is the mirror of a static pod, which cannot be evicted. */
    static boolean mirror(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        return annotations != null && annotations.containsKey(MIRROR);
    }

    static boolean ofDaemonSet(Pod pod) {
        return controller(pod)
                .filter(each -> "DaemonSet".equals(each.getKind()))
                .isPresent();
    }

    /** Whether a drain must evict the pod. A drain skips pods that have ended, static pods and DaemonSet pods. */
    static boolean moves(Pod pod) {
        return !mirror(pod) && !ofDaemonSet(pod) && !PodState.ended(pod);
    }

    static boolean isTerminating(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    static boolean ready(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(each -> "Ready".equals(each.getType()) && "True".equals(each.getStatus()));
    }

    /** Whether the pod has an emptyDir volume, whose data is lost on eviction. Dumps do not count as data. */
    static boolean hasEmptyDir(Pod pod) {
        return pod.getSpec().getVolumes() != null
                && pod.getSpec().getVolumes().stream()
                        .anyMatch(each ->
                                each.getEmptyDir() != null && !each.getName().equals(DumpVolume.NAME));
    }
}
