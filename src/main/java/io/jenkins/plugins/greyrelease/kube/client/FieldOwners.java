package io.jenkins.plugins.greyrelease.kube.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Edits an object's field ownership ({@code metadata.managedFields}). A write makes its sender the owner of the changed
 * fields, so another client's next server-side apply conflicts on them. This plugin therefore gives up its fields when
 * the release is done.
 *
 * <p>A field in a list item, such as a container's image, goes to the manager that owns the item. That manager created
 * the whole item, so it owned the field before. Other fields, and fields in an item with several owners, are left
 * unowned until the next manager applies them.
 */
final class FieldOwners {
    /** The field manager of our writes. */
    static final String MANAGER = "grey-release";

    private static final String FIELDS = "fieldsV1";
    private static final String ITEM = "k:";

    private FieldOwners() {}

    /**
     * Returns {@code managedFields} without this plugin's entries.
     *
     * @param object the object as the server sent it
     * @return empty if this plugin owns no field
     */
    static Optional<ArrayNode> withoutOurFields(JsonNode object) {
        List<ObjectNode> others = new ArrayList<>();
        List<JsonNode> ours = new ArrayList<>();
        for (JsonNode entry : object.path("metadata").path("managedFields")) {
            if (entry.path("manager").asText().equals(MANAGER)
                    && entry.path("subresource").asText().isEmpty()) {
                ours.add(entry.path(FIELDS));
            } else {
                others.add(entry.deepCopy());
            }
        }
        if (ours.isEmpty()) {
            return Optional.empty();
        }
        List<JsonNode> sets = others.stream().map(each -> each.path(FIELDS)).toList();
        ours.forEach(fields -> transfer(fields, sets, false));
        ArrayNode entries = JsonNodeFactory.instance.arrayNode().addAll(others);
        if (entries.isEmpty()) {
            // the server ignores an empty list; a single empty entry clears all ownership
            entries.addObject();
        }
        return Optional.of(entries);
    }

    /**
     * Walks our field set in parallel with those of the other managers, and transfers our fields to them.
     *
     * @param theirs the other managers' field sets that contain the current path
     * @param inListItem whether the current path is inside a list item
     */
    private static void transfer(JsonNode ours, List<JsonNode> theirs, boolean inListItem) {
        for (Map.Entry<String, JsonNode> field : ours.properties()) {
            List<JsonNode> inside = theirs.stream()
                    .map(each -> each.path(field.getKey()))
                    .filter(JsonNode::isObject)
                    .toList();
            if (!inside.isEmpty() && !field.getValue().isEmpty()) {
                transfer(field.getValue(), inside, inListItem || field.getKey().startsWith(ITEM));
            } else if (inListItem && theirs.size() == 1) {
                ((ObjectNode) theirs.get(0)).set(field.getKey(), field.getValue());
            }
        }
    }
}
