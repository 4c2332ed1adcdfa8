package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.Parameter;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An argument that is a map. Forms and command lines write it as {@code chart=charts/cart; set.image.tag=2.0}.
 * Problems never quote the argument, because it can contain secrets.
 */
final class KeyedArgument {

    private final ArgumentReader reader;
    private final Parameter<Object> parameter;
    private final Map<String, Object> given = new LinkedHashMap<>();

    /** @param keys the valid keys. The first is required, and a plain string is its value */
    KeyedArgument(ArgumentReader reader, Parameter<Object> parameter, List<String> keys) {
        this.reader = reader;
        this.parameter = parameter;
        if (reader.value(parameter) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> given.put(String.valueOf(key), value));
        } else {
            parse(String.valueOf(reader.value(parameter)).strip(), keys);
        }
        given.keySet().stream()
                .filter(key -> !keys.contains(key.replaceFirst("^(set|setString)\\..+", "$1")))
                .forEach(key -> problem("has the unknown key \"" + key + "\"" + NameSuggestions.hint(key, keys)
                        + ". Valid keys: " + String.join(", ", keys)));
        require(keys.get(0));
    }

    private void parse(String text, List<String> keys) {
        for (Map.Entry<String, String> entry : entries(text, keys.get(0))) {
            if (given.put(entry.getKey(), entry.getValue()) != null) {
                bad(entry.getKey(), "occurs more than once");
            }
        }
    }

    /** A semicolon separates keys only if a key follows it, so that it can also separate shell commands. */
    private static List<Map.Entry<String, String>> entries(String text, String firstKey) {
        String key = "[a-z][^\\s=;]*=";
        return Stream.of((text.matches("(?s)" + key + ".*") ? text : firstKey + "=" + text)
                        .split(";\\s*(?=" + key + "|$)"))
                .map(part -> part.split("=", 2))
                .map(pair -> Map.entry(pair[0], pair[1].strip()))
                .toList();
    }

    /** Converts text to the equivalent map. Text that sets a key twice stays as it is, so that the step reports it. */
    static Object asMap(Object value, String firstKey) {
        if (!(value instanceof CharSequence text) || text.toString().isBlank()) {
            return value;
        }
        Map<String, Object> map = new LinkedHashMap<>();
        Map<String, Map<String, String>> chartValues = new LinkedHashMap<>();
        for (Map.Entry<String, String> entry : entries(text.toString().strip(), firstKey)) {
            String[] path = entry.getKey().split("\\.", 2);
            Object previous = entry.getKey().matches("(set|setString)\\..+")
                    ? chartValues
                            .computeIfAbsent(path[0], key -> new LinkedHashMap<>())
                            .put(path[1], entry.getValue())
                    : map.put(
                            entry.getKey(),
                            entry.getKey().matches("values|workloads")
                                    ? List.of(entry.getValue().split("\\s*,\\s*"))
                                    : entry.getValue());
            if (previous != null || map.containsKey(path[0]) && chartValues.containsKey(path[0])) {
                return value;
            }
        }
        map.putAll(chartValues);
        return map;
    }

    void require(String key) {
        if (given.get(key) == null || given.get(key).toString().isBlank()) {
            problem("needs the key \"" + key + "\"");
        }
    }

    void bad(String key, String reason) {
        problem("has an invalid key: \"" + key + "\" " + reason);
    }

    private void problem(String text) {
        reader.problem(parameter, text);
    }

    /** Returns an empty string if the key is absent. */
    String text(String key) {
        Object value = given.get(key);
        if (value instanceof Map || value instanceof Collection) {
            bad(key, "must be a string");
        }
        return Objects.toString(value, "").strip();
    }

    List<String> list(String key) {
        Stream<String> items = given.get(key) instanceof Collection<?> list
                ? list.stream().map(String::valueOf)
                : Stream.of(text(key).split(","));
        return items.map(String::strip).filter(item -> !item.isEmpty()).toList();
    }

    boolean flag(String key) {
        if (!text(key).matches("(true|false)?")) {
            bad(key, "must be true or false");
        }
        return text(key).equals("true");
    }

    Duration timeout() {
        try {
            Duration timeout =
                    text("timeout").isEmpty() ? DeployTool.DEFAULT_TIMEOUT : Durations.parse(text("timeout"));
            if (timeout.toSeconds() < 1) {
                bad("timeout", "must be at least 1 second");
            }
            return timeout;
        } catch (IllegalArgumentException e) {
            bad("timeout", "must be " + Durations.ALLOWED);
            return DeployTool.DEFAULT_TIMEOUT;
        }
    }

    /** Returns nested values by their paths in Helm's syntax, such as {@code image.tag} or {@code args[0]}. */
    Map<String, String> values(String key) {
        Map<String, String> values = new LinkedHashMap<>();
        if (given.get(key) instanceof Map<?, ?> map) {
            map.forEach((name, value) -> flatten(String.valueOf(name), value, values));
        } else if (given.get(key) != null) {
            bad(
                    key,
                    "must be a map such as ['image.tag': '2.0']. On the command line, write " + key + ".image.tag=2.0");
        }
        given.keySet().stream()
                .filter(name -> name.startsWith(key + "."))
                .forEach(name -> flatten(name.substring(key.length() + 1), given.get(name), values));
        return values;
    }

    private void flatten(String path, Object value, Map<String, String> values) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach(
                    (name, inner) -> flatten(path + "." + String.valueOf(name).replace(".", "\\."), inner, values));
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            IntStream.range(0, list.size()).forEach(i -> flatten(path + "[" + i + "]", list.get(i), values));
        } else if (value == null || value instanceof Map || value instanceof Collection) {
            // An unset build parameter is null, and would silently remove the value from the chart.
            bad(path, "has no value. To remove a value of the chart, use the string 'null'");
        } else if (!path.matches("[^\\s=,]+")) {
            bad(path, "is not the path of a chart value");
        } else {
            values.put(path, value.toString());
        }
    }
}
