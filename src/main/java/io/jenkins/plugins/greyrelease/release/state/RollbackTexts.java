package io.jenkins.plugins.greyrelease.release.state;

import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;

/**
 * The events with which a requested rollback ends. It runs as a release of an earlier template, but "new version" and
 * "RELEASED" would read as if it had failed.
 */
public final class RollbackTexts {
    /** Not {@code ROLLED_BACK}, which means that a release has failed and was undone. */
    private static final String RESTORED = "RESTORED";

    private RollbackTexts() {}

    /** The text of a rollback for the event that a release publishes when it has finished in a cluster. */
    public static String clusterDone(String text) {
        return text.replace(" runs the new version", " runs the restored version");
    }

    /** The word for the outcome of a rollback in its last event. */
    public static String word(Outcome outcome) {
        return outcome == Outcome.RELEASED ? RESTORED : outcome.name();
    }

    /** The name of the outcome for the word in the last event of any release. */
    public static String outcome(String word) {
        return word.equals(RESTORED) ? Outcome.RELEASED.name() : word;
    }
}
