package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a release brings to one cluster, as the line of the record says with which it begins there.
 *
 * @param by the run or person that asked for it; empty: not known
 * @param from images of the version before; none: the record does not say
 * @param to images of the new version
 * @param plan value of {@link ReleaseLabels#PLAN}
 * @param pods that the app wanted
 * @param batches that concern the cluster; 0: the record does not say
 * @param sizes of all batches, as they were asked for; none: the record does not say
 * @param back whether it is a rollback to an earlier version
 * @param config name of the ConfigMap with other configuration than before; empty: it stays
 * @param fromTemplate {@link TemplateHash} of the version before; empty if the record does not have it
 * @param toTemplate the same of the new version
 */
public record ReleaseBeginning(
        String by,
        List<String> from,
        List<String> to,
        String plan,
        int pods,
        int batches,
        List<String> sizes,
        boolean back,
        String config,
        String fromTemplate,
        String toTemplate) {
    /** Its key in the line. */
    public static final String KEY = "begins";

    public ReleaseBeginning {
        from = List.copyOf(from);
        to = List.copyOf(to);
        sizes = List.copyOf(sizes);
    }

    /** As JSON for the line. */
    public ObjectNode json() {
        ObjectNode node = Json.createObjectNode().put("by", by);
        from.forEach(node.putArray("from")::add);
        to.forEach(node.putArray("to")::add);
        sizes.forEach(node.putArray("sizes")::add);
        node.put("plan", plan).put("pods", pods).put("batches", batches).put("back", back);
        node.put("fromTemplate", fromTemplate).put("toTemplate", toTemplate);
        return config.isEmpty() ? node : node.put("config", config);
    }

    /** What a line says; empty if it is another kind of line. */
    public static Optional<ReleaseBeginning> in(RecordedEvent event) {
        JsonNode node = event.line().path(KEY);
        if (node.isObject()) {
            return Optional.of(new ReleaseBeginning(
                    node.path("by").asText(),
                    texts(node.path("from")),
                    texts(node.path("to")),
                    node.path("plan").asText(),
                    node.path("pods").asInt(),
                    node.path("batches").asInt(),
                    texts(node.path("sizes")),
                    node.path("back").asBoolean(),
                    node.path("config").asText(),
                    node.path("fromTemplate").asText(),
                    node.path("toTemplate").asText()));
        }
        return Optional.empty();
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(each -> texts.add(each.asText()));
        return texts;
    }
}
