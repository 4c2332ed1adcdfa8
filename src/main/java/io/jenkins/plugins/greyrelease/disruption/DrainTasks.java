package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.disruption.round.ResourceAmount;
import io.jenkins.plugins.greyrelease.disruption.round.RoundTask;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Builds a {@link RoundTask} from a snapshot. */
final class DrainTasks {
    /** The topology labels that identify a node's rack, most specific first. */
    private static final List<String> RACK_LABELS =
            List.of("topology.kubernetes.io/rack", "topology.kubernetes.io/zone");

    private final DrainSnapshot snapshot;
    private final Set<String> drained;
    /**
     * Caches the nodes on which a pod can be scheduled, for each combination of node selector, affinity and
     * tolerations.
     */
    private final Map<NodeFit, Optional<Set<String>>> allowed = new HashMap<>();

    private DrainTasks(DrainSnapshot snapshot, Collection<String> drained) {
        this.snapshot = snapshot;
        this.drained = new TreeSet<>(drained);
    }

    /** @param drained the names of the nodes that remain to be drained */
    static RoundTask of(DrainSnapshot snapshot, Collection<String> drained, int maxParallel) {
        return new DrainTasks(snapshot, drained).make(maxParallel);
    }

    private RoundTask make(int maxParallel) {
        Map<String, ResourceAmount> taken = new TreeMap<>();
        Map<String, Integer> atOnce = new TreeMap<>();
        List<RoundTask.Tenant> tenants = new ArrayList<>();
        for (Pod pod : snapshot.pods()) {
            String node = DrainedPods.node(pod);
            if (node.isEmpty() || PodState.ended(pod)) {
                continue;
            }
            if (snapshot.moves(pod) && !JenkinsAgents.isAgent(pod)) {
                String app = snapshot.app(pod);
                atOnce.computeIfAbsent(app, snapshot::maxUnavailable);
                tenants.add(tenant(pod, node, app));
            } else {
                taken.merge(node, ResourceAmount.requests(pod.getSpec()), ResourceAmount::plus);
            }
        }
        List<RoundTask.Node> nodes = snapshot.nodes().values().stream()
                .map(each -> node(each, taken.getOrDefault(each.getMetadata().getName(), ResourceAmount.NONE)))
                .toList();
        List<RoundTask.Allowance> allowances = atOnce.entrySet().stream()
                .map(each -> new RoundTask.Allowance(each.getKey(), each.getValue()))
                .toList();
        return new RoundTask(nodes, tenants, allowances, maxParallel);
    }

    private RoundTask.Node node(Node node, ResourceAmount taken) {
        String name = node.getMetadata().getName();
        boolean open = !NodeLabels.cordoned(node) && NodeHealth.ready(node);
        return new RoundTask.Node(
                name, rack(node), ResourceAmount.allocatable(node).minus(taken), drained.contains(name), open);
    }

    static String rack(Node node) {
        return RACK_LABELS.stream()
                .map(key -> Workloads.label(node, key))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    private RoundTask.Tenant tenant(Pod pod, String node, String app) {
        return new RoundTask.Tenant(
                DrainedPods.name(pod),
                node,
                ResourceAmount.requests(pod.getSpec()),
                List.of(app),
                nodes(pod),
                spreadsOverRacks(pod),
                NodeFit.hasHostAntiAffinity(pod.getSpec()) ? app : "");
    }

    private static boolean spreadsOverRacks(Pod pod) {
        return pod.getSpec().getTopologySpreadConstraints() != null
                && pod.getSpec().getTopologySpreadConstraints().stream()
                        .anyMatch(each -> "DoNotSchedule".equals(each.getWhenUnsatisfiable())
                                && RACK_LABELS.contains(each.getTopologyKey()));
    }

    private Optional<Set<String>> nodes(Pod pod) {
        NodeFit fit = NodeFit.of(pod.getSpec());
        return allowed.computeIfAbsent(fit, key -> {
            Set<String> names = new TreeSet<>();
            for (Node each : snapshot.nodes().values()) {
                if (fit.allows(each)) {
                    names.add(each.getMetadata().getName());
                }
            }
            return names.size() == snapshot.nodes().size() ? Optional.empty() : Optional.of(names);
        });
    }
}
