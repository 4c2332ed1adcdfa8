package io.jenkins.plugins.greyrelease.cli.live;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.freeze.Freeze;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeCalendar;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeMessages;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeStore;
import io.jenkins.plugins.greyrelease.release.overview.FleetResponses;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Formats the freezes of a fleet. Clusters that have the same freeze share a line. */
public record FreezeStatus(FleetResponses<FreezeCalendar> responses) {
    public static final FreezeStatus NONE = new FreezeStatus(new FleetResponses<>(Map.of(), Map.of()));

    /** Reads all clusters. Never fails. */
    public static CompletableFuture<FreezeStatus> read(LiveSession session) {
        return FleetResponses.all(
                        session.fleet(), member -> new FreezeStore(member.cluster(), session.scheduler()).read())
                .thenApply(FreezeStatus::new);
    }

    /** Returns the lines for the clusters that are frozen now, and for their overrides. */
    public List<String> lines(Instant now) {
        Map<String, Message> frozen = frozen(now);
        List<String> lines = new ArrayList<>(Message.texts(FreezeMessages.byReason(frozen)));
        grouped(calendar -> calendar.frozen(now).isPresent() ? calendar.overridesAt(now) : List.of())
                .forEach((override, clusters) ->
                        lines.add("  in " + clusters + ", the freeze is " + override.describe()));
        return lines;
    }

    /** Adds the frozen clusters to the JSON of {@code grey status}. */
    public ObjectNode addTo(ObjectNode status, Instant now) {
        ArrayNode all = status.putArray("frozen");
        frozen(now).forEach((cluster, reason) -> {
            ArrayNode overrides = all.addObject()
                    .put("cluster", cluster)
                    .put("text", reason.text())
                    .putArray("overrides");
            responses.answers().get(cluster).overridesAt(now).forEach(each -> overrides.add(each.json()));
        });
        return status;
    }

    /** Returns everything that is stored and the frozen clusters, for {@code grey freeze list -o json}. */
    public Map<String, Object> json(Instant now) {
        List<ObjectNode> freezes = new ArrayList<>();
        List<ObjectNode> overrides = new ArrayList<>();
        responses.answers().forEach((cluster, calendar) -> {
            calendar.freezes()
                    .forEach(each ->
                            freezes.add(each.json().put("name", each.name()).put("cluster", cluster)));
            calendar.overrides().forEach(each -> overrides.add(each.json().put("cluster", cluster)));
        });
        return new TreeMap<>(Map.of(
                "freezes",
                freezes,
                "overrides",
                overrides,
                "frozen",
                addTo(Json.createObjectNode(), now).path("frozen")));
    }

    /** Returns everything that is stored, followed by the current state. */
    public List<String> listing(Instant now) {
        List<String> lines = new ArrayList<>();
        grouped(FreezeCalendar::freezes).forEach((freeze, clusters) -> {
            lines.add(freeze.name() + " in " + clusters + ": " + schedule(freeze)
                    + (freeze.hasEnded(now) ? " (ended)" : ""));
            lines.add("  set by " + freeze.by() + ": " + freeze.reason());
        });
        grouped(FreezeCalendar::overrides).forEach((override, clusters) -> {
            lines.add("override for " + override.app() + " in " + clusters + ": from " + override.at() + " until "
                    + override.until());
            lines.add("  set by " + override.by() + ": " + override.reason());
        });
        List<String> current = lines(now);
        lines.addAll(
                current.isEmpty()
                        ? List.of(unread().isEmpty() ? "no cluster is frozen" : "no readable cluster is frozen")
                        : current);
        return lines;
    }

    /** Returns why the freezes are unknown, by cluster. */
    public Map<String, String> unread() {
        Map<String, String> errors = new TreeMap<>(responses.errors());
        responses.answers().forEach((cluster, calendar) -> {
            if (calendar.isForbidden()) {
                errors.put(
                        cluster,
                        "the account cannot list ConfigMaps in namespace " + FreezeStore.NAMESPACE
                                + ". Apply examples/rbac/freezes.yaml to the cluster");
            }
        });
        return errors;
    }

    /** Describes when a freeze applies. */
    public static String schedule(Freeze freeze) {
        return freeze.window()
                        .map(window -> "releases only in the window " + window.describe() + ",")
                        .orElse("no releases")
                + freeze.from().map(start -> " from " + start).orElse("")
                + " until " + freeze.until().map(Instant::toString).orElse("it is lifted");
    }

    private Map<String, Message> frozen(Instant now) {
        Map<String, Message> frozen = new LinkedHashMap<>();
        responses.answers().forEach((cluster, calendar) -> calendar.frozen(now)
                .ifPresent(reason -> frozen.put(cluster, reason)));
        return frozen;
    }

    /** Returns the comma-separated clusters that have each item. */
    private <T> Map<T, String> grouped(Function<FreezeCalendar, List<T>> items) {
        Map<T, String> clusters = new LinkedHashMap<>();
        responses.answers().forEach((cluster, calendar) -> items.apply(calendar)
                .forEach(item -> clusters.merge(item, cluster, (first, second) -> first + ", " + second)));
        return clusters;
    }
}
