package io.jenkins.plugins.greyrelease.jenkins.form;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.ArgumentKeys;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.TextSyntax;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds the controls of {@code traffic}. */
final class TrafficControls {
    private static final String PODS = "pods";
    private static final Pattern CONDITION = Pattern.compile("(\\w+) ([^:\\s][^:]*)?: ?(\\S.*)?");
    private static final Pattern USERS_BY = Pattern.compile("(\\w+)(?: (.*))?");

    /** A variable in this text can stand for several parts of {@code users}, so it belongs to no single field. */
    private static final Pattern USERS_WITH_VARIABLE = Pattern.compile("users\\s*=[^;]*\\$");

    private TrafficControls() {}

    static Control of(StepSpec step, Parameter<?> traffic) {
        List<Control> keys =
                ArgumentKeys.traffic(step).stream().map(TrafficControls::key).toList();
        if (step.equals(CanaryBatchArgs.BLUE_GREEN)) {
            return new Section(
                    step,
                    traffic,
                    new Fields(keys, any -> true, TrafficControls::split, map -> map.isEmpty() ? null : map),
                    Message.of(
                            "form.switch-hint",
                            "Until the check has passed, only test requests reach the new version."));
        }
        return new Section(
                step,
                traffic,
                new Fields(keys, any -> true, TrafficControls::split, map -> map.isEmpty() ? PODS : map),
                Message.of(
                        "form.traffic-hint",
                        "Without percentages, requests are split in proportion to the number of pods."));
    }

    private static Control key(Parameter<?> key) {
        if (key.equals(ArgumentKeys.MATCH)) {
            return new Rows(
                    ArgumentKeys.TRAFFIC,
                    key,
                    Fields.of(ArgumentKeys.CONDITION, TrafficControls::splitCondition, TrafficControls::joinCondition),
                    new Rows.Texts(
                            Message.of("form.condition", "Condition"),
                            Message.of("form.add-condition", "Add condition")),
                    TrafficControls::conditions,
                    rows -> rows.size() == 1 ? rows.get(0) : rows);
        }
        if (key.equals(ArgumentKeys.USERS)) {
            return new Section(
                    ArgumentKeys.TRAFFIC,
                    key,
                    Fields.of(ArgumentKeys.USER_SELECTION, TrafficControls::splitUsers, TrafficControls::joinUsers),
                    Message.of("form.users-hint", "A user who gets the new version stays on that version."));
        }
        return new Control(ArgumentKeys.TRAFFIC, key);
    }

    private static @CheckForNull Object split(Object traffic) {
        if (traffic.equals(Map.of())) {
            // The step rejects an empty map, whereas empty fields are valid.
            return null;
        }
        if (traffic instanceof String text && text.strip().equals(PODS)) {
            return Map.of();
        }
        return traffic instanceof String text
                        && USERS_WITH_VARIABLE.matcher(text).find()
                ? text
                : TextSyntax.traffic(traffic);
    }

    /** Returns each condition as a string, such as {@code header X-Canary: yes}. */
    private static Object conditions(Object match) {
        List<String> conditions = new ArrayList<>();
        for (Object item : match instanceof List<?> list ? list : List.of(match)) {
            if (item instanceof Map<?, ?> map) {
                map.forEach((in, text) -> conditions.add(in + " " + text));
            } else {
                conditions.add(String.valueOf(item));
            }
        }
        return conditions;
    }

    private static Object splitCondition(Object condition) {
        Matcher parts = CONDITION.matcher(String.valueOf(condition).strip());
        return parts.matches()
                ? Map.of("in", parts.group(1), "name", group(parts, 2), "value", group(parts, 3))
                : condition;
    }

    private static @CheckForNull Object joinCondition(Map<String, Object> parts) {
        return parts.containsKey("name") || parts.containsKey("value")
                ? Map.of(location(parts), parts.getOrDefault("name", "") + ": " + parts.getOrDefault("value", ""))
                : null;
    }

    /** Returns null instead of a map that the fields cannot show, because that map could have their names as keys. */
    private static @CheckForNull Object splitUsers(Object users) {
        if (!(users instanceof Map<?, ?> map) || map.containsKey("in") || map.containsKey("name")) {
            return null;
        }
        Map<Object, Object> parts = new LinkedHashMap<>(map);
        Matcher by = USERS_BY.matcher(String.valueOf(map.get("by")).strip());
        if (map.get("by") != null && by.matches()) {
            parts.remove("by");
            parts.put("in", by.group(1));
            parts.put("name", group(by, 2));
        }
        return parts;
    }

    private static Object joinUsers(Map<String, Object> parts) {
        Map<String, Object> users = new LinkedHashMap<>();
        users.put("by", (location(parts) + " " + parts.getOrDefault("name", "")).strip());
        users.putAll(parts);
        users.remove("in");
        users.remove("name");
        return users;
    }

    /** The first entry of a drop-down list is submitted as "not set". */
    private static Object location(Map<String, Object> parts) {
        return parts.getOrDefault("in", "header");
    }

    private static String group(Matcher matcher, int index) {
        return Objects.toString(matcher.group(index), "");
    }
}
