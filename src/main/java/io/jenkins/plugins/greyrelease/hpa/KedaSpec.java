package io.jenkins.plugins.greyrelease.hpa;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.jenkins.plugins.greyrelease.runtime.Json;

/** Reads the spec of a custom resource. */
final class KedaSpec {
    private KedaSpec() {}

    /** The spec; a missing node if there is none. */
    static JsonNode of(GenericKubernetesResource resource) {
        JsonNode all = Json.valueToTree(resource.getAdditionalProperties());
        return all.path("spec");
    }
}
