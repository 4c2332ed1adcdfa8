package io.jenkins.plugins.greyrelease.release.template;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the pod template that was last applied, by either {@code kubectl apply} or a release.
 *
 * <p>{@code kubectl apply} stores the template in an annotation on the Deployment. A release does not change that
 * annotation. Instead, the release stores its manifest's field names on the new ReplicaSet, together with a hash of
 * kubectl's annotation. If that hash still matches, kubectl has not applied anything since, and the release's field
 * names are used.
 */
public final class LastApplied {
    static final String ANNOTATION = ObjectContent.LAST_APPLIED;

    private static final String AFTER = "after";
    private static final String TEMPLATE = "template";

    private LastApplied() {}

    /**
     * Returns the last applied pod template. The result is an empty JSON object if nothing was ever applied. If the
     * annotation cannot be parsed, adds a problem and returns an empty Optional.
     *
     * @param owned the workload's revisions
     */
    static Optional<ObjectNode> template(HasMetadata stable, Collection<WorkloadRevision> owned, Problems problems) {
        Optional<ObjectNode> released = newest(owned)
                .flatMap(LastApplied::read)
                .filter(note -> note.path(AFTER).asText().equals(annotationHash(stable)))
                .map(note -> object(note.path(TEMPLATE)));
        String text = annotation(stable);
        if (released.isPresent() || text.isBlank()) {
            return released.or(() -> Optional.of(Json.createObjectNode()));
        }
        Optional<ObjectNode> applied = read(text);
        if (applied.isEmpty()) {
            problems.add("the " + stable.getKind() + "'s annotation " + ANNOTATION
                    + " is not valid JSON. Grey Release and 'kubectl apply' both need this annotation to determine which fields were removed from the manifest. Restore the annotation from the last"
                    + " applied file: kubectl apply set-last-applied --create-annotation -f FILE");
        }
        return applied.map(file -> object(file.path("spec").path(TEMPLATE)));
    }

    /** Whether the Deployment has the annotation of {@code kubectl apply}; server-side apply does not write it. */
    static boolean hasAnnotation(HasMetadata stable) {
        return !annotation(stable).isBlank();
    }

    /**
     * Returns the field names of the manifest's pod template as JSON, or an empty string if the change has no manifest.
     */
    public static String names(Change change) {
        return change.code().orElse(null) instanceof Change.Manifest manifest
                ? names("", Json.valueToTree(manifest.template())).toString()
                : "";
    }

    /**
     * Returns the annotation value for a new ReplicaSet. It lists the fields that this release applies. If the release
     * has no manifest, the value is copied from the newest earlier ReplicaSet.
     *
     * @param names the result of {@link #names(Change)}
     */
    public static Optional<String> note(String names, HasMetadata stable, Collection<WorkloadRevision> before) {
        return names.isEmpty()
                ? newest(before)
                : Optional.of(
                        "{\"" + AFTER + "\":\"" + annotationHash(stable) + "\",\"" + TEMPLATE + "\":" + names + "}");
    }

    private static Optional<String> newest(Collection<WorkloadRevision> sets) {
        return sets.stream()
                .filter(set -> Workloads.annotation(set.object(), ReleaseLabels.APPLIED)
                        .isPresent())
                .max(Comparator.comparingLong(WorkloadRevision::number))
                .flatMap(set -> Workloads.annotation(set.object(), ReleaseLabels.APPLIED));
    }

    private static String annotationHash(HasMetadata stable) {
        return Hashes.sha256(annotation(stable)).substring(0, 16);
    }

    private static String annotation(HasMetadata stable) {
        Map<String, String> annotations = stable.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(ANNOTATION, "");
    }

    /**
     * Strips the values from a JSON tree, because they could be secrets. Only field names and the merge keys of list
     * items are kept.
     */
    private static JsonNode names(String list, JsonNode value) {
        if (value.isObject()) {
            ObjectNode names = Json.createObjectNode();
            value.properties()
                    .forEach(field -> names.set(
                            field.getKey(),
                            ApplyMerge.isKey(list, field.getKey())
                                    ? field.getValue()
                                    : names(field.getKey(), field.getValue())));
            return names;
        }
        if (value.isArray() && ApplyMerge.merges(list)) {
            ArrayNode names = Json.createArrayNode();
            value.forEach(item -> names.add(names(list, item)));
            return names;
        }
        return IntNode.valueOf(0);
    }

    private static Optional<ObjectNode> read(String text) {
        try {
            return Optional.of(object(Json.readTree(text)));
        } catch (JsonProcessingException e) {
            // The annotation is corrupted. The caller decides how to handle that.
            return Optional.empty();
        }
    }

    private static ObjectNode object(JsonNode node) {
        return node instanceof ObjectNode object ? object : Json.createObjectNode();
    }
}
