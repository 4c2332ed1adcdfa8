package io.jenkins.plugins.greyrelease.rehearsal.invariants.routing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Helpers for reading the JSON of routes and policies. */
public final class RouteFields {
    private static final Pattern CLUSTER_DOMAIN = Pattern.compile("\\.svc(\\.cluster\\.local)?\\.?$");

    private RouteFields() {}

    /** A shallow copy of an object without the given fields. */
    public static ObjectNode without(JsonNode object, String... fields) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        object.properties().forEach(field -> copy.set(field.getKey(), field.getValue()));
        return copy.remove(List.of(fields));
    }

    /**
     * Converts a host to a Service name if the host refers to a Service in this namespace. For any other host, the
     * returned name contains a dot.
     */
    public static String service(String host, String namespace) {
        String name = CLUSTER_DOMAIN.matcher(host).replaceFirst("");
        String suffix = "." + namespace;
        return name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : name;
    }

    /** Returns an object's name, preceded by its namespace and a slash unless that is the app's namespace. */
    public static String relativeName(String namespace, String name, String appNamespace) {
        return namespace.equals(appNamespace) ? name : namespace + "/" + name;
    }

    /** Returns the items of an array. If the array is empty, returns a list that contains only {@code fallback}. */
    static List<JsonNode> itemsOr(JsonNode array, JsonNode fallback) {
        List<JsonNode> items = new ArrayList<>();
        array.forEach(items::add);
        return items.isEmpty() ? List.of(fallback) : items;
    }

    /** Returns the strings in an array. If the array is empty, returns a list that contains only {@code fallback}. */
    static List<String> textsOr(JsonNode array, String fallback) {
        return itemsOr(array, JsonNodeFactory.instance.textNode(fallback)).stream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Ranks an exact host name above any wildcard, and a longer wildcard above a shorter one. */
    static int hostRank(String host) {
        return host.startsWith("*") ? host.length() : Integer.MAX_VALUE;
    }

    /**
     * Returns the settings of a backend without changes to the lane header, which a release group may set and remove.
     * Containers that held nothing else are left out too.
     */
    static JsonNode withoutLane(JsonNode settings) {
        if (settings.isArray()) {
            ArrayNode items = JsonNodeFactory.instance.arrayNode();
            for (JsonNode item : settings) {
                JsonNode rest = withoutLane(item);
                boolean isEmptyFilter = !rest.equals(item) && rest.size() == 1 && rest.has("type");
                if (!isLane(item.path("name").asText(item.asText())) && !isEmptyFilter) {
                    items.add(rest);
                }
            }
            return items;
        }
        if (!settings.isObject()) {
            return settings;
        }
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        settings.properties().forEach(field -> {
            JsonNode rest = withoutLane(field.getValue());
            if (!isLane(field.getKey()) && (!rest.isEmpty() || rest.equals(field.getValue()))) {
                fields.set(field.getKey(), rest);
            }
        });
        return fields;
    }

    private static boolean isLane(String header) {
        return header.equalsIgnoreCase("X-Grey-Lane");
    }
}
