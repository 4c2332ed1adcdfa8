package io.jenkins.plugins.greyrelease.pipeline.steps;

import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of one call by name, with the types that the step's spec declares. */
record CallArguments(Map<String, Object> values, StepBody body) {

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name)).map(Object::toString);
    }

    String text(String name, String defaultValue) {
        return text(name).orElse(defaultValue);
    }

    long number(String name, long defaultValue) {
        return values.get(name) instanceof Number n ? n.longValue() : defaultValue;
    }

    boolean flag(String name, boolean defaultValue) {
        return values.get(name) instanceof Boolean b ? b : defaultValue;
    }

    List<?> list(String name) {
        return values.get(name) instanceof List<?> list ? list : List.of();
    }

    /** Parses an argument as an enum constant, ignoring case. */
    <E extends Enum<E>> E oneOf(String name, Class<E> type, E defaultValue) {
        Optional<String> given = text(name);
        if (given.isEmpty()) {
            return defaultValue;
        }
        for (E constant : type.getEnumConstants()) {
            if (constant.name().equalsIgnoreCase(given.get())) {
                return constant;
            }
        }
        throw new StepFailure(
                name + " must be one of " + List.of(type.getEnumConstants()) + ", got '" + given.get() + "'");
    }
}
