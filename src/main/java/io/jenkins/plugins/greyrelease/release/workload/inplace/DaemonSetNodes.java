package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.snapshot.MaintainedNodes;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines the nodes on which a DaemonSet runs, and which of them a release skips. */
final class DaemonSetNodes {
    private static final String TAINT_PREFIX = "node.kubernetes.io/";

    private DaemonSetNodes() {}

    /** Returns the placement rules of a template, with the tolerations that the DaemonSet controller adds. */
    static NodeFit fit(PodTemplateSpec template) {
        NodeFit own = NodeFit.of(template.getSpec());
        Stream<Toleration> added = Stream.of(
                        Stream.of("not-ready", "unreachable").map(key -> toleration(key, "NoExecute")),
                        Stream.of("disk-pressure", "memory-pressure", "pid-pressure")
                                .map(key -> toleration(key, "NoSchedule")),
                        Stream.of(toleration("network-unavailable", "NoSchedule"))
                                .filter(each ->
                                        Boolean.TRUE.equals(template.getSpec().getHostNetwork())))
                .flatMap(each -> each);
        return new NodeFit(
                own.selector(),
                own.terms(),
                Stream.concat(own.tolerations().stream(), added).toList());
    }

    private static Toleration toleration(String key, String effect) {
        return new TolerationBuilder()
                .withKey(TAINT_PREFIX + key)
                .withOperator("Exists")
                .withEffect(effect)
                .build();
    }

    static Stream<Node> nodes(PodReplacement.Input input) {
        return input.related().stream().filter(Node.class::isInstance).map(Node.class::cast);
    }

    /** Returns a place for each node that has a pod or should have one, ordered by name. */
    static List<Place> places(PodReplacement.Input input) {
        NodeFit fit = fit(WorkloadFields.template(input.workload()));
        Map<String, Pod> byNode = new HashMap<>();
        input.pods().forEach(pod -> byNode.merge(node(pod), pod, (one, other) -> PodState.active(one) ? one : other));
        List<Place> places = new ArrayList<>();
        nodes(input).forEach(node -> {
            Optional<Pod> pod =
                    Optional.ofNullable(byNode.get(node.getMetadata().getName()));
            boolean isAllowed = fit.allows(node);
            // A rollback must not wait for a maintenance, which can take hours.
            boolean isInMaintenance = !input.restores() && MaintainedNodes.isInMaintenance(node);
            if (isAllowed || pod.isPresent() || isInMaintenance && isAllowedWhenReady(fit, node)) {
                Optional<Pod> active = pod.filter(PodState::active);
                places.add(new Place(
                        node.getMetadata().getName(),
                        active,
                        active.filter(input::isUpdated).isPresent(),
                        Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of()),
                        isInMaintenance ? Optional.empty() : skipReason(input, node, pod, isAllowed),
                        isInMaintenance));
            }
        });
        places.sort(Comparator.comparing(Place::name));
        return places;
    }

    /** A node that reboots between its old and its new pod is tainted, but must still count as unavailable. */
    private static boolean isAllowedWhenReady(NodeFit fit, Node node) {
        Stream<Toleration> down = Stream.of("not-ready", "unreachable").map(key -> toleration(key, "NoSchedule"));
        return new NodeFit(
                        fit.selector(),
                        fit.terms(),
                        Stream.concat(fit.tolerations().stream(), down).toList())
                .allows(node);
    }

    /** Until the pod is scheduled, only the affinity that the controller has added names its node. */
    private static String node(Pod pod) {
        if (pod.getSpec() == null || pod.getSpec().getNodeName() != null) {
            return pod.getSpec() == null ? "" : pod.getSpec().getNodeName();
        }
        return NodeFit.of(pod.getSpec()).terms().stream()
                .flatMap(term -> term.getMatchFields().stream())
                .flatMap(field -> field.getValues().stream())
                .findFirst()
                .orElse("");
    }

    private static Optional<String> skipReason(
            PodReplacement.Input input, Node node, Optional<Pod> pod, boolean isAllowed) {
        Optional<NodeCondition> down = Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(each ->
                        each.getType().equals("Ready") && !each.getStatus().equals("True"))
                .findFirst();
        if (down.isEmpty()) {
            // A deleted pod would not come back.
            return isAllowed ? Optional.empty() : Optional.of("excluded by a taint or label");
        }
        // A rollback does delete the bad pod on such a node, because that pod can be the cause.
        boolean isSkipped = input.restores()
                ? pod.filter(each -> PodState.active(each) && !input.isUpdated(each))
                        .isEmpty()
                : pod.filter(each -> isUnrelated(input, down.get(), each)).isPresent();
        return isSkipped ? Optional.of("not ready") : Optional.empty();
    }

    /**
     * Whether the release cannot be the reason why a node is down. Otherwise the node counts as unavailable, so that a
     * network plugin that breaks its node stops the release.
     */
    private static boolean isUnrelated(PodReplacement.Input input, NodeCondition down, Pod pod) {
        ObjectMeta meta = pod.getMetadata();
        if (meta.getDeletionTimestamp() != null) {
            long grace = Objects.requireNonNullElse(meta.getDeletionGracePeriodSeconds(), 0L);
            return wasDownAt(down, ApiTimes.parse(meta.getDeletionTimestamp()).minusSeconds(grace));
        }
        return !input.isUpdated(pod)
                || down.getStatus().equals("Unknown")
                        && PodState.containers(pod).findAny().isEmpty()
                        && wasDownAt(down, ApiTimes.parse(meta.getCreationTimestamp()));
    }

    private static boolean wasDownAt(NodeCondition down, Instant time) {
        return down.getLastTransitionTime() != null
                && !ApiTimes.parse(down.getLastTransitionTime()).isAfter(time);
    }
}
