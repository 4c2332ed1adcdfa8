package io.jenkins.plugins.greyrelease.rehearsal.invariants.routing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the http, tcp and tls rules of a VirtualService. For each protocol, the first matching rule applies.
 *
 * <p>The behaviour follows Istio's {@code pilot/pkg/networking/core/route/route.go}. Rules after a catch-all rule are
 * unreachable. When a gateway merges several VirtualServices for one host, all catch-all rules are moved to the end.
 */
record IstioReader(String namespace, String name, String appNamespace) {
    private static final String MESH = "mesh";

    List<Match> read(JsonNode spec) {
        return Stream.of("http", "tcp", "tls")
                .flatMap(protocol -> read(spec, protocol).stream())
                .toList();
    }

    private List<Match> read(JsonNode spec, String protocol) {
        List<Match> matches = new ArrayList<>();
        boolean isHttp = protocol.equals("http");
        boolean reachable = true;
        for (JsonNode json : spec.path(protocol)) {
            Rule rule = rule(json);
            for (JsonNode match : RouteFields.itemsOr(json.path("match"), MissingNode.getInstance())) {
                List<Condition> conditions = conditions(match);
                for (String gateway : RouteFields.textsOr(spec.path("gateways"), MESH)) {
                    // A VirtualService without hosts is a delegate. It competes with no other VirtualService.
                    for (String host : RouteFields.textsOr(spec.path("hosts"), "delegate " + name)) {
                        String listener =
                                (isHttp ? "host " : protocol + " host ") + service(host) + " of " + qualified(gateway);
                        int[] rank = {isHttp && conditions.isEmpty() && !gateway.equals(MESH) ? 0 : 1};
                        matches.add(new Match(reachable ? listener : RoutingTable.UNREACHABLE, conditions, rank, rule));
                    }
                }
                reachable &= !conditions.isEmpty();
            }
        }
        return matches;
    }

    /** Istio resolves a host without a dot in the namespace of the VirtualService. */
    private String service(String host) {
        return RouteFields.service(host.contains(".") ? host : host + "." + namespace, appNamespace);
    }

    private String qualified(String gateway) {
        return gateway.equals(MESH) || gateway.contains("/") ? gateway : namespace + "/" + gateway;
    }

    /**
     * Parses a rule. If the rule has only one destination, Istio ignores the weight. If it has several destinations, a
     * missing weight counts as 0.
     */
    private Rule rule(JsonNode json) {
        JsonNode route = json.path("route");
        double total = 0;
        for (JsonNode each : route) {
            total += each.path("weight").asInt(0);
        }
        List<Rule.Destination> destinations = new ArrayList<>();
        for (JsonNode each : route) {
            int weight = each.path("weight").asInt(0);
            if (weight > 0 || route.size() == 1) {
                JsonNode destination = each.path("destination");
                destinations.add(new Rule.Destination(
                        service(destination.path("host").asText()),
                        destination.path("subset").asText(),
                        destination.path("port").path("number").asInt(),
                        route.size() == 1 ? 1 : weight / total,
                        RouteFields.withoutLane(RouteFields.without(each, "destination", "weight"))));
            }
        }
        JsonNode settings = RouteFields.without(json, "name", "match", "route");
        return new Rule("VirtualService", name, json.path("name").asText(), settings, destinations);
    }

    private static List<Condition> conditions(JsonNode match) {
        List<Condition> conditions = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : match.properties()) {
            JsonNode value = field.getValue();
            switch (field.getKey()) {
                case "name", "statPrefix", "ignoreUriCase" -> {
                    // These fields are not conditions. ignoreUriCase has no effect here, because sample requests use
                    // the same letter case as the route.
                }
                case "uri" -> {
                    if (!value.path("prefix").asText().equals("/")) {
                        conditions.add(condition(Condition.PATH, value));
                    }
                }
                case "method", "authority", "scheme" -> conditions.add(condition(field.getKey(), value));
                case "headers" -> value.properties().forEach(each -> conditions.add(header(each)));
                case "withoutHeaders" ->
                    value.properties()
                            .forEach(each -> conditions.add(header(each).negated()));
                case "queryParams" ->
                    value.properties()
                            .forEach(each -> conditions.add(condition("query " + each.getKey(), each.getValue())));
                default -> conditions.add(Condition.exact(field.getKey(), value.toString()));
            }
        }
        return conditions;
    }

    private static Condition header(Map.Entry<String, JsonNode> header) {
        return condition("header " + header.getKey().toLowerCase(Locale.ROOT), header.getValue());
    }

    /**
     * Converts an Istio {@code StringMatch} to a condition. An empty match only requires that the attribute is present.
     */
    private static Condition condition(String attribute, JsonNode match) {
        if (match.has("exact")) {
            return Condition.exact(attribute, match.get("exact").asText());
        }
        return match.has("regex")
                ? Condition.regex(attribute, match.get("regex").asText())
                : Condition.prefix(attribute, match.path("prefix").asText());
    }
}
