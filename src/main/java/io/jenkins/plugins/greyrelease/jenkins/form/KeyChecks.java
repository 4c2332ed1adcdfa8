package io.jenkins.plugins.greyrelease.jenkins.form;

import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.catalog.StepArguments;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ArgumentKeys;
import io.jenkins.plugins.greyrelease.step.release.ReleaseGroupArgs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates the field of one key, by passing its value in an otherwise valid argument to the step's own parser. */
final class KeyChecks {
    private KeyChecks() {}

    static boolean isValid(Control control, Object value) {
        String key = control.getName();
        return switch (control.getPath()) {
            case "member/routes" -> traffic(key, value);
            // In a condition, a colon would end the name and pass. The name of a user ID has the same syntax.
            case "condition/name", "users/name" -> users("by", "header " + value);
            case "condition/in" -> traffic("match", value + " name: value");
            case "condition/value" -> traffic("match", "header name: " + value);
            case "users/in" -> users("by", value + " name");
            case "chartValue/path" -> helm("set", Map.of(value, ""));
            case "chartValue/value" -> helm("set", Map.of("path", value));
            case "stage/members" ->
                StepArguments.problems(ReleaseGroupArgs.SPEC, "stages", List.of(value))
                        .isEmpty();
            default ->
                switch (control.spec().name()) {
                    case "traffic" -> traffic(key, value);
                    case "users" -> users(key, value);
                    case "helm" -> helm(key, value);
                    default -> accepts(key, value);
                };
        };
    }

    private static boolean traffic(String key, Object value) {
        return accepts("traffic", Map.of(key, value));
    }

    private static boolean users(String key, Object value) {
        return traffic("users", with(Map.of("by", "header name", "share", 100), key, value));
    }

    private static boolean helm(String key, Object value) {
        return accepts("helm", with(Map.of("chart", "chart"), key, value));
    }

    private static Map<String, Object> with(Map<String, Object> valid, String key, Object value) {
        Map<String, Object> map = new HashMap<>(valid);
        map.put(key, value);
        return map;
    }

    private static boolean accepts(String parameter, Object value) {
        return StepArguments.problems(StepCatalog.CANARY_BATCH, parameter, value)
                .isEmpty();
    }

    /** Returns a message if the key needs one value for each batch, but has more or fewer values. */
    static Optional<Message> batchCount(Parameter<?> key, Object value, String batches) {
        if (ArgumentKeys.isPerBatch(key)
                && !batches.contains("$")
                && value instanceof List<?> percentages
                && FormValues.argument(StepCatalog.CANARY_BATCH, "batches", batches) instanceof List<?> sizes
                && sizes.size() != percentages.size()) {
            return Optional.of(Message.of(
                    "form.batch-count",
                    "Enter one percentage for each batch. The number of batches is {0}.",
                    sizes.size()));
        }
        return Optional.empty();
    }
}
