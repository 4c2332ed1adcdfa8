package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;

/** Visits the fields of an object that can hold the address of a Service. */
final class AddressFields {

    private AddressFields() {}

    /** Passes the key and the text of each field to the visitor. */
    static void read(ObjectNode object, BiConsumer<String, String> visitor) {
        rewritten(object, (key, text) -> {
            visitor.accept(key, text);
            return text;
        });
    }

    /** Returns a copy in which the function has chosen the text of each field, given its key and its text. */
    static ObjectNode rewritten(ObjectNode object, BinaryOperator<String> change) {
        ObjectNode copy = object.deepCopy();
        for (ObjectNode container : Contents.containers(copy)) {
            container
                    .path("env")
                    .forEach(variable ->
                            field(variable, "value", variable.path("name").asText(), change));
            for (String list : List.of("command", "args")) {
                if (container.get(list) instanceof ArrayNode words) {
                    for (int i = 0; i < words.size(); i++) {
                        words.set(
                                i,
                                change.apply(
                                        words.path(i - 1).asText(), words.get(i).asText()));
                    }
                }
            }
        }
        field(copy.path("spec"), "externalName", "", change);
        BinaryOperator<String> data =
                ObjectContent.isSecret(copy) ? (key, value) -> encoded(key, value, change) : change;
        Json.textFields(copy.path("data")).keySet().forEach(key -> field(copy.path("data"), key, key, data));
        return copy;
    }

    private static void field(JsonNode parent, String field, String key, BinaryOperator<String> change) {
        if (parent instanceof ObjectNode object && object.path(field).isTextual()) {
            object.put(field, change.apply(key, object.get(field).asText()));
        }
    }

    /** Leaves binary values alone, because a change in length would corrupt a key store. */
    private static String encoded(String key, String base64, BinaryOperator<String> change) {
        String text;
        try {
            text = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            // The API server reports the invalid value.
            return base64;
        }
        return text.indexOf('\uFFFD') >= 0 || text.indexOf(0) >= 0
                ? base64
                : Base64.getEncoder().encodeToString(change.apply(key, text).getBytes(StandardCharsets.UTF_8));
    }
}
