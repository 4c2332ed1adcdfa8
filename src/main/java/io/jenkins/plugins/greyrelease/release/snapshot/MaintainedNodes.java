package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Separates the pod restarts that a node maintenance has caused from failures of the pod's version. A drain leaves the
 * pods of DaemonSets on the node, so a reboot raises their restart counts for good.
 *
 * <p>The maintenance records the counts on the node, in the writes that cordon and uncordon it. A release therefore
 * gets the same result even if its process was not running during the maintenance.
 */
public final class MaintainedNodes {
    /** Excuses no restart. */
    public static final MaintainedNodes NONE = new MaintainedNodes(List.of());

    /** The phases in which the maintenance has uncordoned the node. */
    private static final Set<String> FINISHED_PHASES = Set.of("done", "ended");

    private static final Pattern ENTRY = Pattern.compile("([^,=]+)=(\\d{1,6})(?:,|$)");

    private final Map<String, Node> nodes = new HashMap<>();

    public MaintainedNodes(List<Node> all) {
        all.forEach(node -> nodes.put(node.getMetadata().getName(), node));
    }

    /** Whether a maintenance has cordoned the node, so that the node can go down at any moment. */
    public static boolean isInMaintenance(Node node) {
        return isUnfinished(node)
                && node.getSpec() != null
                && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
    }

    private static boolean isUnfinished(Node node) {
        return !Workloads.label(node, ReleaseLabels.MAINTENANCE).isEmpty()
                && !FINISHED_PHASES.contains(Workloads.label(node, ReleaseLabels.MAINTENANCE_PHASE));
    }

    /** Whether the pod's node is in maintenance, so that the pod's status says nothing about its version. */
    public boolean excuses(Pod pod) {
        return node(pod).filter(MaintainedNodes::isInMaintenance).isPresent();
    }

    /** Returns {@link PodState#failures}, without the restarts during maintenances. */
    public int failures(Pod pod) {
        return node(pod).map(node -> failures(node, pod)).orElseGet(() -> PodState.failures(pod));
    }

    private Optional<Node> node(Pod pod) {
        return Optional.ofNullable(pod.getSpec()).map(spec -> nodes.get(spec.getNodeName()));
    }

    private static int failures(Node node, Pod pod) {
        return isInMaintenance(node)
                ? count(node, ReleaseLabels.RESTARTS_AT_CORDON, pod)
                : Math.max(0, PodState.failures(pod) - count(node, ReleaseLabels.PLANNED_RESTARTS, pod));
    }

    /**
     * Adds the restart counts to a write that starts or ends the maintenance of a node.
     *
     * @param pods supplies the pods that stay on the node
     * @return the node to write
     */
    public static Node withRestarts(Node before, Node after, Supplier<List<Pod>> pods) {
        if (isInMaintenance(after) && !isInMaintenance(before)) {
            return with(after, ReleaseLabels.RESTARTS_AT_CORDON, pods.get(), pod -> failures(before, pod));
        }
        if (isInMaintenance(after) || !isUnfinished(before)) {
            return after;
        }
        return with(
                without(after, ReleaseLabels.RESTARTS_AT_CORDON),
                ReleaseLabels.PLANNED_RESTARTS,
                pods.get(),
                pod -> PodState.failures(pod) - count(before, ReleaseLabels.RESTARTS_AT_CORDON, pod));
    }

    private static Node with(Node node, String key, List<Pod> pods, ToIntFunction<Pod> count) {
        String value = pods.stream()
                .filter(pod -> count.applyAsInt(pod) > 0)
                .map(pod -> pod.getMetadata().getUid() + "=" + count.applyAsInt(pod))
                .sorted()
                .collect(Collectors.joining(","));
        return value.isEmpty() ? without(node, key) : (Node) Workloads.annotated(node, key, value);
    }

    private static Node without(Node node, String key) {
        return new NodeBuilder(node)
                .editMetadata()
                .removeFromAnnotations(key)
                .endMetadata()
                .build();
    }

    private static int count(Node node, String key, Pod pod) {
        return Workloads.annotation(node, key).stream()
                .flatMap(value -> ENTRY.matcher(value).results())
                .filter(entry -> entry.group(1).equals(pod.getMetadata().getUid()))
                .mapToInt(entry -> Integer.parseInt(entry.group(2)))
                .findFirst()
                .orElse(0);
    }
}
