package io.jenkins.plugins.greyrelease.yaml;

import java.util.regex.Pattern;

/** Validates the syntax of Kubernetes quantities, because the model classes accept any string. */
final class Quantities {
    private static final Pattern QUANTITY =
            Pattern.compile("([+-]?(?:\\d+(?:\\.\\d*)?|\\.\\d+))([numkMGTPE]|[KMGTPE]i|[eE][+-]?\\d+)?");

    private Quantities() {}

    static boolean isValid(String text) {
        return QUANTITY.matcher(text.strip()).matches();
    }
}
