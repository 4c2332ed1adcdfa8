package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads fields from the declared content of objects; see {@link ObjectContent}. */
final class Contents {

    private Contents() {}

    static boolean is(JsonNode object, Kind<?> kind) {
        return object.path("kind").asText().equals(kind.kind())
                && object.path("apiVersion").asText().equals(kind.apiVersion());
    }

    static boolean isWorkload(JsonNode object) {
        return object.at("/spec/template/spec").isObject();
    }

    /** Whether this is a Secret that Kubernetes fills with the token of a service account. */
    static boolean isToken(JsonNode object) {
        return object.path("type").asText().equals("kubernetes.io/service-account-token");
    }

    /** Whether this is a Service that is only another name for a host. */
    static boolean isAlias(JsonNode service) {
        return service.at("/spec/type").asText().equals("ExternalName");
    }

    static Map<String, String> podLabels(JsonNode workload) {
        return Json.textFields(workload.at("/spec/template/metadata/labels"));
    }

    /** The containers, followed by the init containers. */
    static List<ObjectNode> containers(JsonNode workload) {
        return Stream.of("containers", "initContainers")
                .flatMap(list -> Json.elements(workload.at("/spec/template/spec/" + list)))
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** All volume claims that an object is or creates. */
    static List<ObjectNode> claims(JsonNode object) {
        return Stream.of(
                        Stream.of(object).filter(each -> is(each, Kind.PVC)),
                        Json.elements(object.at("/spec/volumeClaimTemplates")),
                        Json.elements(object.at("/spec/template/spec/volumes"))
                                .map(volume -> volume.at("/ephemeral/volumeClaimTemplate")))
                .flatMap(each -> each)
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** Ignores the version to which a blue-green release has pinned the Service. */
    static boolean selects(JsonNode service, JsonNode workload) {
        Map<String, String> selector = new TreeMap<>(Json.textFields(service.at("/spec/selector")));
        selector.remove(TemplateHash.POD_TEMPLATE_HASH);
        return !isAlias(service)
                && !selector.isEmpty()
                && podLabels(workload).entrySet().containsAll(selector.entrySet());
    }

    static PodTemplateSpec template(JsonNode workload) {
        return ManifestJson.MAPPER.convertValue(workload.at("/spec/template"), PodTemplateSpec.class);
    }

    /** Returns an object with only a kind and a name. */
    static ObjectNode empty(Kind<?> kind, String name) {
        ObjectNode object =
                Json.createObjectNode().put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        object.putObject("metadata").put("name", name);
        return object;
    }
}
