package io.jenkins.plugins.greyrelease.step;

import java.util.Optional;

/**
 * Turns Jenkins' descriptions of interruptions, which are sentences, into nouns that can follow "stopped by". The nouns
 * are stored in place of a user's name and are translated by {@code sentences.yaml}: never reword them.
 */
public final class StopCauses {
    /** The description with which a release interrupts its own block. */
    public static final String CHECK_NOT_NEEDED = "nothing depends on this check any more";

    private static final String FAILED_BRANCH = "Failed in branch ";
    private static final String SUPERSEDED = "Superseded by ";

    private StopCauses() {}

    /** The noun for a description; empty if the description is not a known one. */
    public static Optional<String> noun(String description) {
        if (description.startsWith(FAILED_BRANCH)) {
            return Optional.of(
                    "the failure of parallel branch '" + description.substring(FAILED_BRANCH.length()) + "'");
        }
        if (description.startsWith(SUPERSEDED)) {
            return Optional.of("the newer build " + description.substring(SUPERSEDED.length()));
        }
        return switch (description) {
            case "Timeout has been exceeded" -> Optional.of("a timeout");
            case CHECK_NOT_NEEDED -> Optional.of("the enclosing step");
            default -> Optional.empty();
        };
    }

    /** The noun for a description; any other text, such as a user's name, is returned unchanged. */
    public static String nounOrSame(String description) {
        return noun(description).orElse(description);
    }
}
