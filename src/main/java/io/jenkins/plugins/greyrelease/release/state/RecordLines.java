package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.compat.StoredSentences;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads lines of a {@link ReleaseRecord}. Pure. */
public final class RecordLines {
    private RecordLines() {}

    /** When a line was written, and by which release. */
    public record Line(Instant at, String release) {}

    /** Parses a line. A line of an earlier version gets the fields that are written today. */
    static JsonNode parse(String text) throws JsonProcessingException {
        JsonNode line = Json.readTree(text);
        if (line instanceof ObjectNode object) {
            StoredSentences.upgrade(object);
        }
        return line;
    }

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
        return events.lines()
                .filter(line -> line.contains(order))
                .flatMap(line -> {
                    try {
                        return CommandAnswer.read(parse(line), order).stream();
                    } catch (JsonProcessingException e) {
                        // somebody edited the record; no decision depends on it
                        return Stream.empty();
                    }
                })
                .reduce((first, second) -> second);
    }
}
