package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.disruption.NodeHealth;
import io.jenkins.plugins.greyrelease.disruption.NodeLabels;
import io.jenkins.plugins.greyrelease.disruption.round.NodeFit;
import io.jenkins.plugins.greyrelease.disruption.round.ResourceAmount;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the free capacity of a cluster's nodes while apps are placed one after the other. It approximates the
 * scheduler: each pod goes to the emptiest eligible node.
 */
final class NodeSeats {
    private final List<Node> nodes;
    private final List<Pod> pods;
    private final ResourceAmount[] free;
    private final Map<NodeFit, boolean[]> allowed = new HashMap<>();

    NodeSeats(SiteSnapshot.Capacity capacity) {
        nodes = capacity.nodes().stream()
                .filter(each -> !NodeLabels.cordoned(each) && NodeHealth.ready(each))
                .toList();
        pods = capacity.pods().stream().filter(NodeSeats::runs).toList();
        Map<String, ResourceAmount> taken = new TreeMap<>();
        pods.forEach(
                pod -> taken.merge(pod.getSpec().getNodeName(), NodeFit.wants(pod.getSpec()), ResourceAmount::plus));
        free = nodes.stream()
                .map(node -> NodeFit.room(node)
                        .minus(taken.getOrDefault(node.getMetadata().getName(), ResourceAmount.NONE)))
                .toArray(ResourceAmount[]::new);
    }

    private static boolean runs(Pod pod) {
        return pod.getSpec().getNodeName() != null && !PodState.ended(pod);
    }

    /** The free CPU of all nodes, used to compare clusters. */
    long freeCpu() {
        return Arrays.stream(free).mapToLong(ResourceAmount::milliCpu).sum();
    }

    /**
     * Places either all pods or none.
     *
     * @param namespace the pods' namespace, used to find existing pods of the same app
     * @return the number of pods that fit
     */
    int seat(String namespace, PodTemplateSpec template, int count) {
        PodSpec pod = template.getSpec();
        ResourceAmount wants = NodeFit.wants(pod);
        boolean[] may = allowed.computeIfAbsent(NodeFit.of(pod), this::allowing).clone();
        boolean apart = NodeFit.apart(pod);
        if (apart) {
            closeWhereItRuns(may, namespace, template);
        }
        List<Integer> seated = new ArrayList<>();
        while (seated.size() < count) {
            int node = emptiest(may, wants);
            if (node < 0) {
                seated.forEach(each -> free[each] = free[each].plus(wants));
                return seated.size();
            }
            free[node] = free[node].minus(wants);
            may[node] = !apart;
            seated.add(node);
        }
        return count;
    }

    private boolean[] allowing(NodeFit fit) {
        boolean[] may = new boolean[nodes.size()];
        for (int node = 0; node < may.length; node++) {
            may[node] = fit.allows(nodes.get(node));
        }
        return may;
    }

    private void closeWhereItRuns(boolean[] may, String namespace, PodTemplateSpec template) {
        for (Pod pod : pods) {
            if (namespace.equals(pod.getMetadata().getNamespace())
                    && Selector.matches(
                            Selector.of(template.getMetadata().getLabels()),
                            pod.getMetadata().getLabels())) {
                for (int node = 0; node < may.length; node++) {
                    may[node] &= !nodes.get(node)
                            .getMetadata()
                            .getName()
                            .equals(pod.getSpec().getNodeName());
                }
            }
        }
    }

    /** Returns the index of the eligible node with the most free CPU, or -1 if the pod fits on no node. */
    private int emptiest(boolean[] may, ResourceAmount wants) {
        int best = -1;
        for (int node = 0; node < may.length; node++) {
            if (may[node] && free[node].holds(wants) && (best < 0 || free[node].milliCpu() > free[best].milliCpu())) {
                best = node;
            }
        }
        return best;
    }
}
