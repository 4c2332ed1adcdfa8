package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.MapMaker;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads and changes custom resources as JSON trees. */
final class JsonTrees {
    /**
     * Caches the tree of each informer object by identity, because each decision reads it several times. Neither the
     * objects nor the trees are modified in place.
     */
    private static final Map<GenericKubernetesResource, JsonNode> TREES =
            new MapMaker().weakKeys().makeMap();

    private JsonTrees() {}

    /** The spec and status of an object. The caller must not change the tree. */
    static JsonNode of(GenericKubernetesResource object) {
        return TREES.computeIfAbsent(object, first -> Json.valueToTree(first.getAdditionalProperties()));
    }

    /** Returns a copy of the object with the given spec. */
    static GenericKubernetesResource withSpec(GenericKubernetesResource object, JsonNode spec) {
        Map<String, Object> properties = new LinkedHashMap<>(object.getAdditionalProperties());
        properties.put("spec", Json.convertValue(spec, Map.class));
        return new GenericKubernetesResourceBuilder(object)
                .withAdditionalProperties(properties)
                .build();
    }

    /** Streams the items of an array. A missing node gives an empty stream. */
    static Stream<JsonNode> items(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    /** Converts an object with string values, such as labels, to a map. */
    static Map<String, String> strings(JsonNode object) {
        Map<String, String> strings = new TreeMap<>();
        object.properties()
                .forEach(each -> strings.put(each.getKey(), each.getValue().asText()));
        return strings;
    }
}
