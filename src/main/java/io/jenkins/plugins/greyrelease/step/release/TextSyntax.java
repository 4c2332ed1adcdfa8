package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.yaml.PlainValues;
import io.jenkins.plugins.greyrelease.yaml.YamlException;
import io.jenkins.plugins.greyrelease.yaml.YamlReader;
import java.util.List;

/**
 * Converts arguments from their text syntax to maps and lists, with the parsers that the steps use. Each method returns
 * any other value unchanged.
 */
public final class TextSyntax {
    private TextSyntax() {}

    /** Converts text such as {@code weights=5 20 100; mirror=5}. */
    public static Object traffic(Object value) {
        return value instanceof String text && text.contains("=") ? TrafficArgument.fields(text) : value;
    }

    /** Converts text such as {@code chart=charts/cart; set.image.tag=2.0}. */
    public static Object helm(Object value) {
        return KeyedArgument.asMap(value, "chart");
    }

    /** Converts a list of stages in YAML. */
    public static Object stages(Object value) {
        if (!(value instanceof String text)) {
            return value;
        }
        try {
            return YamlReader.one(text)
                    .map(PlainValues::of)
                    .filter(List.class::isInstance)
                    .orElse(text);
        } catch (YamlException e) {
            // The step parses the text again, and reports the error.
            return text;
        }
    }
}
