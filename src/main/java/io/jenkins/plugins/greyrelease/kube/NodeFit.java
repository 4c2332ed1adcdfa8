package io.jenkins.plugins.greyrelease.kube;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The node selector, node affinity and tolerations that determine where a pod is allowed to run. Two instances are
 * equal if they have the same constraints.
 */
public record NodeFit(Map<String, String> selector, List<NodeSelectorTerm> terms, List<Toleration> tolerations) {
    private static final String HOSTNAME = "kubernetes.io/hostname";
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

    public static NodeFit of(PodSpec pod) {
        return new NodeFit(
                Objects.requireNonNullElse(pod.getNodeSelector(), Map.of()),
                terms(pod.getAffinity()),
                Objects.requireNonNullElse(pod.getTolerations(), List.of()));
    }

    /** Whether a required anti-affinity keeps the app's pods on different nodes. */
    public static boolean hasHostAntiAffinity(PodSpec pod) {
        Affinity affinity = pod.getAffinity();
        return affinity != null
                && affinity.getPodAntiAffinity() != null
                && affinity.getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution() != null
                && affinity.getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution().stream()
                        .anyMatch(each -> HOSTNAME.equals(each.getTopologyKey()));
    }

    /** Whether the pod is allowed to run on the node. Does not check whether the node is cordoned. */
    public boolean allows(Node node) {
        return selects(node) && tolerates(node);
    }

    /** Whether the node's labels match the selector and the required affinity; taints do not count. */
    public boolean selects(Node node) {
        Map<String, String> labels =
                Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
        return labels.entrySet().containsAll(selector.entrySet())
                && (terms.isEmpty()
                        || terms.stream().anyMatch(term -> matches(term, labels) && matchesName(term, node)));
    }

    private static List<NodeSelectorTerm> terms(Affinity affinity) {
        return affinity == null
                        || affinity.getNodeAffinity() == null
                        || affinity.getNodeAffinity().getRequiredDuringSchedulingIgnoredDuringExecution() == null
                ? List.of()
                : affinity.getNodeAffinity()
                        .getRequiredDuringSchedulingIgnoredDuringExecution()
                        .getNodeSelectorTerms();
    }

    private static boolean matches(NodeSelectorTerm term, Map<String, String> labels) {
        return term.getMatchExpressions() == null
                || term.getMatchExpressions().stream().allMatch(each -> meets(each, labels));
    }

    /** {@code metadata.name} is the only field that is allowed in a term's {@code matchFields}. */
    private static boolean matchesName(NodeSelectorTerm term, Node node) {
        return term.getMatchFields() == null
                || term.getMatchFields().stream()
                        .allMatch(each -> meets(
                                each, Map.of("metadata.name", node.getMetadata().getName())));
    }

    private static boolean meets(NodeSelectorRequirement requirement, Map<String, String> labels) {
        String value = labels.get(requirement.getKey());
        return switch (requirement.getOperator()) {
            case "In" -> value != null && requirement.getValues().contains(value);
            case "NotIn" -> value == null || !requirement.getValues().contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt" -> compare(value, requirement) > 0;
            case "Lt" -> compare(value, requirement) < 0;
            default -> true;
        };
    }

    /**
     * Compares a label value with the bound of a Gt or Lt requirement. Returns 0 if either value is not an integer, so
     * that the requirement does not match, as in Kubernetes.
     */
    private static int compare(String value, NodeSelectorRequirement requirement) {
        String bound =
                requirement.getValues().isEmpty() ? "" : requirement.getValues().get(0);
        return value != null
                        && INTEGER.matcher(value).matches()
                        && INTEGER.matcher(bound).matches()
                ? Long.compare(Long.parseLong(value), Long.parseLong(bound))
                : 0;
    }

    private boolean tolerates(Node node) {
        List<Taint> taints = node.getSpec() == null || node.getSpec().getTaints() == null
                ? List.of()
                : node.getSpec().getTaints();
        return taints.stream()
                .filter(each -> "NoSchedule".equals(each.getEffect()) || "NoExecute".equals(each.getEffect()))
                // Ignore the cordon taint, because it disappears when the node is uncordoned.
                .filter(each -> !"node.kubernetes.io/unschedulable".equals(each.getKey()))
                .allMatch(this::tolerates);
    }

    /** Whether the pod tolerates the taint, whatever its effect. */
    public boolean tolerates(Taint taint) {
        return tolerations.stream().anyMatch(each -> tolerates(each, taint));
    }

    private static boolean tolerates(Toleration toleration, Taint taint) {
        boolean anyKey = toleration.getKey() == null || toleration.getKey().isEmpty();
        boolean exists = "Exists".equals(toleration.getOperator());
        String value = taint.getValue() == null ? "" : taint.getValue();
        boolean sameEffect = toleration.getEffect() == null
                || toleration.getEffect().isEmpty()
                || toleration.getEffect().equals(taint.getEffect());
        return sameEffect
                && (anyKey ? exists : toleration.getKey().equals(taint.getKey()))
                && (exists || value.equals(toleration.getValue() == null ? "" : toleration.getValue()));
    }
}
