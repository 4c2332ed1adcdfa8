package io.jenkins.plugins.greyrelease.release.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ApplyMerge;
import io.jenkins.plugins.greyrelease.release.template.TemplateDiff;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Computes what {@code kubectl apply} would make of a live object. This class makes no API calls. */
final class ObjectMerge {
    private ObjectMerge() {}

    /**
     * Returns the content after the merge. Fields that other clients have set are kept. A field is removed if the last
     * applied file had it and this file omits it.
     *
     * @param file the {@link ObjectContent} in the manifest
     */
    static ObjectNode of(Kind<?> kind, ObjectNode file, HasMetadata live) {
        return of(kind, lastApplied(live), file, live);
    }

    /** Merges with a known previous file, as Helm does. */
    static ObjectNode of(Kind<?> kind, JsonNode before, ObjectNode file, HasMetadata live) {
        ObjectNode now = ObjectContent.of(live);
        // If the file omits one of these maps, remove only the entries that were applied, not those of other clients.
        ObjectNode wanted = file.deepCopy();
        ObjectNode metadata = wanted.withObjectProperty("metadata");
        List<String> maps = List.of("labels", "annotations");
        maps.forEach(metadata::withObjectProperty);
        ObjectNode merged =
                kind.everywhere() ? ApplyMerge.of(before, wanted, now) : replacingLists(before, wanted, now);
        maps.stream()
                .filter(name -> merged.path("metadata").path(name).isEmpty())
                .forEach(merged.withObjectProperty("metadata")::remove);
        return merged;
    }

    /**
     * Returns the paths of the fields that the file would change. Without a dry run, the server's defaults are unknown.
     * A field that the merge drops therefore counts only if the last applied file had set it.
     */
    static List<String> differingFields(Kind<?> kind, ObjectNode file, HasMetadata live) {
        Map<String, String> now = TemplateDiff.fields(ObjectContent.of(live));
        Map<String, String> merged = TemplateDiff.fields(of(kind, file, live));
        Stream<String> changed = merged.keySet().stream().filter(path -> !same(merged.get(path), now.get(path)));
        Stream<String> removed = TemplateDiff.fields(lastApplied(live)).keySet().stream()
                .filter(path -> now.containsKey(path) && !merged.containsKey(path));
        return Stream.concat(changed, removed).sorted().toList();
    }

    /** The API server omits empty values, and rewrites quantities such as {@code 0.5} to {@code 500m}. */
    private static boolean same(String wanted, @CheckForNull String live) {
        if (live == null) {
            return Set.of("", "0", "false", "null", "{}", "[]").contains(wanted);
        }
        String quantity = "\\d{1,9}(\\.\\d{1,9})?([mkMGT]|[KMGT]i)?";
        return wanted.equals(live)
                || wanted.matches(quantity)
                        && live.matches(quantity)
                        && !(wanted + live).matches("[\\d.]+")
                        && new Quantity(wanted).compareTo(new Quantity(live)) == 0;
    }

    /** Returns the annotation of {@code kubectl apply}. Only its field names matter, so Secrets get no values. */
    static String annotation(ObjectNode file) {
        return ObjectContent.withheld(file).toString();
    }

    /** Returns the last applied file. If it is unknown or corrupted, no field is removed. */
    static JsonNode lastApplied(HasMetadata live) {
        try {
            if (Workloads.annotation(live, ObjectContent.LAST_APPLIED).isEmpty()) {
                return appliedOnServer(live);
            }
            JsonNode file = Json.readTree(
                    Workloads.annotation(live, ObjectContent.LAST_APPLIED).orElseThrow());
            if (file instanceof ObjectNode secret && secret.remove("stringData") instanceof ObjectNode texts) {
                secret.withObjectProperty("data").setAll(texts);
            }
            return file;
        } catch (JsonProcessingException e) {
            return Json.createObjectNode();
        }
    }

    /** Returns the names of the fields that {@code kubectl apply --server-side} has set. It writes no annotation. */
    private static JsonNode appliedOnServer(HasMetadata live) throws JsonProcessingException {
        for (ManagedFieldsEntry entry : live.getMetadata().getManagedFields()) {
            if ("kubectl".equals(entry.getManager()) && "Apply".equals(entry.getOperation())) {
                return fieldNames(Json.valueToTree(entry.getFieldsV1()));
            }
        }
        return Json.createObjectNode();
    }

    /** Converts {@code {f:ports: {k:{"port":80}: {f:name: {}}}}} to {@code {ports: [{port: 80, name: {}}]}}. */
    private static JsonNode fieldNames(JsonNode owned) throws JsonProcessingException {
        ObjectNode fields = Json.createObjectNode();
        ArrayNode items = Json.createArrayNode();
        for (Map.Entry<String, JsonNode> field : owned.properties()) {
            JsonNode inner = fieldNames(field.getValue());
            if (field.getKey().startsWith("f:")) {
                fields.set(field.getKey().substring(2), inner);
            } else if (field.getKey().startsWith("k:")
                    && inner instanceof ObjectNode item
                    && Json.readTree(field.getKey().substring(2)) instanceof ObjectNode key) {
                items.add(item.<ObjectNode>setAll(key));
            }
        }
        return items.isEmpty() ? fields : items;
    }

    /** Custom resources have no merge keys, so their lists are replaced. */
    private static ObjectNode replacingLists(JsonNode before, JsonNode file, JsonNode now) {
        ObjectNode merged = Json.createObjectNode();
        now.properties().stream()
                .filter(field -> !before.has(field.getKey()))
                .forEach(field -> merged.set(field.getKey(), field.getValue()));
        file.properties().forEach(field -> {
            String name = field.getKey();
            merged.set(
                    name,
                    field.getValue().isObject() && now.path(name).isObject()
                            ? replacingLists(before.path(name), field.getValue(), now.path(name))
                            : field.getValue());
        });
        return merged;
    }
}
