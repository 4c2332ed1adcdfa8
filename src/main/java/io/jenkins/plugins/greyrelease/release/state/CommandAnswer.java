package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.Optional;

/**
 * The answer to a {@link CommandLabel}, as the record of the cluster keeps it.
 *
 * @param done whether the command was carried out; if not, nothing was changed
 * @param words for people
 */
public record CommandAnswer(boolean done, String words) {
    /** Its key in the line of the record, beside the words. */
    public static final String KEY = "answer";

    private static final String DONE = "done";

    /** Earlier versions write and read the words alone, and compare them with these: never change them. */
    private static final String REFUSED = "refused: ";

    private static final String UNKNOWN = "that is no order known here; nothing is done";

    /** The answer to a command that was carried out. */
    public static CommandAnswer done(String words) {
        return new CommandAnswer(true, words);
    }

    /** The answer to a command that cannot be carried out. */
    public static CommandAnswer refused(String why) {
        return new CommandAnswer(false, REFUSED + why);
    }

    /** The answer to a command that only later versions know. */
    public static CommandAnswer unknown() {
        return new CommandAnswer(false, UNKNOWN);
    }

    /** The value that the line keeps beside the words. */
    public ObjectNode json() {
        return Json.createObjectNode().put(DONE, done);
    }

    /**
     * The command that an event of kind {@code ASKED} tells of; empty if it was refused.
     *
     * @param text of the event
     */
    public static Optional<CommandLabel> carriedOut(String text) {
        String[] parts = text.replaceFirst("^" + ReleaseRecord.ASKED, "").split(": ", 2);
        boolean done = text.startsWith(ReleaseRecord.ASKED) && parts.length == 2 && !parts[1].startsWith(REFUSED);
        return done ? CommandLabel.read(parts[0]) : Optional.empty();
    }

    /** Reads a line: its value if it has one, otherwise an earlier version has written it and the words tell. */
    static CommandAnswer read(JsonNode line, String words) {
        boolean wordsSayDone = !words.startsWith(REFUSED) && !words.equals(UNKNOWN);
        return new CommandAnswer(line.path(KEY).path(DONE).asBoolean(wordsSayDone), words);
    }
}
