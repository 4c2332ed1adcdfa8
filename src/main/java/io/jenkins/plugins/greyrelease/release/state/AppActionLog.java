package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The log of actions on an app outside of releases, such as isolating a pod. The log is stored in the same ConfigMap as
 * the {@link ReleaseRecord}, but under a separate key. A separate key is needed because much of the code expects the
 * newest line of the release record to describe a release.
 */
public final class AppActionLog {
    /** The ConfigMap key. */
    static final String KEY = "deeds.jsonl";

    /** The maximum number of lines kept. */
    static final int MAX_LINES = 200;

    private static final int MAX_TEXT_LENGTH = 1000;
    private static final int MAX_ATTEMPTS = 5;

    private AppActionLog() {}

    /**
     * One action.
     *
     * @param by the display name of a run or user
     */
    public record Entry(Instant at, String by, Message message) {

        /** The English text. */
        public String text() {
            return message.text();
        }
    }

    /** Adds a line to the record of the app in this cluster. */
    public static CompletableFuture<Void> add(Cluster cluster, String namespace, String app, Entry action) {
        return add(cluster, namespace, ReleaseLabels.objectName(app), action, MAX_LINES, 1);
    }

    /** Like {@link #add}, but keeps only the newest {@code limit} lines that have the action's message code. */
    public static CompletableFuture<Void> addLimited(
            Cluster cluster, String namespace, String app, Entry action, int limit) {
        return add(cluster, namespace, ReleaseLabels.objectName(app), action, limit, 1);
    }

    private static CompletableFuture<Void> add(
            Cluster cluster, String namespace, String name, Entry action, int limit, int attempt) {
        return KubeCalls.find(cluster, Kind.CONFIG_MAP, namespace, name)
                .thenCompose(found -> found.isPresent()
                        ? cluster.update(
                                Kind.CONFIG_MAP, found.get(), with(found.get(), action, limit), WriteOptions.FOR_REAL)
                        : cluster.create(
                                Kind.CONFIG_MAP,
                                with(ReleaseRecord.empty(namespace, name), action, limit),
                                WriteOptions.FOR_REAL))
                .<Void>thenApply(written -> null)
                .exceptionallyCompose(failure -> {
                    KubeException cause = KubeCalls.cause(cluster.name(), "write configmap/" + name, failure);
                    boolean changed = cause.reason() == Reason.CONFLICT || cause.reason() == Reason.ALREADY_EXISTS;
                    return changed && attempt < MAX_ATTEMPTS
                            ? add(cluster, namespace, name, action, limit, attempt + 1)
                            : CompletableFuture.failedFuture(cause);
                });
    }

    private static ConfigMap with(ConfigMap map, Entry action, int limit) {
        Message message = action.message()
                .map(text -> text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "…");
        List<String> lines = new ArrayList<>(lines(map));
        lines.add(message.writeTo(Json.createObjectNode()
                        .put("at", action.at().toString())
                        .put("by", action.by()))
                .toString());
        List<String> similar = lines.stream()
                .filter(line -> read(line)
                        .filter(each -> each.message().code().equals(message.code()))
                        .isPresent())
                .toList();
        similar.subList(0, Math.max(0, similar.size() - limit)).forEach(lines::remove);
        List<String> kept = lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
        return new ConfigMapBuilder(map)
                .addToData(KEY, String.join("\n", kept) + "\n")
                .build();
    }

    private static List<String> lines(ConfigMap map) {
        return map.getData() == null
                ? List.of()
                : map.getData().getOrDefault(KEY, "").lines().toList();
    }

    /** Reads the actions in a record, the oldest first. Skips lines that cannot be parsed. */
    public static List<Entry> in(ConfigMap map) {
        return lines(map).stream().flatMap(line -> read(line).stream()).toList();
    }

    private static Optional<Entry> read(String text) {
        try {
            JsonNode line = RecordLines.parse(text);
            return Optional.of(new Entry(
                    Instant.parse(line.path("at").asText()), line.path("by").asText(), Message.read(line)));
        } catch (JsonProcessingException | DateTimeException e) {
            // Ignore a line that was corrupted by a manual edit.
            return Optional.empty();
        }
    }
}
