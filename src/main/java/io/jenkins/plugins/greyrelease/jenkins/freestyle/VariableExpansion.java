package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Replaces variables such as {@code ${VERSION}} in arguments. */
final class VariableExpansion {
    private static final Set<String> WITH_COMMANDS = Set.of("deploy", "gitops");

    private VariableExpansion() {}

    /** @param expand replaces the build's variables in a text */
    static Map<String, Object> of(Map<String, Object> arguments, UnaryOperator<String> expand) {
        Map<String, Object> expanded = new LinkedHashMap<>();
        arguments.forEach((name, value) -> expanded.put(name, argument(name, value, expand)));
        return expanded;
    }

    /**
     * Leaves the variables in commands to the shell. A build parameter would otherwise become shell code, and
     * credentials would be stored with the release.
     */
    private static Object argument(String name, Object value, UnaryOperator<String> expand) {
        if (WITH_COMMANDS.contains(name) && value instanceof Map<?, ?> map) {
            Map<Object, Object> keys = new LinkedHashMap<>(map);
            keys.replaceAll((key, each) -> "apply".equals(key) || "undo".equals(key) ? each : expanded(each, expand));
            return keys;
        }
        if (name.equals("deploy") || name.equals("gitops") && count(value, '=') > 0) {
            return value;
        }
        Object expanded = expanded(value, expand);
        if (name.equals("gitops") && count(expanded, '=') > 0
                || name.equals("helm") && value instanceof CharSequence && count(expanded, ';') > count(value, ';')) {
            throw new BadArgumentsException(
                    name,
                    List.of(
                            "the value of a variable would add a key. Write the argument as a map, such as [key: '${NAME}']"));
        }
        return expanded;
    }

    private static long count(Object value, char character) {
        return String.valueOf(value).chars().filter(each -> each == character).count();
    }

    private static Object expanded(Object value, UnaryOperator<String> expand) {
        if (value instanceof List<?> list) {
            return list.stream().map(each -> expanded(each, expand)).toList();
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> expanded = new LinkedHashMap<>();
            map.forEach((key, each) -> expanded.put(key, expanded(each, expand)));
            return expanded;
        }
        return value instanceof CharSequence text ? expand.apply(text.toString()) : value;
    }
}
