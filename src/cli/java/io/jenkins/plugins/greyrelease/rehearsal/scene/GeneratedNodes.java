package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.Node;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.SimulatedNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds the nodes that a Jenkinsfile refers to. Those nodes usually do not exist in a simulated cluster, because its
 * nodes have generated names.
 */
final class GeneratedNodes {
    /** The number of nodes to generate when a label selector matches no existing node. */
    private static final int NODES_PER_LABEL = 2;

    private GeneratedNodes() {}

    /**
     * Adds the missing nodes, spread over the racks.
     *
     * @param nodes names, or labels such as {@code pool=blue}
     * @return the names of the nodes that were added
     */
    static List<String> add(SimulatedCluster cluster, ClusterSpec.Simulate machines, List<String> nodes) {
        List<String> added = new ArrayList<>();
        for (String term : nodes) {
            boolean label = term.contains("=");
            List<Node> known = cluster.server().list(Kind.NODE, null, null);
            Map<String, String> labels = labels(term);
            boolean exists = known.stream()
                    .anyMatch(node -> label
                            ? node.getMetadata().getLabels().entrySet().containsAll(labels.entrySet())
                            : term.equals(node.getMetadata().getName()));
            for (int i = 0; !exists && i < (label ? NODES_PER_LABEL : 1); i++) {
                int number = known.size() + i;
                String name = label ? cluster.name() + "-node-" + (number + 1) : term;
                String rack = "rack-" + (number % machines.racks() + 1);
                SimulatedNodes.add(cluster.server(), name, rack, labels, machines.nodeCpu(), machines.nodeMemory());
                added.add(name);
            }
        }
        return added;
    }

    /**
     * Gives existing nodes the labels that the release of a DaemonSet selects, unless a node already has them.
     *
     * @return descriptions of the changes
     */
    static List<String> label(SimulatedCluster cluster, ClusterSpec.Simulate machines, WorkloadPolicy policy) {
        List<Node> nodes = cluster.server().list(Kind.NODE, null, null);
        List<String> names = cluster.nodes().names();
        List<String> remarks = new ArrayList<>();
        policy.topologyKey()
                .filter(key -> nodes.stream()
                        .noneMatch(node -> node.getMetadata().getLabels().containsKey(key)))
                .ifPresent(key -> {
                    for (int i = 0; i < names.size(); i++) {
                        cluster.nodes().label(names.get(i), key, "group-" + (i % machines.racks() + 1));
                    }
                    remarks.add(
                            "no node has the label " + key + " of 'topologyKey'. Simulating one value for each rack");
                });
        if (!policy.firstNodes().isEmpty()
                && nodes.stream()
                        .noneMatch(node -> policy.isFirst(node.getMetadata().getLabels()))) {
            List<String> first = names.stream().limit(NODES_PER_LABEL).toList();
            first.forEach(name -> labels(String.join(",", policy.firstNodes()))
                    .forEach((key, value) -> cluster.nodes().label(name, key, value)));
            remarks.add("no node has the labels of 'firstNodes'. Simulating them on " + String.join(", ", first));
        }
        return remarks;
    }

    private static Map<String, String> labels(String term) {
        Map<String, String> labels = new TreeMap<>();
        if (term.contains("=")) {
            for (String each : term.split(",")) {
                String[] pair = each.strip().split("=", 2);
                labels.put(pair[0], pair.length == 2 ? pair[1] : "");
            }
        }
        return labels;
    }
}
