package io.jenkins.plugins.greyrelease.cli.init;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.stream.Collectors;

/** Quotes text for the generated files, so that a file name or context name can never become code. */
final class Quotes {

    private Quotes() {}

    static String groovy(String text) {
        return "'"
                + text.replace("\\", "\\\\")
                        .replace("'", "\\'")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r") + "'";
    }

    static String groovy(List<String> texts) {
        return texts.stream().map(Quotes::groovy).collect(Collectors.joining(", ", "[", "]"));
    }

    /** Leaves the text as it is if YAML cannot read it as anything but this string. */
    static String yaml(String text) {
        boolean isPlain = text.matches("[a-z][\\w.-]*") && !text.matches("(?i)y|n|yes|no|on|off|true|false|null");
        return isPlain ? text : TextNode.valueOf(text).toString();
    }
}
