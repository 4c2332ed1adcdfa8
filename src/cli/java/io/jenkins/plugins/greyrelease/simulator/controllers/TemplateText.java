package io.jenkins.plugins.greyrelease.simulator.controllers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * Serializes and hashes pod templates. The hash uses the same algorithm (32-bit FNV-1a) and alphabet as Kubernetes, but
 * the template is serialized differently. The names of ReplicaSets and ControllerRevisions therefore differ from those
 * in a real cluster.
 */
public final class TemplateText {
    private static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

    private TemplateText() {}

    /** Hashes a {@linkplain #canonical canonical} template and the collision count, which may be null. */
    public static String hash(String canonical, Integer collisions) {
        String text = canonical + (collisions == null ? "" : "#" + collisions);
        int hash = 0x811c9dc5;
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (each & 0xff)) * 0x01000193;
        }
        StringBuilder name = new StringBuilder();
        for (char digit : Integer.toUnsignedString(hash).toCharArray()) {
            name.append(ALPHABET.charAt(digit % ALPHABET.length()));
        }
        return name.toString();
    }

    /** Serializes a template with sorted keys. Absent and empty values give the same text. */
    public static String canonical(JsonNode template) {
        try {
            return Json.writeValueAsString(stripped(template));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("pod template cannot be written as JSON", e);
        }
    }

    private static JsonNode stripped(JsonNode node) {
        if (node instanceof ObjectNode object) {
            TreeMap<String, JsonNode> fields = new TreeMap<>();
            for (Map.Entry<String, JsonNode> each : object.properties()) {
                JsonNode value = stripped(each.getValue());
                if (!value.isNull() && !(value.isContainerNode() && value.isEmpty())) {
                    fields.put(each.getKey(), value);
                }
            }
            ObjectNode result = Json.createObjectNode();
            fields.forEach(result::set);
            return result;
        }
        if (node instanceof ArrayNode array) {
            ArrayNode result = Json.createArrayNode();
            array.forEach(each -> result.add(stripped(each)));
            return result;
        }
        return node;
    }
}
