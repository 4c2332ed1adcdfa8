package io.jenkins.plugins.greyrelease.release.freeze;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.approval.ApprovalWindow;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A period in which no release may change a cluster, or a recurring window outside of which no release may change it.
 *
 * @param by the user who set the freeze
 * @param from the time at which the freeze or the window starts to apply; empty if it applies at once
 * @param until the time at which it stops applying; empty if it applies until it is lifted
 * @param window empty for a one-off period
 */
public record Freeze(
        String name,
        String reason,
        String by,
        Optional<Instant> from,
        Optional<Instant> until,
        Optional<ApprovalWindow> window) {

    boolean appliesAt(Instant now) {
        return from.filter(now::isBefore).isEmpty() && !hasEnded(now);
    }

    public boolean hasEnded(Instant now) {
        return until.filter(end -> !now.isBefore(end)).isPresent();
    }

    /** Explains why releases are blocked. Call only while they are. */
    Message describe(Instant now) {
        if (window.isEmpty()) {
            return until.map(end -> Message.of(
                            "freeze.until", "freeze {0} lasts until {1} (set by {2}: {3})", name, end, by, reason))
                    .orElseGet(() -> Message.of(
                            "freeze.until-lifted",
                            "freeze {0} lasts until it is lifted (set by {1}: {2})",
                            name,
                            by,
                            reason));
        }
        return Stream.concat(window.get().nextOpening(now).stream(), until.stream())
                .min(Comparator.naturalOrder())
                .map(opening -> Message.of(
                        "freeze.window-closed",
                        "release window {0} is closed until {1} (set by {2}: {3})",
                        name,
                        opening,
                        by,
                        reason))
                .orElseGet(() -> Message.of(
                        "freeze.window-over",
                        "release window {0} never opens again (set by {1}: {2})",
                        name,
                        by,
                        reason));
    }

    /** The stored form. The name is the key in the ConfigMap. */
    public ObjectNode json() {
        ObjectNode node = Json.createObjectNode().put("reason", reason).put("by", by);
        from.ifPresent(start -> node.put("from", start.toString()));
        until.ifPresent(end -> node.put("until", end.toString()));
        window.ifPresent(each -> node.put("window", each.rule())
                .put("windowLength", Durations.shown(each.length()))
                .put("windowZone", each.zone().getId()));
        return node;
    }

    /** @throws IllegalArgumentException if the text is not a valid freeze */
    static Freeze parse(String name, String text) {
        try {
            JsonNode node = Json.readTree(text);
            if (!node.isObject()) {
                throw new IllegalArgumentException("it is not a JSON object");
            }
            return new Freeze(
                    name,
                    Printable.line(node.path("reason").asText()),
                    Printable.line(node.path("by").asText()),
                    time(node, "from"),
                    time(node, "until"),
                    Optional.ofNullable(node.get("window"))
                            .map(rule -> ApprovalWindow.of(
                                    rule.asText(),
                                    Durations.parse(node.path("windowLength").asText()),
                                    node.path("windowZone").asText("UTC"))));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("it is not valid JSON", e);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("'" + e.getParsedString() + "' is not a valid time", e);
        }
    }

    private static Optional<Instant> time(JsonNode node, String key) {
        return Optional.ofNullable(node.get(key)).map(time -> Instant.parse(time.asText()));
    }
}
