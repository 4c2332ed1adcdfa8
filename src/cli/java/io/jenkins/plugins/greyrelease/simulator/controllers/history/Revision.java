package io.jenkins.plugins.greyrelease.simulator.controllers.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.controllers.TemplateText;
import java.util.Map;

/**
 * A ControllerRevision with its decoded pod template.
 *
 * @param text the template in {@linkplain TemplateText#canonical canonical} form
 */
public record Revision(ControllerRevision object, PodTemplateSpec template, String text) {
    private static final String DIRECTIVE = "$patch";

    static Revision of(ControllerRevision object) {
        JsonNode stored = Json.valueToTree(object).path("data").path("spec").path("template");
        ObjectNode template = stored instanceof ObjectNode fields ? fields : Json.createObjectNode();
        template.remove(DIRECTIVE);
        return new Revision(
                object, Json.convertValue(template, PodTemplateSpec.class), TemplateText.canonical(template));
    }

    /** Builds the {@code data} of a ControllerRevision: a strategic merge patch that restores the template. */
    static RawExtension data(PodTemplateSpec template) {
        ObjectNode patch = Json.createObjectNode();
        patch.putObject("spec").putObject("template").put(DIRECTIVE, "replace").setAll((ObjectNode)
                Json.valueToTree(template));
        return new RawExtension(Json.convertValue(patch, Map.class));
    }

    public String name() {
        return object.getMetadata().getName();
    }

    public long number() {
        return object.getRevision() == null ? 0 : object.getRevision();
    }

    /** The value of a label, or an empty string. */
    public String label(String key) {
        return object.getMetadata().getLabels().getOrDefault(key, "");
    }

    Revision with(ControllerRevision newVersion) {
        return new Revision(newVersion, template, text);
    }
}
