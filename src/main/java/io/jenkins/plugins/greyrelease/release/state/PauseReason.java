package io.jenkins.plugins.greyrelease.release.state;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Locale;
import java.util.Optional;

/**
 * Why a release is paused until a person says how to go on. Kept in the label {@link ReleaseLabels#PAUSED}, so that the
 * pause outlives the process.
 *
 * @param cause the kind of pause
 * @param about who or where, as a label can hold it: {@code alice}, {@code gd9-a.batch-2}
 */
public record PauseReason(Cause cause, String about) {
    /** Label values have 63 characters; the cause and a separator come first. */
    private static final int LONGEST = 50;

    public PauseReason {
        about = slug(about, LONGEST);
    }

    /** The kinds of pauses. */
    public enum Cause {
        /** Somebody paused the release: lasts until somebody resumes it. */
        PERSON,
        /**
         * A check or pods failed, and {@code onFailure} is {@code pause}: lasts until somebody resumes the release.
         */
        FAILURE,
        /** The run was stopped, and {@code onAbort} is {@code pause}: lasts until the release is run again. */
        ABORT
    }

    /** A failed batch. */
    public static PauseReason failure(String cluster, int batch) {
        return new PauseReason(Cause.FAILURE, cluster + ".batch-" + batch);
    }

    /** The label's value, such as {@code person_alice}. */
    public String label() {
        return cause.name().toLowerCase(Locale.ROOT) + (about.isEmpty() ? "" : "_" + about);
    }

    /** Reads the label; empty if there is none. A value that somebody else wrote counts as a pause by that person. */
    public static Optional<PauseReason> read(String label) {
        if (label.isEmpty()) {
            return Optional.empty();
        }
        for (Cause cause : Cause.values()) {
            String name = cause.name().toLowerCase(Locale.ROOT);
            if (label.equals(name) || label.startsWith(name + "_")) {
                return Optional.of(
                        new PauseReason(cause, label.substring(Math.min(label.length(), name.length() + 1))));
            }
        }
        return Optional.of(new PauseReason(Cause.PERSON, label));
    }

    /** In words: {@code paused by alice}. */
    public String words() {
        return message().text();
    }

    /** The reason as a message. */
    public Message message() {
        String who = about.isEmpty() ? "somebody" : about;
        return switch (cause) {
            case PERSON -> Message.of("release.paused-by", "paused by {0}", who);
            case FAILURE -> Message.plain("paused because of a failure in " + who.replace(".batch-", ", batch "));
            case ABORT -> Message.of("release.left-by", "stopped by {0} and left where it is", Message.actor(who));
        };
    }

    /** The text in the characters and length that a label value allows. */
    static String slug(String text, int longest) {
        String plain = text.replaceAll("[^A-Za-z0-9._-]+", "-").replaceAll("^[^A-Za-z0-9]+", "");
        return plain.substring(0, Math.min(longest, plain.length())).replaceAll("[^A-Za-z0-9]+$", "");
    }
}
