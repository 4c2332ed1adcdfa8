package io.jenkins.plugins.greyrelease.manifest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * All objects that a release applies for one app in one cluster.
 *
 * @param source the directory or file, as the user specified it
 * @param objects the objects in file order, each with its namespace
 */
public record ManifestSet(String source, List<HasMetadata> objects) {
    public ManifestSet {
        objects = List.copyOf(objects);
    }

    /** Returns the workloads that are released in batches. */
    public List<HasMetadata> releasable() {
        return objects.stream()
                .filter(each -> WorkloadKind.of(each).isPresent())
                .toList();
    }

    /** Returns the workload with this name. If several kinds share the name, only the first kind can be the app. */
    public Optional<HasMetadata> app(String name) {
        return releasable().stream()
                .filter(each -> each.getMetadata().getName().equals(name))
                .min(Comparator.comparing(each -> WorkloadKind.of(each).orElseThrow()));
    }

    /** Returns the value of the parameter {@code app} for each workload in a namespace that can be the app. */
    public List<String> apps(String namespace) {
        return releasable().stream()
                .filter(each -> namespace.equals(each.getMetadata().getNamespace()))
                .map(each -> each.getMetadata().getName())
                .distinct()
                .map(name ->
                        WorkloadKind.of(app(name).orElseThrow()).orElseThrow().app(name))
                .toList();
    }

    /** Whether a release sets and pins the images of this object: a {@link WorkloadKind}, a Job or a CronJob. */
    public static boolean isWorkload(HasMetadata object) {
        return WorkloadKind.of(object).isPresent() || object instanceof Job || object instanceof CronJob;
    }

    /** Returns the objects for which {@link #isWorkload} is true. */
    public List<HasMetadata> workloads() {
        return objects.stream().filter(ManifestSet::isWorkload).toList();
    }

    /** Returns a copy in which the function has replaced the pod template of each of the {@link #workloads}. */
    public ManifestSet withTemplates(UnaryOperator<PodTemplateSpec> change) {
        return new ManifestSet(
                source,
                objects.stream()
                        .map(each -> isWorkload(each) ? PodTemplateField.replaced(each, change) : each)
                        .toList());
    }

    /** Returns the objects as a JSON array, without the values of Secrets. */
    public String storable() {
        return Json.createArrayNode()
                .addAll(objects.stream()
                        .map(ObjectContent::of)
                        .map(ObjectContent::withheld)
                        .toList())
                .toString();
    }

    /** Parses the result of {@link #storable}. The returned set has the same {@link #hash} as the original. */
    public static ManifestSet ofStored(String source, String json) {
        try {
            List<HasMetadata> objects = new ArrayList<>();
            for (JsonNode content : Json.readTree(json)) {
                Optional<Kind<?>> kind = KnownKinds.find(
                        content.path("apiVersion").asText(),
                        content.path("kind").asText());
                Class<? extends HasMetadata> type =
                        kind.isPresent() ? kind.get().type() : GenericKubernetesResource.class;
                objects.add(ManifestJson.MAPPER.treeToValue(content, type));
            }
            return new ManifestSet(source, objects);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the stored objects of '" + source + "' are not valid JSON", e);
        }
    }

    /** Whether a Secret lacks its values, because this set was read with {@link #ofStored}. */
    public boolean hasWithheldValues() {
        return objects.stream().map(ObjectContent::of).anyMatch(ObjectContent::isWithheld);
    }

    /**
     * Returns a hash of the content that does not depend on the order of objects or fields. The values of Secrets are
     * left out, because the hash is published and could be used to guess them. Plan hashes include this hash, so never
     * change how it is computed.
     */
    public String hash() {
        String text = objects.stream()
                .map(each ->
                        sorted(ObjectContent.withheld(ObjectContent.of(each))).toString())
                .sorted()
                .collect(Collectors.joining("\n"));
        return Hashes.sha256(text).substring(0, 16);
    }

    private static JsonNode sorted(JsonNode node) {
        if (node.isArray()) {
            return Json.createArrayNode()
                    .addAll(Json.elements(node).map(ManifestSet::sorted).toList());
        }
        Map<String, JsonNode> fields = new TreeMap<>();
        node.properties().forEach(field -> fields.put(field.getKey(), sorted(field.getValue())));
        return node.isObject() ? Json.createObjectNode().setAll(fields) : node;
    }

    /** Omits the objects, because they can contain secrets. */
    @Override
    public String toString() {
        return source;
    }
}
