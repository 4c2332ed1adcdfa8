package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Who began a release, and when. Shown to a later release that wants the same app in the same cluster.
 *
 * @param by a run or a person, in words; empty: not known
 */
public record ReleaseOrigin(String by, Instant since) {
    /** Its key in the record. */
    public static final String KEY = "begun.json";

    private static final Pattern RUN = Pattern.compile("run (\\S.*) \\((https?://\\S+)\\)");

    /** The value of {@link #by} for a run. It is stored, and {@link #link} reads it: never change the format. */
    public static String ofRun(String id, String url) {
        return "run " + id + (url.isEmpty() ? "" : " (" + url + ")");
    }

    /** The id and the URL in a value of {@link #ofRun}; empty for a user, or a run without a URL. */
    public static Optional<Map.Entry<String, String>> link(String by) {
        return Optional.of(RUN.matcher(by)).filter(Matcher::matches).map(run -> Map.entry(run.group(1), run.group(2)));
    }

    /** Who began a release, if the record of a cluster knows. */
    public static CompletableFuture<Optional<ReleaseOrigin>> find(
            Cluster cluster, String namespace, String app, String release) {
        return KubeCalls.find(cluster, Kind.CONFIG_MAP, namespace, ReleaseLabels.own(app))
                .thenApply(map -> map.flatMap(each -> Optional.ofNullable(each.getData()))
                        .map(data -> data.get(KEY))
                        .flatMap(text -> read(text, release)));
    }

    /** Such as {@code begun by run shop/cart#7 at 2026-01-05T10:00:00Z}. */
    public String words() {
        return "begun " + (by.isEmpty() ? "" : "by " + by + " ") + "at " + since.truncatedTo(ChronoUnit.SECONDS);
    }

    /** As JSON for the record. */
    public String write(String release) {
        return Json.createObjectNode()
                .put("release", release)
                .put("by", by)
                .put("at", since.toString())
                .toString();
    }

    /** Reads what {@link #write} wrote; empty if it is about another release, or somebody spoiled it. */
    static Optional<ReleaseOrigin> read(String text, String release) {
        try {
            JsonNode node = Json.readTree(text);
            return release.equals(node.path("release").asText())
                    ? Optional.of(new ReleaseOrigin(
                            node.path("by").asText(),
                            Instant.parse(node.path("at").asText())))
                    : Optional.empty();
        } catch (JsonProcessingException | DateTimeException e) {
            // somebody edited the record: as if it said nothing
            return Optional.empty();
        }
    }
}
