package io.jenkins.plugins.greyrelease.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads YAML and JSON, whatever they are about. A text that begins with a brace is JSON, several objects in a row
 * included, and YAML where it is no JSON: so {@code kubectl} has it.
 */
public final class YamlReader {
    /** How deep lists and mappings may lie in each other. */
    public static final int DEEPEST = 100;

    /** How many values a file may have, those counted again that an alias repeats. */
    public static final int MOST_VALUES = 3_000_000;

    /** Files that a Windows editor saved keep their byte-order marks when they are concatenated. */
    private static final Pattern JOINED_MARK = Pattern.compile("\\uFEFF(?<=[\\r\\n]\\uFEFF)");

    private YamlReader() {}

    /**
     * A document.
     *
     * @param number in its file, from 1
     * @param root empty if nothing is in it
     */
    public record Document(int number, Optional<YamlNode> root) {}

    /**
     * The documents of a file, in order.
     *
     * @throws YamlException at the first thing that cannot be read
     */
    public static List<Document> documents(String file) {
        String text = JOINED_MARK.matcher(file).replaceAll("");
        if (text.stripLeading().startsWith("{")) {
            Optional<List<Document>> json = JsonObjects.read(text);
            if (json.isPresent()) {
                return json.get();
            }
        }
        return YamlDocuments.read(text);
    }

    /**
     * What a file holds that is one document; empty if there is nothing in it.
     *
     * @throws YamlException if it cannot be read, or is more than one
     */
    public static Optional<YamlNode> one(String text) {
        List<Document> filled =
                documents(text).stream().filter(each -> each.root().isPresent()).toList();
        if (filled.size() > 1) {
            Document second = filled.get(1);
            YamlNode root = second.root().orElseThrow();
            throw new YamlException(
                    second.number(),
                    root.line(),
                    root.column(),
                    "a second document begins here, after '---'; this file has one");
        }
        return filled.isEmpty() ? Optional.empty() : filled.get(0).root();
    }
}
