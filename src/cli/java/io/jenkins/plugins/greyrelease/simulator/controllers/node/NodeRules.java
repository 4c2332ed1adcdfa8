package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The scheduling rules that do not depend on other pods: node selector, node affinity, taints and cordoning. */
public final class NodeRules {

    private NodeRules() {}

    /** Returns the scheduler's reason for rejecting the node, or null if the pod is allowed to run on the node. */
    static String rejectionReason(Pod pod, Node node) {
        if (Boolean.TRUE.equals(node.getSpec().getUnschedulable())
                && !tolerates(pod, "node.kubernetes.io/unschedulable", "", "NoSchedule")) {
            return "node(s) were unschedulable";
        }
        Taint taint = untolerated(pod, node, Set.of("NoSchedule", "NoExecute"));
        if (taint != null) {
            return "node(s) had untolerated taint {" + taint.getKey() + ": " + value(taint) + "}";
        }
        if (!selects(pod, node)) {
            return "node(s) didn't match Pod's node affinity/selector";
        }
        return null;
    }

    /** The first taint of the node that has one of the effects and that the pod does not tolerate, or null. */
    public static Taint untolerated(Pod pod, Node node, Set<String> effects) {
        List<Taint> taints = node.getSpec() == null ? null : node.getSpec().getTaints();
        for (Taint each : taints == null ? List.<Taint>of() : taints) {
            if (each.getEffect() != null
                    && effects.contains(each.getEffect())
                    && !tolerates(pod, each.getKey(), value(each), each.getEffect())) {
                return each;
            }
        }
        return null;
    }

    private static String value(Taint taint) {
        return taint.getValue() == null ? "" : taint.getValue();
    }

    /** Whether the pod tolerates the given taint. */
    static boolean tolerates(Pod pod, String key, String value, String effect) {
        return toleration(pod, key, value, effect) != null;
    }

    /** The pod's toleration for the given taint, or null. */
    static Toleration toleration(Pod pod, String key, String value, String effect) {
        List<Toleration> tolerations = pod.getSpec().getTolerations();
        for (Toleration each : tolerations == null ? List.<Toleration>of() : tolerations) {
            boolean all = each.getKey() == null || each.getKey().isEmpty();
            boolean exists = "Exists".equals(each.getOperator());
            boolean sameEffect = each.getEffect() == null
                    || each.getEffect().isEmpty()
                    || each.getEffect().equals(effect);
            boolean sameKey = all ? exists : each.getKey().equals(key);
            boolean sameValue = exists || value.equals(each.getValue() == null ? "" : each.getValue());
            if (sameEffect && sameKey && sameValue) {
                return each;
            }
        }
        return null;
    }

    /** Whether the node matches the pod's node selector and required node affinity. */
    public static boolean selects(Pod pod, Node node) {
        Map<String, String> labels = node.getMetadata().getLabels() == null
                ? Map.of()
                : node.getMetadata().getLabels();
        Map<String, String> selector = pod.getSpec().getNodeSelector();
        if (selector != null && !labels.entrySet().containsAll(selector.entrySet())) {
            return false;
        }
        NodeAffinity affinity = pod.getSpec().getAffinity() == null
                ? null
                : pod.getSpec().getAffinity().getNodeAffinity();
        if (affinity == null || affinity.getRequiredDuringSchedulingIgnoredDuringExecution() == null) {
            return true;
        }
        return affinity.getRequiredDuringSchedulingIgnoredDuringExecution().getNodeSelectorTerms().stream()
                .anyMatch(term -> matches(term, labels, node.getMetadata().getName()));
    }

    private static boolean matches(NodeSelectorTerm term, Map<String, String> labels, String name) {
        List<NodeSelectorRequirement> expressions = Objects.requireNonNullElse(term.getMatchExpressions(), List.of());
        List<NodeSelectorRequirement> fields = Objects.requireNonNullElse(term.getMatchFields(), List.of());
        return !(expressions.isEmpty() && fields.isEmpty())
                && expressions.stream().allMatch(each -> meets(each, labels))
                && fields.stream().allMatch(each -> meets(each, Map.of(NodePin.FIELD, name)));
    }

    private static boolean meets(NodeSelectorRequirement wanted, Map<String, String> labels) {
        String value = labels.get(wanted.getKey());
        return switch (wanted.getOperator()) {
            case "In" -> value != null && wanted.getValues().contains(value);
            case "NotIn" -> value == null || !wanted.getValues().contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt" ->
                value != null && number(value) > number(wanted.getValues().get(0));
            case "Lt" ->
                value != null && number(value) < number(wanted.getValues().get(0));
            default -> false;
        };
    }

    private static long number(String text) {
        return text.matches("-?[0-9]{1,18}") ? Long.parseLong(text) : Long.MIN_VALUE;
    }
}
