package io.jenkins.plugins.greyrelease.deploy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.yaml.KubernetesValues;
import io.jenkins.plugins.greyrelease.yaml.YamlException;
import io.jenkins.plugins.greyrelease.yaml.YamlReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses a rendered chart as leniently as Helm does. Public charts have duplicate keys, nulls and unknown fields. */
public final class ChartObjects {

    private ChartObjects() {}

    /** @throws DeployException if the text is not a valid manifest */
    public static List<HasMetadata> parse(String manifest, String namespace) {
        try {
            return YamlReader.documents(manifest).stream()
                    .flatMap(document -> document.root().stream())
                    .flatMap(root -> Stream.ofNullable(KubernetesValues.tree(root)))
                    .map(tree -> Json.<JsonNode>valueToTree(tree))
                    .flatMap(node -> node.path("kind").asText().endsWith("List") && node.has("items")
                            ? Json.elements(node.get("items"))
                            : Stream.of(node))
                    .filter(node -> node.hasNonNull("kind"))
                    .map(node -> typed((ObjectNode) node, namespace))
                    .toList();
        } catch (YamlException e) {
            throw DeployException.failed(
                    "line " + e.line() + " of the rendered chart is not valid YAML. Inspect it with 'helm template'");
        }
    }

    private static HasMetadata typed(ObjectNode object, String namespace) {
        String apiVersion = object.path("apiVersion").asText();
        Optional<Kind<?>> kind = KnownKinds.find(apiVersion, object.path("kind").asText())
                .filter(known -> known.apiVersion().equals(apiVersion));
        removeNulls(object);
        if (object.at("/metadata/namespace").asText().isEmpty()) {
            object.withObjectProperty("metadata").put("namespace", namespace);
        }
        Class<? extends HasMetadata> type = kind.isPresent() ? kind.get().type() : GenericKubernetesResource.class;
        try {
            return ManifestJson.MAPPER.treeToValue(object, type);
        } catch (JsonProcessingException e) {
            // Do not pass on the parser's message, which can quote a secret.
            throw DeployException.failed(ObjectContent.named(object) + " of the rendered chart has an invalid value"
                    + (e instanceof JsonMappingException mapping ? " at " + ManifestJson.path(mapping) : ""));
        }
    }

    private static void removeNulls(JsonNode node) {
        node.properties().removeIf(field -> field.getValue().isNull());
        node.forEach(ChartObjects::removeNulls);
    }
}
