package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A cluster that a release went on without, as the records of the others keep it until the cluster has taken part in a
 * release again. What is left of the release in that cluster is rolled back, never continued.
 *
 * @param cluster its name
 * @param release id of the release; empty: any release that is found there
 * @param at since when
 * @param why who left it out, or the reason
 */
public record ExcludedCluster(String cluster, String release, Instant at, String why) {
    /** Their key in the record. */
    static final String KEY = "left-out.json";

    /** An id that no release has. */
    private static final String NONE = "none";

    /** A cluster that a person left out without naming the release. */
    public static ExcludedCluster asked(String cluster, Instant at) {
        return new ExcludedCluster(cluster, "", at, "it did not answer, or was left out by name");
    }

    /** The same of this release. */
    public ExcludedCluster of(String other) {
        return new ExcludedCluster(cluster, other, at, why);
    }

    /** Whether this is about that cluster in that release. */
    public boolean is(String otherCluster, String otherRelease) {
        return cluster.equals(otherCluster) && (release.isEmpty() || release.equals(otherRelease));
    }

    /** What the record of an app says in one cluster; none if there is no record. */
    public static CompletableFuture<List<ExcludedCluster>> in(Cluster cluster, String namespace, String app) {
        return KubeCalls.find(cluster, Kind.CONFIG_MAP, namespace, ReleaseLabels.own(app))
                .thenApply(map -> map.map(ExcludedCluster::in).orElse(List.of()));
    }

    /** What this record says. */
    public static List<ExcludedCluster> in(ConfigMap record) {
        return record.getData() == null ? List.of() : read(record.getData().getOrDefault(KEY, ""));
    }

    /** Reads what {@link #write} wrote; nothing if somebody spoiled it. */
    static List<ExcludedCluster> read(String text) {
        List<ExcludedCluster> found = new ArrayList<>();
        try {
            for (JsonNode each : Json.readTree(text)) {
                found.add(new ExcludedCluster(
                        each.path("cluster").asText(),
                        each.path("release").asText(),
                        Instant.parse(each.path("at").asText()),
                        each.path("why").asText()));
            }
        } catch (JsonProcessingException | DateTimeException e) {
            // somebody edited the record: as if it said nothing
            return List.of();
        }
        return found;
    }

    /** As JSON. */
    static String write(List<ExcludedCluster> all) {
        ArrayNode array = Json.createArrayNode();
        all.forEach(each -> array.addObject()
                .put("cluster", each.cluster())
                .put("release", each.release())
                .put("at", each.at().toString())
                .put("why", each.why()));
        return array.toString();
    }

    /**
     * What a record says next.
     *
     * @param before what it says
     * @param more clusters that are left out now; the newest release counts
     * @param back clusters that have taken part in a release until it ended
     * @param last the last release in the record: anything that a cluster has left from when it was down belongs to
     *     that one
     */
    static List<ExcludedCluster> changed(
            List<ExcludedCluster> before, Collection<ExcludedCluster> more, Collection<String> back, String last) {
        List<ExcludedCluster> changed = new ArrayList<>(before);
        changed.removeIf(each -> back.contains(each.cluster()));
        for (ExcludedCluster each : more) {
            // later releases that leave the cluster out do not change which release it still has
            boolean known = changed.stream()
                    .filter(other -> other.cluster().equals(each.cluster()))
                    .anyMatch(
                            other -> each.release().isEmpty() || other.release().equals(each.release()));
            if (!known) {
                changed.removeIf(other -> other.cluster().equals(each.cluster()));
                changed.add(each.release().isEmpty() ? each.of(last.isEmpty() ? NONE : last) : each);
            }
        }
        return changed;
    }
}
