package io.jenkins.plugins.greyrelease.release.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/**
 * Handles volume file modes that format 1 misread. If a decimal number had a 0 in the middle followed by octal digits,
 * format 1 kept only those digits: 504 (mode 0770) became 4. It wrote the misread values back, and its labels hold
 * hashes of them.
 */
public final class FileModes {
    /** The fields of a pod template that hold a mode. */
    public static final Set<String> FIELDS = Set.of("defaultMode", "mode");

    private FileModes() {}

    /** Whether this mode may have been misread. Such modes are hardly ever intended. */
    public static boolean mayBeMisread(int mode) {
        return mode < 8;
    }

    /**
     * Whether the first mode is the misread form of the second, either from a cluster or from a manifest, where 0400
     * was read as 400.
     */
    public static boolean isMisreadOf(int mode, int before) {
        return mode != before
                && (mode == misread(before) || mode == misread(Integer.parseInt(Integer.toOctalString(before))));
    }

    /** The most likely original of this mode, for which {@link #mayBeMisread} is true: 0400, 0770 or similar. */
    public static int likelyOriginal(int mode) {
        return mode == 0 ? 0400 : 500 + mode;
    }

    /** Whether a pod template has a mode for which {@link #mayBeMisread(int)} is true. */
    public static boolean mayBeMisread(JsonNode tree) {
        return FIELDS.stream()
                .flatMap(field -> tree.findValues(field).stream())
                .filter(JsonNode::isInt)
                .anyMatch(mode -> mayBeMisread(mode.intValue()));
    }

    /** Converts the file modes of a pod template to their format 1 values. Modifies the tree in place. */
    public static JsonNode misread(JsonNode tree) {
        for (String field : FIELDS) {
            for (JsonNode parent : tree.findParents(field)) {
                JsonNode mode = parent.get(field);
                if (mode.isInt()) {
                    ((ObjectNode) parent).put(field, misread(mode.intValue()));
                }
            }
        }
        return tree;
    }

    /** The misread form of a mode; most modes stay the same. */
    public static int misread(int mode) {
        boolean affected = mode >= 100 && mode / 10 % 10 == 0 && mode % 10 < 8;
        return affected ? mode % 10 : mode;
    }
}
