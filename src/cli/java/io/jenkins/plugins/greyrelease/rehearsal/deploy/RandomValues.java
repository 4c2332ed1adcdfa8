package io.jenkins.plugins.greyrelease.rehearsal.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.jenkins.plugins.greyrelease.runtime.Json;

/** Replaces the passwords, certificates and timestamps that a chart generates, so that a rehearsal is reproducible. */
final class RandomValues {
    /** Valid as a name, as a label value and as Base64. */
    private static final String FIXED = "anyvalue";

    private RandomValues() {}

    /** Returns the first rendering of an object, with a fixed value wherever the second rendering differs. */
    static JsonNode fixed(JsonNode first, JsonNode second) {
        return fixed("", first, second);
    }

    private static JsonNode fixed(String path, JsonNode first, JsonNode second) {
        if (first.isObject()) {
            ObjectNode copy = Json.createObjectNode();
            first.properties()
                    .forEach(field -> copy.set(
                            field.getKey(),
                            fixed(path + "/" + field.getKey(), field.getValue(), second.path(field.getKey()))));
            return copy;
        }
        if (first.isArray()) {
            ArrayNode copy = Json.createArrayNode();
            first.forEach(item -> copy.add(fixed(path, item, second.path(copy.size()))));
            return copy;
        }
        // Both renderings can have the same Unix time.
        boolean isUnixTime =
                path.matches(".*/(annotations|labels)/.*") && first.asText().matches("[12]\\d{9}");
        if (!first.isTextual() || first.equals(second) && !isUnixTime) {
            return first;
        }
        // Names keep their constant prefix, so that different objects keep different names.
        String prefix = first.asText().replaceFirst("(?s)^((?:[a-z][a-z0-9]*-)*).*", "$1");
        return TextNode.valueOf(second.asText().startsWith(prefix) ? prefix + FIXED : FIXED);
    }
}
