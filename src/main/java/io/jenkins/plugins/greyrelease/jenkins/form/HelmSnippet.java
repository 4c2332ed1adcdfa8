package io.jenkins.plugins.greyrelease.jenkins.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Works around Jenkins' snippet generator, which writes a map key such as {@code image.tag} without quotes. */
public final class HelmSnippet {
    private HelmSnippet() {}

    /** Returns an equivalent {@code helm} argument in which the paths of chart values are nested maps. */
    public static Object of(Object helm) {
        if (!(helm instanceof Map<?, ?> map)) {
            return helm;
        }
        Map<Object, Object> keys = new LinkedHashMap<>(map);
        keys.replaceAll((key, value) -> value instanceof Map<?, ?> values ? nested(values) : value);
        return keys;
    }

    /** Returns equivalent {@code stages} in which each member's {@code helm} is converted by {@link #of}. */
    public static Object ofStages(Object stages) {
        if (stages instanceof List<?> list) {
            return list.stream().map(HelmSnippet::ofStages).toList();
        }
        if (!(stages instanceof Map<?, ?> member)) {
            return stages;
        }
        Map<Object, Object> keys = new LinkedHashMap<>(member);
        keys.computeIfPresent("helm", (key, helm) -> of(helm));
        return keys;
    }

    private static Object nested(Map<?, ?> values) {
        Object nested = Map.of();
        for (Map.Entry<?, ?> each : values.entrySet()) {
            String key = String.valueOf(each.getKey());
            nested = with(
                    nested, key.matches("\\w+(\\.\\w+)+") ? List.of(key.split("\\.")) : List.of(key), each.getValue());
        }
        return nested;
    }

    private static Object with(Object tree, List<?> path, Object value) {
        if (!path.isEmpty()) {
            Map<Object, Object> copy = new LinkedHashMap<>(tree instanceof Map<?, ?> map ? map : Map.of());
            copy.put(path.get(0), with(copy.get(path.get(0)), path.subList(1, path.size()), value));
            return copy;
        }
        if (!(tree instanceof Map && value instanceof Map<?, ?> additions)) {
            return value;
        }
        Object merged = tree;
        for (Map.Entry<?, ?> each : additions.entrySet()) {
            merged = with(merged, List.of(String.valueOf(each.getKey())), each.getValue());
        }
        return merged;
    }
}
