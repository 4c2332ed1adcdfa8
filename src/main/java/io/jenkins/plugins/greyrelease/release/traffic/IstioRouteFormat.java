package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** VirtualServices of Istio. */
record IstioRouteFormat() implements RouteFormat {
    private static final String MIRRORS = "mirrors";
    private static final String LANE_HEADER = TrafficPolicy.LANE_HEADER.toLowerCase(Locale.ROOT);
    private static final String HTTP = "http";
    private static final List<String> CONNECTIONS = List.of("tcp", "tls");

    /**
     * The field that records which list a tcp or tls rule came from. All three lists have the same destinations and
     * weights, so a release treats them as one list. The field is never sent to the cluster.
     */
    private static final String PROTOCOL = "@protocol";

    /** Matches {@code cart}, {@code cart.shop} and {@code cart.shop.svc.cluster.local}. */
    private static final Pattern HOST = Pattern.compile("(?<service>[^.]+)(\\.(?<namespace>[^.]+)(\\.svc(\\..+)?)?)?");

    @Override
    public ArrayNode rules(JsonNode spec) {
        ArrayNode rules = Json.createArrayNode();
        spec.path(HTTP).forEach(rule -> rules.add(rule.<JsonNode>deepCopy()));
        for (String protocol : CONNECTIONS) {
            spec.path(protocol)
                    .forEach(rule -> rules.add(rule.<ObjectNode>deepCopy().put(PROTOCOL, protocol)));
        }
        return rules;
    }

    @Override
    public void setRules(ObjectNode spec, ArrayNode rules) {
        Stream.concat(Stream.of(HTTP), CONNECTIONS.stream()).filter(spec::has).forEach(spec::putArray);
        for (JsonNode rule : rules) {
            spec.withArray(rule.path(PROTOCOL).asText(HTTP))
                    .add(rule.<ObjectNode>deepCopy().<ObjectNode>without(PROTOCOL));
        }
    }

    /** Returns {@code tcp} or {@code tls}, or an empty string for a rule that routes HTTP requests. */
    static String protocol(JsonNode rule) {
        return rule.path(PROTOCOL).asText();
    }

    @Override
    public String matches() {
        return "match";
    }

    @Override
    public String refs() {
        return "route";
    }

    @Override
    public boolean isInOrder() {
        return true;
    }

    @Override
    public Optional<Target> target(JsonNode ref) {
        return hostPart(ref, "service")
                .map(service ->
                        new Target(service, ref.at("/destination/subset").asText()));
    }

    /** Istio resolves a short host name in the namespace of the VirtualService, not in that of the Service. */
    @Override
    public Optional<String> namespace(JsonNode ref) {
        return hostPart(ref, "namespace");
    }

    private static Optional<String> hostPart(JsonNode ref, String group) {
        Matcher parts = HOST.matcher(ref.at("/destination/host").asText());
        return parts.matches() ? Optional.ofNullable(parts.group(group)) : Optional.empty();
    }

    /** The name of the Service that a host refers to, or empty if the host is not in the given namespace. */
    static Optional<String> service(String host, String namespace) {
        Matcher parts = HOST.matcher(host);
        boolean isInNamespace = parts.matches()
                && (parts.group("namespace") == null || parts.group("namespace").equals(namespace));
        return isInNamespace ? Optional.of(parts.group("service")) : Optional.empty();
    }

    /** Replaces the Service name in a host and keeps the suffix. */
    static String host(String host, String service) {
        return host.replaceFirst("^[^.]+", service);
    }

    @Override
    public int port(JsonNode ref) {
        return ref.at("/destination/port/number").asInt();
    }

    /**
     * Returns the weight of a destination. A missing weight counts as 0, unless this is the rule's only destination,
     * which always gets all requests.
     */
    @Override
    public int weight(JsonNode ref, boolean isAlone) {
        return Math.max(ref.path("weight").asInt(0), isAlone ? 1 : 0);
    }

    @Override
    public List<HeaderMatch> conditions(JsonNode match) {
        return Stream.of(false, true)
                .flatMap(isQuery -> match.path(HeaderMatch.field(isQuery)).properties().stream()
                        .map(each -> new HeaderMatch(
                                isQuery,
                                each.getKey(),
                                each.getValue().path("exact").asText(),
                                !each.getValue().has("exact"))))
                .toList();
    }

    @Override
    public JsonNode without(JsonNode match, HeaderMatch condition) {
        ObjectNode copy = match.deepCopy();
        String field = HeaderMatch.field(condition.isQuery());
        if (copy.get(field) instanceof ObjectNode conditions) {
            conditions.remove(condition.name());
            if (conditions.isEmpty()) {
                copy.remove(field);
            }
        }
        return copy;
    }

    @Override
    public ObjectNode to(ObjectNode ref, String service) {
        ObjectNode copy = ref.deepCopy();
        ObjectNode to = (ObjectNode) copy.get("destination");
        to.put("host", host(to.path("host").asText(), service));
        return copy;
    }

    @Override
    public void mirror(ObjectNode rule, ObjectNode ref, int percent) {
        ObjectNode mirror = rule.withArray(MIRRORS).addObject();
        mirror.set("destination", ref.get("destination"));
        mirror.putObject("percentage").put("value", percent);
    }

    @Override
    public void unmirror(ObjectNode rule, Predicate<JsonNode> isOurs) {
        RouteFormat.removeIf(rule, MIRRORS, isOurs);
    }

    /** Adds a condition to a match. Header names are converted to lower case, as Istio requires. */
    @Override
    public void addCondition(ObjectNode match, HeaderMatch condition) {
        match.withObject("/" + HeaderMatch.field(condition.isQuery()))
                .putObject(
                        condition.isQuery()
                                ? condition.name()
                                : condition.name().toLowerCase(Locale.ROOT))
                .put(condition.isPattern() ? "regex" : "exact", condition.value());
    }

    @Override
    public void mark(ObjectNode ref, String value) {
        ObjectNode changes = ref.withObject("/headers/request");
        if (value.isEmpty()) {
            changes.withArray("remove").add(LANE_HEADER);
        } else {
            changes.withObject("/set").put(LANE_HEADER, value);
        }
    }

    @Override
    public void unmark(ObjectNode ref) {
        if (ref.at("/headers/request") instanceof ObjectNode changes && !changes.isEmpty()) {
            RouteFormat.removeIf(changes, "remove", name -> name.asText().equals(LANE_HEADER));
            if (changes.get("set") instanceof ObjectNode set && set.remove(LANE_HEADER) != null && set.isEmpty()) {
                changes.remove("set");
            }
            ObjectNode headers = (ObjectNode) ref.get("headers");
            if (changes.isEmpty()) {
                headers.remove("request");
            }
            if (headers.isEmpty()) {
                ref.remove("headers");
            }
        }
    }
}
