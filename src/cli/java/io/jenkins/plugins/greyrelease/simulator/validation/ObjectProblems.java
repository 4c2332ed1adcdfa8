package io.jenkins.plugins.greyrelease.simulator.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What is wrong with an object, collected. */
final class ObjectProblems {

    private final List<String> found = new ArrayList<>();

    void add(String field, String what) {
        found.add(field + ": " + what);
    }

    void required(String field) {
        add(field, "Required value");
    }

    /** {@code value} quoted, as the server quotes it. */
    void invalid(String field, Object value, String why) {
        add(field, "Invalid value: " + (value instanceof Number ? value : "\"" + value + "\"") + ": " + why);
    }

    void duplicate(String field, String value) {
        add(field, "Duplicate value: \"" + value + "\"");
    }

    /** Notes a value that is none of these; null is nothing to note. */
    void supported(String field, String value, List<String> values) {
        if (value != null && !values.contains(value)) {
            add(
                    field,
                    "Unsupported value: \"" + value + "\": supported values: "
                            + values.stream()
                                    .sorted()
                                    .map(each -> '"' + each + '"')
                                    .collect(Collectors.joining(", ")));
        }
    }

    /** @return whether there is a text; notes it if not */
    boolean present(String field, String text) {
        boolean there = text != null && !text.isEmpty();
        if (!there) {
            required(field);
        }
        return there;
    }

    /** @return whether it is a good DNS label; notes it if not */
    boolean label(String field, String name) {
        if (!present(field, name)) {
            return false;
        }
        boolean good = NameRules.isLabel(name);
        if (!good) {
            invalid(field, name, NameRules.LABEL_RULE);
        }
        return good;
    }

    /** Notes a negative number. */
    void notNegative(String field, Number value) {
        if (value != null && value.longValue() < 0) {
            invalid(field, value, "must be greater than or equal to 0");
        }
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    /** Refuses the call if anything is wrong. */
    void refuse(ApiRequest request) {
        if (found.size() == 1) {
            throw request.invalid(found.get(0));
        }
        if (!found.isEmpty()) {
            throw request.invalid(found.toString());
        }
    }
}
