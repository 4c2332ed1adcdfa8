package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.step.release.TextSyntax;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Replaces variables such as {@code ${VERSION}} in arguments. */
final class VariableExpansion {
    private static final Set<String> WITH_COMMANDS = Set.of("deploy", "gitops");
    private static final Set<String> TRAFFIC_LISTS = Set.of("weights", "share", "routes");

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
        if (name.equals("stages")) {
            return stages(TextSyntax.stages(value), expand);
        }
        Object expanded = expanded(value, expand);
        if (addsKey(name, value, expand)) {
            throw new BadArgumentsException(
                    name,
                    List.of(
                            "the value of a variable would add a key. Write the argument as a map, such as [key: '${NAME}']"));
        }
        return name.equals("traffic") || name.equals("routes") ? withSplitLists(name, expanded) : expanded;
    }

    /** Expands each member like the arguments of a step. Other text stays as it is, because it would become YAML. */
    private static Object stages(Object value, UnaryOperator<String> expand) {
        if (value instanceof List<?> list) {
            return list.stream().map(each -> stages(each, expand)).toList();
        }
        if (!(value instanceof Map<?, ?> member)) {
            return value;
        }
        Map<Object, Object> keys = new LinkedHashMap<>(member);
        keys.replaceAll((key, each) -> argument(String.valueOf(key), each, expand));
        return keys;
    }

    /** Whether a variable would add a key to an argument that is written in the text syntax. */
    private static boolean addsKey(String name, Object value, UnaryOperator<String> expand) {
        if (!(value instanceof String text)) {
            return false;
        }
        return switch (name) {
            case "gitops" -> count(expand.apply(text), '=') > 0;
            case "helm" -> addsPart(text, expand);
            // Existing jobs let variables supply keys of traffic and config.
            default -> false;
        };
    }

    private static boolean addsPart(String text, UnaryOperator<String> expand) {
        return count(expand.apply(text), ';') > count(text, ';')
                || text.contains(";")
                        && Stream.of(text.split(";"))
                                .anyMatch(part -> !part.contains("=")
                                        && expand.apply(part).contains("="));
    }

    /** Lets one variable stand for several percentages or routes, as it can in the text syntax. */
    private static Object withSplitLists(Object key, Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> keys = new LinkedHashMap<>(map);
            keys.replaceAll(VariableExpansion::withSplitLists);
            return keys;
        }
        if (!(value instanceof List<?> list) || !TRAFFIC_LISTS.contains(String.valueOf(key))) {
            return value;
        }
        return list.stream()
                .flatMap(item -> item instanceof String text
                        ? Stream.of(text.strip().split("[ ,]++(?!%)"))
                        : Stream.<Object>of(item))
                .toList();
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
