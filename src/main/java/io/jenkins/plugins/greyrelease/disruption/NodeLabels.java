package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The maintenance state of a node. The state is stored in node labels, so that another process can resume the
 * maintenance. The labels are set in the same write that cordons the node.
 *
 * @param id the maintenance id
 * @param round the number of the group in which the node is drained, starting at 1; 0 if unknown
 */
public record NodeLabels(String id, Phase phase, int round) {
    /** The label for the maintenance id. */
    public static final String ID = ReleaseLabels.MAINTENANCE;

    /** The label for the {@link Phase}. */
    public static final String PHASE = ReleaseLabels.MAINTENANCE_PHASE;

    /** The label for the number of the group (round) in which the node is drained, starting at 1. */
    public static final String ROUND = "grey-release/maintenance-round";

    /**
     * The annotation for the node's boot ID at the time of cordoning. A process that resumes the maintenance uses this
     * value to detect a reboot.
     */
    public static final String BOOT = "grey-release/maintenance-boot-id";

    /** The maintenance phase of a node. */
    public enum Phase {
        /** The node is cordoned, and its pods are being evicted. */
        DRAINING,
        /** The node has been drained, and the body of the {@code nodeMaintenance} step is running. */
        WORKING,
        /**
         * The body of the {@code nodeMaintenance} step has finished, but the node is not back in service yet. Earlier
         * versions of the plugin do not recognise this phase and would drain the node again.
         */
        RETURNING,
        /**
         * The body of the {@code nodeMaintenance} step has finished, and the node is uncordoned. The node will not be
         * drained again.
         */
        DONE,
        /**
         * All nodes are finished. Only one node is moved from DONE to this phase, and its labels are the last to be
         * removed.
         */
        ENDED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Reads a node's labels. An unknown phase counts as DRAINING, so the drain is repeated. */
    public static Optional<NodeLabels> read(Node node) {
        String id = Workloads.label(node, ID);
        if (id.isEmpty()) {
            return Optional.empty();
        }
        String round = Workloads.label(node, ROUND);
        int number = round.matches("\\d{1,6}") ? Integer.parseInt(round) : 0;
        for (Phase each : Phase.values()) {
            if (each.label().equals(Workloads.label(node, PHASE))) {
                return Optional.of(new NodeLabels(id, each, number));
            }
        }
        return Optional.of(new NodeLabels(id, Phase.DRAINING, number));
    }

    NodeLabels withPhase(Phase next) {
        return new NodeLabels(id, next, round);
    }

    /**
     * Returns a copy of the node with these labels. The copy is uncordoned in the DONE and ENDED phases, and cordoned
     * in all other phases.
     */
    Node put(Node node) {
        boolean cordoned = phase.compareTo(Phase.DONE) < 0;
        Map<String, String> labels = labels(node);
        labels.put(ID, id);
        labels.put(PHASE, phase.label());
        labels.put(ROUND, Integer.toString(round));
        Map<String, String> annotations = annotations(node);
        if (phase == Phase.DRAINING && !NodeHealth.bootId(node).isEmpty()) {
            annotations.put(BOOT, NodeHealth.bootId(node));
        }
        return with(node, labels, annotations, cordoned);
    }

    /** Returns a copy of the node that is uncordoned and has no maintenance labels. */
    static Node remove(Node node) {
        Map<String, String> labels = labels(node);
        labels.remove(ID);
        labels.remove(PHASE);
        labels.remove(ROUND);
        Map<String, String> annotations = annotations(node);
        annotations.remove(BOOT);
        return with(node, labels, annotations, false);
    }

    /** Returns the boot id recorded when the node was cordoned, or an empty string. */
    static String recordedBootId(Node node) {
        return annotations(node).getOrDefault(BOOT, "");
    }

    /** Whether the node is unschedulable, regardless of who cordoned it. */
    public static boolean cordoned(Node node) {
        return node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
    }

    private static Map<String, String> labels(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        return labels == null ? new TreeMap<>() : new TreeMap<>(labels);
    }

    private static Map<String, String> annotations(Node node) {
        Map<String, String> annotations = node.getMetadata().getAnnotations();
        return annotations == null ? new TreeMap<>() : new TreeMap<>(annotations);
    }

    private static Node with(Node node, Map<String, String> labels, Map<String, String> annotations, boolean cordoned) {
        return new NodeBuilder(node)
                .editMetadata()
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .editOrNewSpec()
                .withUnschedulable(cordoned ? Boolean.TRUE : null)
                .endSpec()
                .build();
    }
}
