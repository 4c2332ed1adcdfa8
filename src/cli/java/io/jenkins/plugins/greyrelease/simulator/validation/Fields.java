package io.jenkins.plugins.greyrelease.simulator.validation;

import java.util.List;
import java.util.Map;

/**
 * Null-safe access to a part of a custom resource, for validation rules.
 *
 * @param value a map, a list or a scalar; null if the field is absent
 */
record Fields(Object value) {

    Fields at(String name) {
        return new Fields(value instanceof Map<?, ?> map ? map.get(name) : null);
    }

    boolean has(String name) {
        return at(name).value != null;
    }

    /** The items of a list or the values of a map; empty if the field is absent. */
    List<Fields> all() {
        if (value instanceof Map<?, ?> map) {
            return map.values().stream().map(Fields::new).toList();
        }
        return value instanceof List<?> list ? list.stream().map(Fields::new).toList() : List.of();
    }

    List<Fields> all(String name) {
        return at(name).all();
    }

    /** Returns an empty string if the field is absent. */
    String text(String name) {
        return has(name) ? at(name).value.toString() : "";
    }

    /** Returns 0 if the field is absent. */
    double number(String name) {
        return at(name).value instanceof Number number ? number.doubleValue() : 0;
    }
}
