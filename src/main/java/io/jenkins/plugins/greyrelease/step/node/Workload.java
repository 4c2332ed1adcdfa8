package io.jenkins.plugins.greyrelease.step.node;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.disruption.NodeLabels;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A pod or a pod template whose placement may depend on node labels.
 *
 * @param name a display name, such as {@code deployment shop/cart}
 * @param node the pod's node; empty for a template and for a pod that is not scheduled yet
 * @param topologyKeys the label keys that a node must have, with any value, before a new pod can be scheduled on it
 * @param hasClaim whether the pod mounts a persistent volume
 */
record Workload(String name, Type type, String node, NodeFit fit, Set<String> topologyKeys, boolean hasClaim) {
    enum Type {
        RUNNING_POD,
        /** A DaemonSet, which runs a pod on every node that matches its selector. */
        DAEMON_SET,
        /** A workload that needs at least one matching node, either now or when it is next scaled up. */
        NEEDS_NODE
    }

    /**
     * Converts a Kubernetes object to a workload. Returns empty if the object has finished running or is being deleted.
     */
    static Optional<Workload> of(HasMetadata object) {
        if (object.getMetadata().getDeletionTimestamp() != null) {
            return Optional.empty();
        }
        if (object instanceof Deployment deployment) {
            return Optional.of(of(
                    object,
                    "deployment",
                    Type.NEEDS_NODE,
                    deployment.getSpec().getTemplate().getSpec()));
        }
        if (object instanceof StatefulSet set) {
            return Optional.of(of(
                    object,
                    "statefulset",
                    Type.NEEDS_NODE,
                    set.getSpec().getTemplate().getSpec()));
        }
        if (object instanceof DaemonSet set) {
            return Optional.of(of(
                    object,
                    "daemonset",
                    Type.DAEMON_SET,
                    set.getSpec().getTemplate().getSpec()));
        }
        Pod pod = (Pod) object;
        String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
        if ("Succeeded".equals(phase) || "Failed".equals(phase)) {
            return Optional.empty();
        }
        return Optional.of(
                of(object, "pod", node(pod.getSpec()).isEmpty() ? Type.NEEDS_NODE : Type.RUNNING_POD, pod.getSpec()));
    }

    private static Workload of(HasMetadata object, String kind, Type type, PodSpec pod) {
        Set<String> keys = new TreeSet<>();
        pod.getTopologySpreadConstraints().stream()
                .filter(constraint -> "DoNotSchedule".equals(constraint.getWhenUnsatisfiable()))
                .forEach(constraint -> keys.add(constraint.getTopologyKey()));
        Optional.ofNullable(pod.getAffinity())
                .map(Affinity::getPodAffinity)
                .map(PodAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .ifPresent(terms -> terms.forEach(term -> keys.add(term.getTopologyKey())));
        return new Workload(
                kind + " " + object.getMetadata().getNamespace() + "/"
                        + object.getMetadata().getName(),
                type,
                node(pod),
                NodeFit.of(pod),
                keys,
                pod.getVolumes().stream()
                        .anyMatch(
                                volume -> volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null));
    }

    private static String node(PodSpec pod) {
        return Objects.toString(pod.getNodeName(), "");
    }

    /** Whether the node's labels allow a new pod of this workload to be scheduled on the node. */
    boolean matches(Node candidate) {
        return fit.selects(candidate) && NodeChange.labels(candidate).keySet().containsAll(topologyKeys);
    }

    /**
     * Whether a new pod of this workload can be scheduled on the node, considering the node's labels, taints and cordon
     * state.
     */
    boolean canStartOn(Node candidate) {
        return matches(candidate) && fit.allows(candidate) && !NodeLabels.cordoned(candidate);
    }
}
