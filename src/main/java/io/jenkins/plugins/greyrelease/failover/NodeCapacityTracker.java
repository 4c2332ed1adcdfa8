package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.disruption.NodeHealth;
import io.jenkins.plugins.greyrelease.disruption.NodeLabels;
import io.jenkins.plugins.greyrelease.disruption.round.ResourceAmount;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the free capacity of a cluster's nodes while a failover plan assigns apps to the cluster. To approximate the
 * Kubernetes scheduler, each pod goes to the eligible node with the most free CPU.
 */
final class NodeCapacityTracker {
    private final List<Node> nodes;
    private final List<Pod> pods;
    private final ResourceAmount[] free;
    private final Map<NodeFit, boolean[]> allowed = new HashMap<>();

    NodeCapacityTracker(SiteSnapshot.Capacity capacity) {
        nodes = capacity.nodes().stream()
                .filter(each -> !NodeLabels.cordoned(each) && NodeHealth.ready(each))
                .toList();
        pods = capacity.pods().stream().filter(NodeCapacityTracker::runs).toList();
        Map<String, ResourceAmount> taken = new TreeMap<>();
        pods.forEach(pod ->
                taken.merge(pod.getSpec().getNodeName(), ResourceAmount.requests(pod.getSpec()), ResourceAmount::plus));
        free = nodes.stream()
                .map(node -> ResourceAmount.allocatable(node)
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
     * Reserves node capacity for the pods. If any pod does not fit, nothing is reserved.
     *
     * @param namespace the pods' namespace, used to find existing pods of the same app
     * @return the number of pods that fit
     */
    int place(String namespace, PodTemplateSpec template, int count) {
        PodSpec pod = template.getSpec();
        ResourceAmount requests = ResourceAmount.requests(pod);
        boolean[] eligible =
                allowed.computeIfAbsent(NodeFit.of(pod), this::eligibleNodes).clone();
        boolean apart = NodeFit.hasHostAntiAffinity(pod);
        if (apart) {
            excludeNodesRunningApp(eligible, namespace, template);
        }
        List<Integer> chosenNodes = new ArrayList<>();
        while (chosenNodes.size() < count) {
            int node = emptiest(eligible, requests);
            if (node < 0) {
                chosenNodes.forEach(each -> free[each] = free[each].plus(requests));
                return chosenNodes.size();
            }
            free[node] = free[node].minus(requests);
            eligible[node] = !apart;
            chosenNodes.add(node);
        }
        return count;
    }

    private boolean[] eligibleNodes(NodeFit fit) {
        boolean[] eligible = new boolean[nodes.size()];
        for (int node = 0; node < eligible.length; node++) {
            eligible[node] = fit.allows(nodes.get(node));
        }
        return eligible;
    }

    private void excludeNodesRunningApp(boolean[] eligible, String namespace, PodTemplateSpec template) {
        for (Pod pod : pods) {
            if (namespace.equals(pod.getMetadata().getNamespace())
                    && Selector.matches(
                            Selector.of(template.getMetadata().getLabels()),
                            pod.getMetadata().getLabels())) {
                for (int node = 0; node < eligible.length; node++) {
                    eligible[node] &= !nodes.get(node)
                            .getMetadata()
                            .getName()
                            .equals(pod.getSpec().getNodeName());
                }
            }
        }
    }

    /** Returns the index of the eligible node with the most free CPU, or -1 if the pod fits on no node. */
    private int emptiest(boolean[] eligible, ResourceAmount requests) {
        int best = -1;
        for (int node = 0; node < eligible.length; node++) {
            if (eligible[node]
                    && free[node].holds(requests)
                    && (best < 0 || free[node].milliCpu() > free[best].milliCpu())) {
                best = node;
            }
        }
        return best;
    }
}
