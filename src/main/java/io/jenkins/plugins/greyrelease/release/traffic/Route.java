package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * An HTTPRoute or GRPCRoute of the Gateway API, or a VirtualService of Istio.
 *
 * @param object as it was read
 * @param rules those for HTTP
 */
record Route(GenericKubernetesResource object, ArrayNode rules) {
    /** The order in which gateways rank routes and policies that are otherwise equal. */
    static final Comparator<HasMetadata> OLDEST_FIRST = Comparator.comparing(
                    (HasMetadata each) -> Objects.toString(each.getMetadata().getCreationTimestamp(), ""))
            .thenComparing(each -> each.getMetadata().getName());

    /** Reads a route. */
    static Route of(GenericKubernetesResource object) {
        JsonNode rules = spec(object).path(form(object).rules());
        return new Route(object, rules.isArray() ? (ArrayNode) rules.deepCopy() : Json.createArrayNode());
    }

    RouteForm form() {
        return form(object);
    }

    private static RouteForm form(GenericKubernetesResource object) {
        return Kind.VIRTUAL_SERVICE.kind().equals(object.getKind()) ? new IstioForm() : new GatewayForm();
    }

    /** The Service of this namespace, or the subset of one, that a reference leads to. */
    Optional<Target> target(JsonNode ref) {
        return form().target(ref, object.getMetadata().getNamespace());
    }

    /** The references of a rule. */
    List<ObjectNode> refs(JsonNode rule) {
        return JsonTrees.items(rule.path(form().refs()))
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** The weight that gateways use for a reference of this rule. */
    int weight(JsonNode rule, JsonNode ref) {
        return form().weight(ref, rule.path(form().refs()).size() == 1);
    }

    /** The matches of a rule. A rule without any has one empty match, which all requests satisfy. */
    ArrayNode matches(JsonNode rule) {
        ArrayNode matches = Json.createArrayNode();
        rule.path(form().matches()).forEach(matches::add);
        return matches.isEmpty() ? matches.add(matches.objectNode()) : matches;
    }

    JsonNode spec() {
        return spec(object);
    }

    /**
     * The Gateways that have not read the route as it is: those whose status is of an earlier generation. Controllers
     * that are gone leave theirs behind: it does not count where another one has read the route, or the route names the
     * Gateway no longer. That a Gateway has read it does not mean that its proxies follow already.
     */
    Set<String> unreadBy() {
        Long generation = object.getMetadata().getGeneration();
        Map<String, Long> read = new TreeMap<>();
        JsonNode status = JsonTrees.of(object).path("status");
        for (JsonNode parent : status.path("parents")) {
            for (JsonNode condition : parent.path("conditions")) {
                long seen = condition.path("observedGeneration").asLong();
                if (seen > 0) {
                    read.merge(parent.at("/parentRef/name").asText(), seen, Math::max);
                }
            }
        }
        read.values().removeIf(seen -> generation == null || seen >= generation);
        read.keySet().retainAll(spec(object).path("parentRefs").findValuesAsText("name"));
        return read.keySet();
    }

    /**
     * What a Gateway says of a value that it does not support. The Gateway API wants the reason
     * {@code UnsupportedValue} for a match by a regular expression where there are none: no list of features names
     * those.
     */
    Optional<String> unsupported() {
        JsonNode status = JsonTrees.of(object).path("status");
        for (JsonNode parent : status.path("parents")) {
            for (JsonNode condition : parent.path("conditions")) {
                if (condition.path("reason").asText().equals("UnsupportedValue")
                        && condition.path("observedGeneration").asLong() >= generation()) {
                    return Optional.of("gateway/" + parent.at("/parentRef/name").asText() + " does not support it: "
                            + condition.path("message").asText());
                }
            }
        }
        return Optional.empty();
    }

    /** It grows with each change of the spec. */
    long generation() {
        Long generation = object.getMetadata().getGeneration();
        return generation == null ? 0 : generation;
    }

    /** A host for whose requests it is; empty: for those of any. */
    String host() {
        return spec(object).at("/hostnames/0").asText().replace("*", "grey-probe");
    }

    /** The Gateways that it names. */
    Set<GatewayName> gateways() {
        Set<GatewayName> gateways = new LinkedHashSet<>();
        for (JsonNode parent : spec(object).path("parentRefs")) {
            if (parent.path("kind").asText("Gateway").equals("Gateway")) {
                String namespace =
                        parent.path("namespace").asText(object.getMetadata().getNamespace());
                gateways.add(new GatewayName(namespace, parent.path("name").asText()));
            }
        }
        return gateways;
    }

    /** What its Gateways have to support. */
    Map<String, String> needs(Division division) {
        Map<String, String> needs = new TreeMap<>();
        if (!Kind.HTTP_ROUTE.kind().equals(object.getKind())) {
            return needs;
        }
        if (division.mirror() > 0) {
            needs.put(GatewayFeatures.MIRROR, "leave 'mirror' out");
        }
        if (division.mirror() > 0 && division.mirror() < 100) {
            needs.put(GatewayFeatures.MIRROR_PART, "write mirror: 100, or leave it out");
        }
        if (division.mirror() > 0 && rules.findValue("requestMirror") != null) {
            needs.put(GatewayFeatures.MIRRORS, "the route copies requests already, so leave 'mirror' out");
        }
        if (division.match().stream().anyMatch(RequestMatch::isQuery)) {
            needs.put(GatewayFeatures.QUERY, "let 'match' name a header or a cookie");
        }
        return needs;
    }

    /** The object with other rules. */
    GenericKubernetesResource with(ArrayNode other) {
        ObjectNode spec = spec(object).deepCopy();
        spec.set(form().rules(), other);
        return JsonTrees.withSpec(object, spec);
    }

    private static ObjectNode spec(GenericKubernetesResource object) {
        JsonNode spec = JsonTrees.of(object).path("spec");
        return spec instanceof ObjectNode fields ? fields : Json.createObjectNode();
    }
}
