package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/** Reads lines of a {@link ReleaseRecord}. Pure. */
public final class RecordLines {
    private RecordLines() {}

    /** When a line was written, and by which release. */
    public record Line(Instant at, String release) {}

    /** The newest line; empty if there is none, or somebody spoiled it. */
    public static Optional<Line> newest(String events) {
        return events.lines().reduce((first, second) -> second).flatMap(text -> {
            try {
                JsonNode line = Json.readTree(text);
                return Optional.of(new Line(
                        Instant.parse(line.path("at").asText()),
                        line.path("release").asText()));
            } catch (JsonProcessingException | DateTimeException e) {
                // somebody edited the record: as if it said nothing
                return Optional.empty();
            }
        });
    }

    /** The answer to a {@link CommandLabel}, from the record of an app. */
    public static Optional<CommandAnswer> answer(String events, String order) {
        String said = ReleaseRecord.ASKED + order + ": ";
        return events.lines()
                .filter(line -> line.contains(said))
                .reduce((first, second) -> second)
                .map(line -> {
                    try {
                        JsonNode read = Json.readTree(line);
                        String text = read.path("text").asText();
                        return CommandAnswer.read(read, text.substring(text.indexOf(said) + said.length()));
                    } catch (JsonProcessingException | IndexOutOfBoundsException e) {
                        // somebody edited the record; no decision depends on it
                        return null;
                    }
                });
    }
}
