package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Predicts whether NetworkPolicies allow a call from the environment to the base. Ports are ignored. An IP block does
 * not count as a match, because network plugins differ in whether it applies to pods.
 */
final class PolicyCheck {

    private static final String NAME_LABEL = "kubernetes.io/metadata.name";

    private final List<ObjectNode> originals;
    private final List<ObjectNode> copies;
    private final Map<String, String> baseLabels;
    private final Map<String, String> environmentLabels;

    PolicyCheck(BaseNamespace base, String namespace) {
        originals = base.all(Kind.NETWORK_POLICY);
        copies = originals.stream().map(each -> copy(each, base, namespace)).toList();
        baseLabels = new TreeMap<>(base.labels());
        baseLabels.put(NAME_LABEL, base.name());
        environmentLabels = new TreeMap<>(base.environmentLabels());
        environmentLabels.put(NAME_LABEL, namespace);
    }

    /** The policies for the environment. */
    List<ObjectNode> copies() {
        return copies;
    }

    /** A peer that selects the base by its labels also has to match the copies of its pods. */
    private static ObjectNode copy(ObjectNode policy, BaseNamespace base, String namespace) {
        Map<String, String> labels = new TreeMap<>(base.labels());
        labels.put(NAME_LABEL, base.name());
        ObjectNode copy = policy.deepCopy();
        for (JsonNode peers : Stream.of("from", "to")
                .flatMap(key -> copy.path("spec").findValues(key).stream())
                .toList()) {
            for (JsonNode peer : Json.elements(peers).toList()) {
                if (peer.has("namespaceSelector") && matches(peer.get("namespaceSelector"), labels)) {
                    ObjectNode local = peer.deepCopy();
                    local.putObject("namespaceSelector")
                            .putObject("matchLabels")
                            .put(NAME_LABEL, namespace);
                    ((ArrayNode) peers).add(local);
                }
            }
        }
        return copy;
    }

    /** Names a policy that isolates one of the workloads, if no policy allows the call. */
    Optional<String> blocker(JsonNode caller, JsonNode backend) {
        return blocker(originals, "Ingress", backend, peer -> admits(peer, environmentLabels, caller))
                .or(() -> blocker(copies, "Egress", caller, peer -> admits(peer, baseLabels, backend)));
    }

    private static Optional<String> blocker(
            List<ObjectNode> policies, String type, JsonNode workload, Predicate<JsonNode> admits) {
        String rules = "/spec/" + type.toLowerCase(Locale.ROOT);
        List<ObjectNode> isolating = policies.stream()
                .filter(each -> matches(each.at("/spec/podSelector"), Contents.podLabels(workload)))
                .filter(each -> each.at("/spec/policyTypes").isEmpty()
                        ? type.equals("Ingress") || !each.at(rules).isEmpty()
                        : Json.elements(each.at("/spec/policyTypes"))
                                .anyMatch(listed -> listed.asText().equals(type)))
                .toList();
        boolean isAllowed = isolating.stream()
                .flatMap(each -> Json.elements(each.at(rules)))
                .map(rule -> rule.path(type.equals("Ingress") ? "from" : "to"))
                .anyMatch(peers -> peers.isEmpty() || Json.elements(peers).anyMatch(admits));
        return isolating.stream().findFirst().filter(first -> !isAllowed).map(ObjectContent::named);
    }

    private static boolean admits(JsonNode peer, Map<String, String> namespaceLabels, JsonNode workload) {
        return peer.has("namespaceSelector")
                && matches(peer.get("namespaceSelector"), namespaceLabels)
                && matches(peer.path("podSelector"), Contents.podLabels(workload));
    }

    private static boolean matches(JsonNode selector, Map<String, String> labels) {
        return selector.isEmpty() || Selector.matches(Json.convertValue(selector, LabelSelector.class), labels);
    }
}
