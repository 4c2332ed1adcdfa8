package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.RollbackTarget;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Stores the specification of a release as JSON in the release record, so that another process can resume the release.
 * The stored specification is used only if its plan hash matches the Deployment's label, so no decision depends on the
 * record alone. For a manifest, configuration or patch, only the hash is stored.
 */
public final class ReleaseSpecJson {
    private static final String CHANGE = "change";
    private static final String PATCH = "patch";

    private ReleaseSpecJson() {}

    /**
     * Returns the JSON to store in the release record.
     *
     * @param plan value of {@link ReleaseLabels#PLAN}
     * @return empty if this run only rolls back another release. In that case, the run does not have the original
     *     specification of that release
     */
    public static Optional<String> of(ReleaseSpec spec, String plan) {
        return Stream.of(spec, spec.inRemainingClusters())
                .filter(each ->
                        plan.equals(PlanBinding.label(PlanBinding.of(each).hash())))
                .map(ReleaseSpecJson::write)
                .findFirst();
    }

    /** Serializes the specification as one line of JSON. */
    static String write(ReleaseSpec spec) {
        ObjectNode node = Json.createObjectNode();
        node.put("app", spec.app());
        node.put("namespace", spec.namespace());
        change(node.putObject(CHANGE), spec.change());
        ArrayNode clusters = node.putArray("clusters");
        spec.clusters().forEach(clusters::add);
        ArrayNode batches = node.putArray("batches");
        spec.batches().sizes().forEach(size -> batches.add(size.toString()));
        node.put("spread", spec.batches().spread().name());
        node.put("maxParallel", spec.batches().maxParallel());
        node.put("strict", spec.batches().strict());
        GroupFields.write(GroupFields.of(spec), node);
        node.put("gitopsHandled", spec.gitopsHandled());
        return node.toString();
    }

    private static void change(ObjectNode node, Change change) {
        if (change instanceof Change.Image image) {
            node.put("image", image.image());
            image.container().ifPresent(name -> node.put("container", name));
        } else if (change instanceof Change.Earlier earlier) {
            node.put("earlier", earlier.to().orElse(""));
            earlier.version().ifPresent(version -> {
                version.images().forEach(node.putArray("images")::add);
                if (!version.templates().isEmpty()) {
                    version.templates().forEach(node.putArray("templates")::add);
                }
            });
        } else {
            String kind = change.patch().isPresent() ? PATCH : change.config().isPresent() ? "config" : "manifest";
            node.put(kind, PlanBinding.change(change));
        }
    }

    /**
     * Parses the output of {@link #write}. Returns empty if the text is corrupted. Also returns empty if the release
     * used a manifest, because only a manifest's hash is stored, not its content.
     *
     * @param plan the value of {@link ReleaseLabels#PLAN}; the plan hash of the parsed specification must match it
     */
    static Optional<ReleaseSpec> read(String text, String plan) {
        try {
            JsonNode node = Json.readTree(text);
            return change(node.path(CHANGE)).map(change -> spec(node, change)).filter(spec -> PlanBinding.label(
                            PlanBinding.of(spec).hash())
                    .equals(plan));
        } catch (JsonProcessingException | IllegalArgumentException | DateTimeException e) {
            // Ignore data that was corrupted by a manual edit.
            return Optional.empty();
        }
    }

    /** Reads the specification from an app's record, if present. */
    public static Optional<ReleaseSpec> in(Optional<ConfigMap> record, String plan) {
        return record.flatMap(each -> Optional.ofNullable(each.getData()))
                .map(data -> data.get(ReleaseRecord.REQUEST))
                .flatMap(text -> read(text, plan));
    }

    /** Whether the newest release in a record applied this patch. */
    public static boolean isOf(Optional<ConfigMap> record, Change patch) {
        return PlanBinding.change(patch)
                .equals(request(record).path(CHANGE).path(PATCH).asText());
    }

    /** Returns a request with the stored traffic and workload policies. They are readable for every kind of change. */
    public static Optional<ReleaseSpec> withPolicies(ReleaseSpec spec, Optional<ConfigMap> record) {
        try {
            return Optional.of(request(record))
                    .filter(node -> node.has(CHANGE))
                    .map(node -> spec.with(
                            GroupFields.read(node, TrafficPolicy.DEFAULT),
                            GroupFields.read(node, WorkloadPolicy.DEFAULT)));
        } catch (IllegalArgumentException e) {
            // Ignore data that was corrupted by a manual edit.
            return Optional.empty();
        }
    }

    private static JsonNode request(Optional<ConfigMap> record) {
        try {
            return Json.readTree(record.flatMap(each -> Optional.ofNullable(each.getData()))
                    .map(data -> data.get(ReleaseRecord.REQUEST))
                    .orElse("{}"));
        } catch (JsonProcessingException e) {
            // Ignore data that was corrupted by a manual edit.
            return MissingNode.getInstance();
        }
    }

    /** Returns the clusters of the newest release in a record, or none if they are not recorded. */
    public static List<String> clusters(ConfigMap record) {
        return texts(request(Optional.of(record)), "clusters");
    }

    private static Optional<Change> change(JsonNode node) {
        if (node.has("image")) {
            return Optional.of(
                    new Change.Image(text(node, "container"), node.path("image").asText()));
        }
        return text(node, "earlier")
                .map(to -> new Change.Earlier(
                        Optional.of(to).filter(t -> !t.isEmpty()),
                        Optional.of(new RollbackTarget(texts(node, "images"), texts(node, "templates")))
                                .filter(version -> !version.images().isEmpty())));
    }

    private static ReleaseSpec spec(JsonNode node, Change change) {
        List<BatchSize> batches = new ArrayList<>();
        node.path("batches").forEach(size -> batches.add(BatchSize.parse(size.asText())));
        return new ReleaseSpec(
                node.path("app").asText(),
                node.path("namespace").asText(),
                change,
                texts(node, "clusters"),
                new Batches(
                        batches,
                        Spread.valueOf(node.path("spread").asText()),
                        node.path("maxParallel").asInt(),
                        node.path("strict").asBoolean()),
                GroupFields.read(node, PodLimits.DEFAULT),
                GroupFields.read(node, Timing.DEFAULT),
                GroupFields.read(node, FailurePolicy.DEFAULT),
                GroupFields.read(node, TrafficPolicy.DEFAULT),
                GroupFields.read(node, WorkloadPolicy.DEFAULT),
                node.path("gitopsHandled").asBoolean(),
                List.of());
    }

    private static List<String> texts(JsonNode node, String key) {
        return StreamSupport.stream(node.path(key).spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }

    private static Optional<String> text(JsonNode node, String key) {
        return Optional.ofNullable(node.get(key)).map(JsonNode::asText);
    }
}
