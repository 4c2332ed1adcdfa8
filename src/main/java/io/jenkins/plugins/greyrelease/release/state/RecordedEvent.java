package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A line of a {@link ReleaseRecord}.
 *
 * @param at when it happened, on the clock of the process that drove the release
 * @param release id of the release
 * @param kind empty if only later versions know it
 * @param batch counted from 1; 0: none
 * @param message what happened
 * @param line the whole line, with what it has beside
 */
public record RecordedEvent(
        Instant at, String release, Optional<Kind> kind, int batch, Message message, JsonNode line) {
    /** All lines, the oldest first. Skips those that cannot be read: somebody edited them. */
    public static List<RecordedEvent> all(String events) {
        return events.lines().flatMap(line -> read(line).stream()).toList();
    }

    /** The English text. */
    public String text() {
        return message.text();
    }

    /** See {@link io.jenkins.plugins.greyrelease.release.ReleaseEvent#outcome}. */
    public String outcome() {
        return line.path("outcome").asText();
    }

    /** Who caused the event; empty if the release did so by itself. */
    public Optional<String> actor() {
        return Optional.ofNullable(line.get("actor")).map(JsonNode::asText);
    }

    /** Whether it is one of these. */
    public boolean is(Kind... kinds) {
        return kind.filter(Arrays.asList(kinds)::contains).isPresent();
    }

    private static Optional<RecordedEvent> read(String text) {
        try {
            JsonNode line = RecordLines.parse(text);
            String kind = line.path("kind").asText();
            return Optional.of(new RecordedEvent(
                    Instant.parse(line.path("at").asText()),
                    line.path("release").asText(),
                    Arrays.stream(Kind.values())
                            .filter(each -> each.name().equals(kind))
                            .findFirst(),
                    line.path("batch").asInt(),
                    Message.read(line),
                    line));
        } catch (JsonProcessingException | DateTimeException e) {
            // somebody edited the record: as if it said nothing
            return Optional.empty();
        }
    }
}
