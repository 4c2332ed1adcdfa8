package io.jenkins.plugins.greyrelease.step.rebalance;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.jenkins.plugins.greyrelease.disruption.NodeHealth;
import io.jenkins.plugins.greyrelease.disruption.NodeLabels;
import io.jenkins.plugins.greyrelease.disruption.round.ResourceAmount;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the nodes on which the scheduler could place the replacement of a pod. Usage is not considered here. */
final class Destinations {
    private static final String HOSTNAME = "kubernetes.io/hostname";

    private final Map<String, Node> nodes = new TreeMap<>();
    private final Map<String, List<Pod>> pods = new HashMap<>();
    private final Map<String, ResourceAmount> free = new HashMap<>();

    /** A rule that keeps a pod apart from the pods that match a selector. */
    private record Apart(String topologyKey, LabelSelector selector) {}

    Destinations(ClusterState state) {
        for (Node node : state.nodes()) {
            nodes.put(node.getMetadata().getName(), node);
            free.put(node.getMetadata().getName(), ResourceAmount.allocatable(node));
        }
        state.pods().forEach(pod -> place(pod, pod.getSpec().getNodeName()));
    }

    /** Counts the pod on a node. Does nothing for a pod that is not scheduled. */
    void place(Pod pod, @CheckForNull String node) {
        if (node != null && nodes.containsKey(node)) {
            pods.computeIfAbsent(node, name -> new ArrayList<>()).add(pod);
            free.merge(node, ResourceAmount.requests(pod.getSpec()), ResourceAmount::minus);
        }
    }

    /** Returns the names of the nodes that the pod's selector, affinity and tolerations allow. */
    List<String> allowed(Pod pod) {
        NodeFit fit = NodeFit.of(pod.getSpec());
        return nodes.keySet().stream()
                .filter(name -> fit.allows(nodes.get(name)))
                .toList();
    }

    /** Returns the {@link #allowed} nodes that are healthy, and have room for the pod's requests. */
    List<String> fitting(Pod pod) {
        ResourceAmount requests = ResourceAmount.requests(pod.getSpec());
        List<Apart> rules = rules(pod.getSpec());
        return allowed(pod).stream()
                .filter(name -> isOpen(nodes.get(name)) && free.get(name).holds(requests))
                .filter(name -> rules.stream().allMatch(rule -> obeys(rule, pod, name)))
                .toList();
    }

    /** A node with another party's PreferNoSchedule taint would score no better than the overloaded node. */
    private static boolean isOpen(Node node) {
        return NodeHealth.ready(node)
                && !NodeLabels.cordoned(node)
                && node.getSpec().getTaints().stream()
                        .noneMatch(taint ->
                                NodeTaint.EFFECT.equals(taint.getEffect()) && !NodeTaint.KEY.equals(taint.getKey()));
    }

    /** Errs on the safe side: a node without matching pods, in the same zone or rack, satisfies any such rule. */
    private boolean obeys(Apart rule, Pod pod, String node) {
        if (rule.topologyKey().equals(HOSTNAME)) {
            return pods.getOrDefault(node, List.of()).stream()
                    .noneMatch(other -> Selector.matches(
                            rule.selector(), other.getMetadata().getLabels()));
        }
        return Workloads.label(nodes.get(node), rule.topologyKey())
                .equals(Workloads.label(nodes.get(pod.getSpec().getNodeName()), rule.topologyKey()));
    }

    private static List<Apart> rules(PodSpec spec) {
        return Stream.concat(
                        spec.getTopologySpreadConstraints().stream()
                                .filter(each -> "DoNotSchedule".equals(each.getWhenUnsatisfiable()))
                                .map(each -> new Apart(each.getTopologyKey(), each.getLabelSelector())),
                        Optional.ofNullable(spec.getAffinity()).map(Affinity::getPodAntiAffinity).stream()
                                .flatMap(each -> each.getRequiredDuringSchedulingIgnoredDuringExecution().stream())
                                .map(each -> new Apart(each.getTopologyKey(), each.getLabelSelector())))
                .toList();
    }
}
