package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The details of a release in one cluster. They are stored in that cluster's release record, in the line for the start
 * of the release.
 *
 * @param by the requesting run or user; empty if unknown
 * @param from images of the old version; empty if not recorded
 * @param to images of the new version
 * @param plan value of {@link ReleaseLabels#PLAN}
 * @param pods the app's desired pod count
 * @param batches the number of batches that affect the cluster; 0 if not recorded
 * @param sizes the requested sizes of all batches; empty if not recorded
 * @param back whether the release is a rollback to an earlier version
 * @param config name of the new ConfigMap; empty if the configuration is unchanged
 * @param fromTemplate {@link TemplateHash} of the old version; empty if not recorded
 * @param toTemplate the template hash of the new version
 * @param workloads the other Deployments that are released with the app
 */
public record ReleaseStartDetails(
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
        String toTemplate,
        List<String> workloads) {
    /** The JSON key in the line. */
    public static final String KEY = "begins";

    public ReleaseStartDetails {
        from = List.copyOf(from);
        to = List.copyOf(to);
        sizes = List.copyOf(sizes);
        workloads = List.copyOf(workloads);
    }

    /** Whether the release installs the app. The new template is then also recorded as the old one. */
    public boolean installs() {
        return !toTemplate.isEmpty() && toTemplate.equals(fromTemplate);
    }

    public ObjectNode json() {
        ObjectNode node = Json.createObjectNode().put("by", by);
        from.forEach(node.putArray("from")::add);
        to.forEach(node.putArray("to")::add);
        sizes.forEach(node.putArray("sizes")::add);
        node.put("plan", plan).put("pods", pods).put("batches", batches).put("back", back);
        node.put("fromTemplate", fromTemplate).put("toTemplate", toTemplate);
        workloads.forEach(name -> node.withArrayProperty("workloads").add(name));
        return config.isEmpty() ? node : node.put("config", config);
    }

    /** Reads the details from a line. Returns empty for other kinds of lines. */
    public static Optional<ReleaseStartDetails> in(RecordedEvent event) {
        JsonNode node = event.line().path(KEY);
        if (node.isObject()) {
            return Optional.of(new ReleaseStartDetails(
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
                    node.path("toTemplate").asText(),
                    texts(node.path("workloads"))));
        }
        return Optional.empty();
    }

    /** Reads the details from the lines of one release. A correction takes precedence over the line for the start. */
    public static Optional<ReleaseStartDetails> in(List<RecordedEvent> events) {
        return Stream.concat(events.stream().filter(event -> event.is(ReleaseEvent.Kind.WROTE)), events.stream())
                .flatMap(event -> in(event).stream())
                .findFirst();
    }

    /**
     * Returns the other Deployments that a release changes in any cluster, given its lines in each cluster's record.
     */
    public static List<String> workloadsIn(Stream<List<RecordedEvent>> records) {
        return records.flatMap(events -> in(events).stream())
                .flatMap(details -> details.workloads.stream())
                .distinct()
                .sorted()
                .toList();
    }

    public ReleaseStartDetails withWorkloads(List<String> all) {
        return new ReleaseStartDetails(
                by, from, to, plan, pods, batches, sizes, back, config, fromTemplate, toTemplate, all);
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(each -> texts.add(each.asText()));
        return texts;
    }
}
