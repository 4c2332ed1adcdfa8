package io.jenkins.plugins.greyrelease.hpa;

import com.fasterxml.jackson.databind.JsonNode;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists the differences between the specs of two autoscalers, one line for each field. */
public final class SpecDiff {
    private SpecDiff() {}

    /**
     * Returns lines such as {@code maxReplicas: 10 -> 20}, with {@code (none)} for an absent field; empty if the specs
     * are equal.
     *
     * @param before null if there was no autoscaler
     */
    public static List<String> lines(@CheckForNull HorizontalPodAutoscaler before, HorizontalPodAutoscaler after) {
        Map<String, String> oldFields = before == null ? Map.of() : flat(before);
        Map<String, String> newFields = flat(after);
        TreeSet<String> names = new TreeSet<>(oldFields.keySet());
        names.addAll(newFields.keySet());
        List<String> lines = new ArrayList<>();
        for (String name : names) {
            String old = oldFields.getOrDefault(name, "(none)");
            String now = newFields.getOrDefault(name, "(none)");
            if (!old.equals(now)) {
                lines.add(before == null ? name + ": " + now : name + ": " + old + " -> " + now);
            }
        }
        return lines;
    }

    private static Map<String, String> flat(HorizontalPodAutoscaler hpa) {
        Map<String, String> fields = new TreeMap<>();
        collect("", Json.valueToTree(hpa.getSpec()), fields);
        return fields;
    }

    private static void collect(String path, JsonNode node, Map<String, String> fields) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> each : node.properties()) {
                collect(path.isEmpty() ? each.getKey() : path + "." + each.getKey(), each.getValue(), fields);
            }
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                collect(path + "[" + i + "]", node.get(i), fields);
            }
        } else if (!node.isNull()) {
            fields.put(path, node.asText());
        }
    }
}
