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

    String text(String name, String otherwise) {
        return text(name).orElse(otherwise);
    }

    long number(String name, long otherwise) {
        return values.get(name) instanceof Number n ? n.longValue() : otherwise;
    }

    boolean flag(String name, boolean otherwise) {
        return values.get(name) instanceof Boolean b ? b : otherwise;
    }

    List<?> list(String name) {
        return values.get(name) instanceof List<?> list ? list : List.of();
    }

    /** Parses an argument as an enum constant, ignoring case. */
    <E extends Enum<E>> E oneOf(String name, Class<E> type, E otherwise) {
        Optional<String> given = text(name);
        if (given.isEmpty()) {
            return otherwise;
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
