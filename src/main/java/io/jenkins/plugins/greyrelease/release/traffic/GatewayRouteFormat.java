package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** HTTPRoutes and GRPCRoutes of the Gateway API. */
record GatewayRouteFormat() implements RouteFormat {
    private static final String RULES = "rules";
    private static final String FILTERS = "filters";
    private static final String HEADER_FILTER = "RequestHeaderModifier";
    private static final String MIRROR = "RequestMirror";

    @Override
    public ArrayNode rules(JsonNode spec) {
        return spec.get(RULES) instanceof ArrayNode rules ? rules.deepCopy() : Json.createArrayNode();
    }

    @Override
    public void setRules(ObjectNode spec, ArrayNode rules) {
        spec.set(RULES, rules);
    }

    @Override
    public String matches() {
        return "matches";
    }

    @Override
    public String refs() {
        return "backendRefs";
    }

    @Override
    public boolean isInOrder() {
        return false;
    }

    @Override
    public Optional<Target> target(JsonNode ref) {
        boolean plain = ref.path("kind").asText("Service").equals("Service")
                && ref.path("group").asText("").isEmpty();
        return plain ? Optional.of(Target.of(ref.path("name").asText())) : Optional.empty();
    }

    @Override
    public Optional<String> namespace(JsonNode ref) {
        return Optional.ofNullable(ref.path("namespace").textValue());
    }

    @Override
    public int port(JsonNode ref) {
        return ref.path("port").asInt();
    }

    @Override
    public int weight(JsonNode ref, boolean isAlone) {
        return ref.path("weight").asInt(1);
    }

    @Override
    public List<HeaderMatch> conditions(JsonNode match) {
        return Stream.of(false, true)
                .flatMap(isQuery ->
                        JsonTrees.items(match.path(HeaderMatch.field(isQuery))).map(each -> condition(each, isQuery)))
                .toList();
    }

    private static HeaderMatch condition(JsonNode node, boolean isQuery) {
        return new HeaderMatch(
                isQuery,
                node.path("name").asText(),
                node.path("value").asText(),
                !node.path("type").asText("Exact").equals("Exact"));
    }

    @Override
    public JsonNode without(JsonNode match, HeaderMatch condition) {
        ObjectNode copy = match.deepCopy();
        boolean isQuery = condition.isQuery();
        RouteFormat.removeIf(copy, HeaderMatch.field(isQuery), each -> condition.hasSameName(condition(each, isQuery)));
        return copy;
    }

    @Override
    public ObjectNode to(ObjectNode ref, String service) {
        return ref.deepCopy().put("name", service);
    }

    /**
     * Adds a mirror filter to the rule. The percentage is omitted when all requests are mirrored, because not every
     * Gateway supports that field.
     */
    @Override
    public void mirror(ObjectNode rule, ObjectNode ref, int percent) {
        ObjectNode mirror =
                rule.withArray(FILTERS).addObject().put("type", MIRROR).putObject("requestMirror");
        ObjectNode service = mirror.putObject("backendRef").setAll(ref);
        service.remove(List.of("weight", FILTERS));
        if (percent < 100) {
            mirror.put("percent", percent);
        }
    }

    @Override
    public void unmirror(ObjectNode rule, Predicate<JsonNode> isOurs) {
        RouteFormat.removeIf(
                rule,
                FILTERS,
                filter -> filter.path("type").asText().equals(MIRROR)
                        && isOurs.test(filter.at("/requestMirror/backendRef")));
    }

    @Override
    public void addCondition(ObjectNode match, HeaderMatch condition) {
        match.withArray(HeaderMatch.field(condition.isQuery()))
                .addObject()
                .put("type", condition.isPattern() ? "RegularExpression" : "Exact")
                .put("name", condition.name())
                .put("value", condition.value());
    }

    /** A reference can have only one filter of this type, so an existing filter is extended. */
    @Override
    public void mark(ObjectNode ref, String value) {
        ObjectNode changes = headerChanges(ref).orElseGet(() -> ref.withArray(FILTERS)
                .addObject()
                .put("type", HEADER_FILTER)
                .putObject("requestHeaderModifier"));
        if (value.isEmpty()) {
            changes.withArray("remove").add(TrafficPolicy.LANE_HEADER);
        } else {
            changes.withArray("set")
                    .addObject()
                    .put("name", TrafficPolicy.LANE_HEADER)
                    .put("value", value);
        }
    }

    @Override
    public void unmark(ObjectNode ref) {
        headerChanges(ref).filter(changes -> !changes.isEmpty()).ifPresent(changes -> {
            RouteFormat.removeIf(changes, "remove", name -> name.asText().equals(TrafficPolicy.LANE_HEADER));
            RouteFormat.removeIf(
                    changes, "set", header -> header.path("name").asText().equals(TrafficPolicy.LANE_HEADER));
            RouteFormat.removeIf(
                    ref,
                    FILTERS,
                    filter -> changes.isEmpty() && filter.path("type").asText().equals(HEADER_FILTER));
        });
    }

    private static Optional<ObjectNode> headerChanges(ObjectNode ref) {
        return JsonTrees.items(ref.path(FILTERS))
                .map(filter -> filter.path("requestHeaderModifier"))
                .flatMap(changes -> changes instanceof ObjectNode object ? Stream.of(object) : Stream.empty())
                .findFirst();
    }
}
