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
 * @param object the object as read from the cluster
 * @param rules its HTTP rules, followed by the tcp and tls rules of a VirtualService
 * @param appNamespace the namespace of the Services that {@link #target} returns, or {@link #ANY_NAMESPACE}
 */
record Route(GenericKubernetesResource object, ArrayNode rules, String appNamespace) {
    static final String ANY_NAMESPACE = "*";

    /** The order in which gateways rank routes and policies that are otherwise equal. */
    static final Comparator<HasMetadata> OLDEST_FIRST = Comparator.comparing(
                    (HasMetadata each) -> Objects.toString(each.getMetadata().getCreationTimestamp(), ""))
            .thenComparing(each ->
                    each.getMetadata().getNamespace() + "/" + each.getMetadata().getName());

    /** Parses a route in the app's own namespace. */
    static Route of(GenericKubernetesResource object) {
        return of(object, object.getMetadata().getNamespace());
    }

    static Route of(GenericKubernetesResource object, String appNamespace) {
        return new Route(object, routeFormat(object).rules(spec(object)), appNamespace);
    }

    Route withRules(ArrayNode other) {
        return new Route(object, other, appNamespace);
    }

    String namespace() {
        return object.getMetadata().getNamespace();
    }

    RouteFormat format() {
        return routeFormat(object);
    }

    private static RouteFormat routeFormat(GenericKubernetesResource object) {
        return Kind.VIRTUAL_SERVICE.kind().equals(object.getKind()) ? new IstioRouteFormat() : new GatewayRouteFormat();
    }

    /** Returns the Service or subset that a backend reference points to, if it is in the app's namespace. */
    Optional<Target> target(JsonNode ref) {
        return format().target(ref)
                .filter(target -> appNamespace.equals(ANY_NAMESPACE)
                        || appNamespace.equals(format().namespace(ref).orElse(namespace())));
    }

    /** The backend references of a rule. */
    List<ObjectNode> refs(JsonNode rule) {
        return JsonTrees.items(rule.path(format().refs()))
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** The weight that gateways use for a reference of this rule. */
    int weight(JsonNode rule, JsonNode ref) {
        return format().weight(ref, rule.path(format().refs()).size() == 1);
    }

    /**
     * Returns the matches of a rule. If the rule has no matches, returns a single empty match, which all requests
     * satisfy.
     */
    ArrayNode matches(JsonNode rule) {
        ArrayNode matches = Json.createArrayNode();
        rule.path(format().matches()).forEach(matches::add);
        return matches.isEmpty() ? matches.add(matches.objectNode()) : matches;
    }

    /** Identifies a rule by its protocol and its matches. */
    String fingerprint(JsonNode rule) {
        return IstioRouteFormat.protocol(rule) + RouteNote.fingerprint(matches(rule));
    }

    /** Whether the rule routes single requests. A tcp or tls rule routes whole connections. */
    static boolean isForRequests(JsonNode rule) {
        return IstioRouteFormat.protocol(rule).isEmpty();
    }

    JsonNode spec() {
        return spec(object);
    }

    /**
     * Returns the Gateways whose entry in the route's status has an outdated {@code observedGeneration}.
     *
     * <p>A controller that was removed leaves stale entries behind. An entry is therefore ignored if another controller
     * has observed the current generation, or if the route no longer references the Gateway.
     *
     * <p>Even a Gateway that has observed the route might not have updated its proxies yet.
     */
    Set<String> unreadBy() {
        Long generation = object.getMetadata().getGeneration();
        Map<String, Long> observedGenerations = new TreeMap<>();
        JsonNode status = JsonTrees.of(object).path("status");
        for (JsonNode parent : status.path("parents")) {
            for (JsonNode condition : parent.path("conditions")) {
                long observed = condition.path("observedGeneration").asLong();
                if (observed > 0) {
                    observedGenerations.merge(parent.at("/parentRef/name").asText(), observed, Math::max);
                }
            }
        }
        observedGenerations.values().removeIf(observedState -> generation == null || observedState >= generation);
        observedGenerations.keySet().retainAll(spec(object).path("parentRefs").findValuesAsText("name"));
        return observedGenerations.keySet();
    }

    /**
     * Returns the error that a Gateway reports for an unsupported value in the route. This is the only way to detect
     * missing support for regular expression matches. The Gateway API has no feature flag for those matches, but a
     * Gateway that does not support them must report the reason {@code UnsupportedValue}.
     */
    Optional<String> unsupported() {
        JsonNode status = JsonTrees.of(object).path("status");
        for (JsonNode parent : status.path("parents")) {
            for (JsonNode condition : parent.path("conditions")) {
                if (condition.path("reason").asText().equals("UnsupportedValue")
                        && condition.path("observedGeneration").asLong() >= generation()) {
                    return Optional.of(
                            "gateway/" + parent.at("/parentRef/name").asText() + " reports an unsupported value: "
                                    + condition.path("message").asText());
                }
            }
        }
        return Optional.empty();
    }

    long generation() {
        Long generation = object.getMetadata().getGeneration();
        return generation == null ? 0 : generation;
    }

    /** Returns a host name that the route matches, or an empty string if the route matches any host. */
    String host() {
        return spec(object).at("/hostnames/0").asText().replace("*", "grey-probe");
    }

    /** The route's parent Gateways. */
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

    /**
     * Returns the Gateway features that the traffic split requires. Each feature maps to advice on how to run the
     * release without that feature.
     */
    Map<String, String> requiredFeatures(Division division) {
        Map<String, String> features = new TreeMap<>();
        if (!Kind.HTTP_ROUTE.kind().equals(object.getKind())) {
            return features;
        }
        if (division.mirror() > 0) {
            features.put(GatewayFeatures.MIRROR, "Remove 'mirror'");
        }
        if (division.mirror() > 0 && division.mirror() < 100) {
            features.put(GatewayFeatures.MIRROR_PART, "Set 'mirror' to 100, or remove it");
        }
        if (division.mirror() > 0 && rules.findValue("requestMirror") != null) {
            features.put(GatewayFeatures.MIRRORS, "The route already mirrors requests. Remove 'mirror'");
        }
        if (division.match().stream().anyMatch(RequestMatch::isQuery)) {
            features.put(GatewayFeatures.QUERY, "Use a header or a cookie in 'match'");
        }
        if (!division.mark().isEmpty()) {
            features.put(
                    GatewayFeatures.BACKEND_HEADERS, "Upgrade the gateway, or release the group without 'traffic'");
        }
        return features;
    }

    /** Returns a copy of the object with the given rules. */
    GenericKubernetesResource with(ArrayNode other) {
        ObjectNode spec = spec(object).deepCopy();
        format().setRules(spec, other);
        return JsonTrees.withSpec(object, spec);
    }

    private static ObjectNode spec(GenericKubernetesResource object) {
        JsonNode spec = JsonTrees.of(object).path("spec");
        return spec instanceof ObjectNode fields ? fields : Json.createObjectNode();
    }
}
