package io.jenkins.plugins.greyrelease.rehearsal.invariants.routing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Reads an HTTPRoute or GRPCRoute.
 *
 * <p>Matching follows the Gateway API's comments on {@code Hostnames} and {@code Matches} in
 * {@code apis/v1/httproute_types.go} and {@code grpcroute_types.go}. The specification does not define the precedence
 * of paths that are regular expressions. This class ranks them below exact paths and above prefixes.
 */
record GatewayApiReader(String kind, String namespace, String name, String appNamespace) {

    List<Match> read(JsonNode spec) {
        List<Match> matches = new ArrayList<>();
        for (JsonNode json : spec.path("rules")) {
            Rule rule = rule(json);
            for (JsonNode match : RouteFields.itemsOr(json.path("matches"), MissingNode.getInstance())) {
                for (String host : RouteFields.textsOr(spec.path("hostnames"), "*")) {
                    listeners(spec).forEach(listener -> matches.add(match(listener, host, match, rule)));
                }
            }
        }
        return matches;
    }

    /**
     * Returns the listeners to which the route is attached. A route without {@code parentRefs} gets a listener of its
     * own, so that it never competes with another route.
     */
    private List<String> listeners(JsonNode spec) {
        List<String> listeners = new ArrayList<>();
        for (JsonNode parent : spec.path("parentRefs")) {
            String section =
                    parent.path("sectionName").asText(parent.path("port").asText());
            listeners.add(kind + "s of " + parent.path("kind").asText("Gateway") + " "
                    + parent.path("namespace").asText(namespace) + "/"
                    + parent.path("name").asText()
                    + (section.isEmpty() ? "" : RoutingTable.SECTION + section));
        }
        return listeners.isEmpty() ? List.of(kind + "/" + name) : listeners;
    }

    private Rule rule(JsonNode json) {
        double total = 0;
        for (JsonNode ref : json.path("backendRefs")) {
            total += ref.path("weight").asInt(1);
        }
        List<Rule.Destination> destinations = new ArrayList<>();
        for (JsonNode ref : json.path("backendRefs")) {
            int weight = ref.path("weight").asInt(1);
            if (weight > 0) {
                JsonNode settings = RouteFields.withoutLane(
                        RouteFields.without(ref, "group", "kind", "namespace", "name", "port", "weight"));
                destinations.add(
                        new Rule.Destination(service(ref), "", ref.path("port").asInt(), weight / total, settings));
            }
        }
        ObjectNode settings = RouteFields.without(json, "name", "matches", "backendRefs");
        return new Rule(kind, name, json.path("name").asText(), settings, destinations);
    }

    private String service(JsonNode ref) {
        String backendKind = ref.path("kind").asText("Service");
        String backendNamespace = ref.path("namespace").asText(namespace);
        boolean local = backendKind.equals("Service")
                && ref.path("group").asText().isEmpty()
                && backendNamespace.equals(appNamespace);
        return ref.path("name").asText() + (local ? "" : "." + backendNamespace + " (" + backendKind + ")");
    }

    private Match match(String listener, String host, JsonNode json, Rule rule) {
        List<Condition> conditions = new ArrayList<>(List.of(Condition.host(host)));
        for (JsonNode header : json.path("headers")) {
            String attribute = "header " + header.path("name").asText().toLowerCase(Locale.ROOT);
            conditions.add(condition(attribute, header, "value"));
        }
        int headers = json.path("headers").size();
        if (kind.equals("GRPCRoute")) {
            JsonNode method = json.path("method");
            for (String field : List.of("service", "method")) {
                if (method.has(field)) {
                    conditions.add(condition(field, method, field));
                }
            }
            int[] rank = {RouteFields.hostRank(host), length(method, "service"), length(method, "method"), headers};
            return new Match(listener, conditions, rank, rule);
        }
        json.path("queryParams")
                .forEach(query ->
                        conditions.add(condition("query " + query.path("name").asText(), query, "value")));
        if (json.has("method")) {
            conditions.add(Condition.exact(Condition.METHOD, json.get("method").asText()));
        }
        String type = json.path("path").path("type").asText("PathPrefix");
        String path = json.path("path").path("value").asText("/");
        conditions.add(
                type.equals("PathPrefix")
                        ? Condition.pathPrefix(path)
                        : condition(Condition.PATH, json.path("path"), "value"));
        int[] rank = {
            RouteFields.hostRank(host),
            List.of("PathPrefix", "RegularExpression", "Exact").indexOf(type),
            path.length(),
            json.has("method") ? 1 : 0,
            headers,
            json.path("queryParams").size()
        };
        return new Match(listener, conditions, rank, rule);
    }

    private static int length(JsonNode json, String field) {
        return json.path(field).asText().length();
    }

    private static Condition condition(String attribute, JsonNode json, String field) {
        String value = json.path(field).asText();
        return json.path("type").asText().equals("RegularExpression")
                ? Condition.regex(attribute, value)
                : Condition.exact(attribute, value);
    }
}
