package io.jenkins.plugins.greyrelease.release.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.manifest.ConfigDiff;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpHook;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Formats the diff between two pod templates, so that approvers can review it. Each line has the full field path, with
 * list items identified by name: {@code + spec.containers.cart.env.LOG_LEVEL: debug}. In free-form fields, values that
 * look like secrets are redacted.
 */
public final class TemplateDiff {
    private static final Pattern FREE_FORM_FIELDS =
            Pattern.compile(".*\\.(env|args|command|annotations|httpHeaders)\\b.*");
    private static final String VALUE = "value";

    private TemplateDiff() {}

    /**
     * Returns a "-" line with the old value and a "+" line with the new value for each changed field. An added or
     * removed field has only one of these lines.
     */
    public static List<String> of(PodTemplateSpec before, PodTemplateSpec after) {
        return ofJson(Json.valueToTree(DumpHook.summarized(before)), Json.valueToTree(DumpHook.summarized(after)));
    }

    /** Like {@link #of}, for any object except a ConfigMap or a Secret, whose values would not be redacted. */
    public static List<String> ofJson(JsonNode before, JsonNode after) {
        SortedMap<String, String> oldLines = fields(before);
        SortedMap<String, String> newLines = fields(after);
        TreeSet<String> paths = new TreeSet<>(oldLines.keySet());
        paths.addAll(newLines.keySet());
        List<String> lines = new ArrayList<>();
        for (String path : paths) {
            if (!Objects.equals(oldLines.get(path), newLines.get(path))) {
                add("- ", path, oldLines.get(path), lines);
                add("+ ", path, newLines.get(path), lines);
            }
        }
        return lines;
    }

    private static void add(String sign, String path, String value, List<String> lines) {
        if (value != null) {
            String line = path + (value.isEmpty() ? "" : ": " + value);
            boolean hidden = FREE_FORM_FIELDS.matcher(path).matches()
                    && !ConfigDiff.masked(line).get(0).equals(line);
            lines.add(sign + (hidden ? path + ": " + Redaction.HIDDEN : line));
        }
    }

    /** Returns the value of each field, keyed by its path. The values are not redacted. */
    public static SortedMap<String, String> fields(JsonNode object) {
        SortedMap<String, String> lines = new TreeMap<>();
        object.properties().forEach(field -> collect(field.getKey(), field.getKey(), field.getValue(), lines));
        return lines;
    }

    /**
     * Flattens a JSON node into one line per field.
     *
     * @param name the field name, which determines the merge key of list items
     */
    private static void collect(String path, String name, JsonNode node, Map<String, String> lines) {
        if (node.isArray() && !node.isEmpty()) {
            boolean keyed = ApplyMerge.hasKeys(name, node);
            for (int i = 0; i < node.size(); i++) {
                JsonNode item = node.get(i);
                String inside = path + (keyed ? pathSegment(ApplyMerge.key(name, item)) : "." + i);
                item(inside, keyed ? name : "", item, lines);
            }
        } else if (node.isObject() && !node.isEmpty()) {
            node.properties()
                    .forEach(field -> collect(path + "." + field.getKey(), field.getKey(), field.getValue(), lines));
        } else {
            lines.put(path, node.isTextual() && !node.asText().contains("\n") ? node.asText() : node.toString());
        }
    }

    /**
     * Formats a key as {@code .cart}, or as {@code [topology.kubernetes.io/zone]} if dot notation would be ambiguous.
     */
    private static String pathSegment(String key) {
        return key.matches("[^./]+") ? "." + key : "[" + key + "]";
    }

    /**
     * Flattens a list item into lines. The item's merge key is omitted, because it is already in the path. An
     * environment variable becomes a single line.
     */
    private static void item(String path, String list, JsonNode item, Map<String, String> lines) {
        List<Map.Entry<String, JsonNode>> others = item.properties().stream()
                .filter(field -> !ApplyMerge.isKey(list, field.getKey()))
                .toList();
        if (!item.isObject()) {
            collect(path, "", item, lines);
        } else if (others.isEmpty()) {
            lines.put(path, "");
        } else if (others.size() == 1 && others.get(0).getKey().equals(VALUE)) {
            collect(path, VALUE, others.get(0).getValue(), lines);
        } else {
            others.forEach(field -> collect(path + "." + field.getKey(), field.getKey(), field.getValue(), lines));
        }
    }
}
