package io.jenkins.plugins.greyrelease.jenkins.form;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.ArgumentKeys;
import io.jenkins.plugins.greyrelease.step.release.TextSyntax;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the controls of {@code helm}. */
final class HelmControls {
    private HelmControls() {}

    static Control of(StepSpec step, Parameter<?> helm) {
        List<Control> keys =
                ArgumentKeys.HELM.parameters().stream().map(HelmControls::key).toList();
        // An empty map is kept, so that the step reports the missing chart instead of releasing without Helm.
        Fields fields =
                new Fields(keys, key -> ArgumentKeys.HELM.isFirst(key.parameter()), HelmControls::split, map -> map);
        return new Section(step, helm, fields, Message.of("form.helm-hint", "The agent needs Helm and a kubeconfig."));
    }

    private static Control key(Parameter<?> key) {
        if (!key.equals(ArgumentKeys.SET) && !key.equals(ArgumentKeys.SET_STRING)) {
            return new Control(ArgumentKeys.HELM, key);
        }
        return new Rows(
                ArgumentKeys.HELM,
                key,
                Fields.of(ArgumentKeys.CHART_VALUE, HelmControls::splitValue, HelmControls::joinValue),
                new Rows.Texts(
                        Message.of("form.chart-value", "Chart value"), Message.of("form.add-value", "Add value")),
                HelmControls::entries,
                HelmControls::map);
    }

    private static Object split(Object helm) {
        Object value = TextSyntax.helm(helm);
        if (!(value instanceof Map<?, ?> map) || !(map.get("values") instanceof String files)) {
            return value;
        }
        // Unlike a step parameter, this key splits a single string at commas.
        Map<Object, Object> keys = new LinkedHashMap<>(map);
        keys.put("values", List.of(files.strip().split("\\s*,\\s*")));
        return keys;
    }

    /** Returns one entry for each value in nested maps and lists, with its path in Helm's syntax. */
    private static @CheckForNull Object entries(Object set) {
        if (!(set instanceof Map<?, ?> map)) {
            return null;
        }
        List<Object> entries = new ArrayList<>();
        map.forEach((path, value) -> flatten(String.valueOf(path), value, entries));
        return entries;
    }

    private static void flatten(String path, Object value, List<Object> entries) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach(
                    (name, inner) -> flatten(path + "." + String.valueOf(name).replace(".", "\\."), inner, entries));
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            for (int i = 0; i < list.size(); i++) {
                flatten(path + "[" + i + "]", list.get(i), entries);
            }
        } else {
            entries.add(new AbstractMap.SimpleEntry<>(path, value));
        }
    }

    /** A field cannot keep null, an empty list or map, line breaks, or spaces around the value. */
    private static @CheckForNull Object splitValue(Object row) {
        if (!(row instanceof Map.Entry<?, ?> entry)) {
            return null;
        }
        Object value = entry.getValue();
        boolean isPlain = value instanceof Number
                || value instanceof Boolean
                || value instanceof String text && text.matches("(\\S(.*\\S)?)?");
        return isPlain ? Map.of("path", entry.getKey(), "value", value) : null;
    }

    private static @CheckForNull Object joinValue(Map<String, Object> parts) {
        return parts.isEmpty() ? null : Map.entry(parts.getOrDefault("path", ""), parts.getOrDefault("value", ""));
    }

    /** If a path occurs twice, the last value applies, as on Helm's command line. */
    private static Object map(List<Object> rows) {
        Map<Object, Object> values = new LinkedHashMap<>();
        for (Object row : rows) {
            if (row instanceof Map.Entry<?, ?> entry) {
                values.put(entry.getKey(), entry.getValue());
            }
        }
        return values;
    }
}
