package io.jenkins.plugins.greyrelease.release.freeze;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Exempts one app from all freezes of a cluster for a limited time.
 *
 * @param app the app as {@code namespace/name}
 * @param by the user or run that requested the override
 */
public record FreezeOverride(String app, String reason, String by, Instant at, Instant until) {

    public Message describe() {
        return Message.of("freeze.overridden", "overridden for {0} until {1} by {2}: {3}", app, until, by, reason);
    }

    public ObjectNode json() {
        return Json.createObjectNode()
                .put("app", app)
                .put("reason", reason)
                .put("by", by)
                .put("at", at.toString())
                .put("until", until.toString());
    }

    /** Returns empty for a line that is invalid or lacks the user or the reason. Such a line exempts nothing. */
    static Optional<FreezeOverride> parse(String line) {
        try {
            JsonNode node = Json.readTree(line);
            return Optional.of(new FreezeOverride(
                            Printable.line(node.path("app").asText()),
                            Printable.line(node.path("reason").asText()),
                            Printable.line(node.path("by").asText()),
                            Instant.parse(node.path("at").asText()),
                            Instant.parse(node.path("until").asText())))
                    .filter(each -> !each.reason.isBlank() && !each.by.isBlank());
        } catch (JsonProcessingException | DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
