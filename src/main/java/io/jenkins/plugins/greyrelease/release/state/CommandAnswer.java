package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Message;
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

    /** The code of {@link #message}. The arguments are the label and the words. */
    public static final String CODE = "event.command-answered";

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

    /** The value that format 2 reads instead of the outcome. */
    public ObjectNode json() {
        return Json.createObjectNode().put(DONE, done);
    }

    /** The message of the event. Earlier versions search the record for this text: never reword it. */
    public Message message(String label) {
        return Message.of("event.command-answered", "asked here for {0}: {1}", label, words);
    }

    /** The outcome of the event. */
    public String outcome() {
        return done ? DONE : "refused";
    }

    /** The command that an event answers; empty if it was refused, or the event is not an answer. */
    public static Optional<CommandLabel> carriedOut(ReleaseEvent event) {
        return event.message().code().equals(CODE) && event.outcome().equals(DONE)
                ? CommandLabel.read(event.message().arg(0).text())
                : Optional.empty();
    }

    /** Reads a line; empty if it is not the answer to this label. */
    static Optional<CommandAnswer> read(JsonNode line, String label) {
        Message message = Message.read(line);
        return message.code().equals(CODE) && message.arg(0).text().equals(label)
                ? Optional.of(new CommandAnswer(
                        line.path("outcome").asText().equals(DONE),
                        message.arg(1).text()))
                : Optional.empty();
    }
}
