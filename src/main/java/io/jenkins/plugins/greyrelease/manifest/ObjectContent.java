package io.jenkins.plugins.greyrelease.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts an object to the JSON that a user declares, without the fields that the API server maintains. */
public final class ObjectContent {
    /** The annotation in which {@code kubectl apply} stores the applied file. */
    public static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /** Replaces each value of a Secret wherever the value must not be stored. */
    private static final String WITHHELD = base64("grey-release: value withheld");

    private static final String DATA = "data";

    /** Hiding a shorter value would garble the message, and the gaps would reveal the value. */
    private static final int MIN_HIDDEN_LENGTH = 4;

    private ObjectContent() {}

    /** Returns the declared content. A Secret's {@code stringData} is moved to {@code data}, as the server does. */
    public static ObjectNode of(HasMetadata object) {
        ObjectNode content = Json.valueToTree(object);
        content.remove("status");
        ObjectNode metadata = content.withObjectProperty("metadata");
        metadata.retain("name", "namespace", "labels", "annotations", "finalizers");
        if (metadata.get("annotations") instanceof ObjectNode annotations) {
            annotations.remove(List.of(
                    LAST_APPLIED, "deployment.kubernetes.io/revision", "deprecated.daemonset.template.generation"));
            if (annotations.isEmpty()) {
                metadata.remove("annotations");
            }
        }
        if (isSecret(content) && content.remove("stringData") instanceof ObjectNode texts) {
            texts.properties().forEach(each -> content.withObjectProperty(DATA)
                    .put(each.getKey(), base64(each.getValue().asText())));
        }
        return content;
    }

    public static boolean isSecret(JsonNode content) {
        return content.path("kind").asText().equals(Kind.SECRET.kind())
                && content.path("apiVersion").asText().equals(Kind.SECRET.apiVersion());
    }

    /** Returns a copy in which a Secret has only its keys. Other objects are returned unchanged. */
    public static ObjectNode withheld(ObjectNode content) {
        if (!isSecret(content)) {
            return content;
        }
        ObjectNode copy = content.deepCopy();
        content.path(DATA).fieldNames().forEachRemaining(key -> copy.withObjectProperty(DATA)
                .put(key, WITHHELD));
        return copy;
    }

    /** Whether this is a Secret whose values were removed by {@link #withheld}. */
    public static boolean isWithheld(JsonNode content) {
        return isSecret(content)
                && Json.elements(content.path(DATA))
                        .anyMatch(value -> value.asText().equals(WITHHELD));
    }

    /**
     * Returns a form of a manifest file that can be stored. It describes the same objects, but has no values of
     * Secrets. A file without Secrets is returned unchanged.
     *
     * @throws ManifestException if the file is invalid
     */
    public static String storable(String file, String text, String namespace) {
        List<ObjectNode> objects = Manifests.parse(file, text, namespace).all().stream()
                .map(ObjectContent::of)
                .toList();
        return objects.stream().noneMatch(ObjectContent::isSecret)
                ? text
                : objects.stream().map(each -> withheld(each).toString()).collect(Collectors.joining("\n---\n"));
    }

    /** Hides the values of the given Secrets in an error message. Admission webhooks can quote a rejected object. */
    public static String withoutValues(String message, List<ObjectNode> contents) {
        return contents.stream()
                .flatMap(ObjectContent::secretValues)
                .filter(value -> value.length() >= MIN_HIDDEN_LENGTH)
                .reduce(message, (text, value) -> text.replace(value, Redaction.HIDDEN));
    }

    /** Returns the values of a Secret, both encoded and decoded. Other objects have none. */
    public static Stream<String> secretValues(ObjectNode content) {
        return isSecret(content)
                ? Json.textFields(content.path(DATA)).values().stream()
                        .flatMap(value -> Stream.of(value, decoded(value)))
                : Stream.empty();
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            // The API server rejects such a value, and can only quote it as it is.
            return base64;
        }
    }

    /** Returns the kind and name, such as {@code service/cart}. */
    public static String named(JsonNode content) {
        return content.path("kind").asText().toLowerCase(Locale.ROOT) + "/" + name(content);
    }

    public static String name(JsonNode content) {
        return content.path("metadata").path("name").asText();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
