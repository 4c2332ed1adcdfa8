package io.jenkins.plugins.greyrelease.step.rebalance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.jenkins.plugins.greyrelease.capacity.Amounts;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recent moves in a cluster, stored in one ConfigMap. They determine the cool-downs, correct metrics that lag
 * behind, and tell a later run about a move that a killed run left open.
 */
record MoveLog(ConfigMap stored, List<Move> moves) {
    /** The name of the ConfigMap and of the Lease. */
    static final String NAME = "grey-rebalance";

    /** Nodes are cluster-scoped, so the objects are kept in a namespace that every cluster has. */
    static final String NAMESPACE = "default";

    /** How long moves are kept, and therefore the longest cool-down. */
    static final Duration RETENTION = Duration.ofHours(24);

    private static final String KEY = "moves.jsonl";

    MoveLog {
        moves = List.copyOf(moves);
    }

    static CompletableFuture<MoveLog> read(Cluster cluster) {
        return KubeCalls.find(cluster, Kind.CONFIG_MAP, NAMESPACE, NAME)
                .thenApply(found -> of(cluster, found.orElseGet(() -> new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(NAMESPACE)
                        .withName(NAME)
                        .endMetadata()
                        .build())));
    }

    private static MoveLog of(Cluster cluster, ConfigMap map) {
        List<Move> moves = new ArrayList<>();
        for (String line : map.getData().getOrDefault(KEY, "").lines().toList()) {
            try {
                moves.add(parse(Json.readTree(line)));
            } catch (JsonProcessingException | DateTimeException e) {
                throw new RefusedException("cannot read the earlier moves in configmap/" + NAME + " in namespace "
                        + NAMESPACE + " of cluster " + cluster.name() + ": line " + (moves.size() + 1)
                        + " is corrupted. Delete the ConfigMap, which also ends all cool-downs");
            }
        }
        return new MoveLog(map, moves);
    }

    Optional<Move> open(Instant now) {
        return moves.stream()
                .filter(move -> move.isOpen() && isRetained(move, now))
                .findFirst();
    }

    /** Stores a move, in place of an earlier entry for its pod. */
    static CompletableFuture<Void> put(Cluster cluster, Move move) {
        return write(cluster, move, List.of(move));
    }

    /** Removes a move whose pod was not evicted. */
    static CompletableFuture<Void> remove(Cluster cluster, Move move) {
        return write(cluster, move, List.of());
    }

    private static CompletableFuture<Void> write(Cluster cluster, Move move, List<Move> instead) {
        return read(cluster).thenCompose(log -> {
            String text = Stream.concat(
                            log.moves.stream()
                                    .filter(each -> !each.pod().equals(move.pod()) && isRetained(each, move.at())),
                            instead.stream())
                    .map(each -> format(each) + "\n")
                    .collect(Collectors.joining());
            ConfigMap wanted =
                    new ConfigMapBuilder(log.stored).addToData(KEY, text).build();
            return (log.stored.getMetadata().getResourceVersion() == null
                            ? cluster.create(Kind.CONFIG_MAP, wanted, WriteOptions.FOR_REAL)
                            : cluster.update(Kind.CONFIG_MAP, log.stored, wanted, WriteOptions.FOR_REAL))
                    .thenAccept(written -> {});
        });
    }

    private static boolean isRetained(Move move, Instant now) {
        return move.at().plus(RETENTION).isAfter(now);
    }

    private static String format(Move move) {
        return Json.createObjectNode()
                .put("at", move.at().toString())
                .put("namespace", move.pod().namespace())
                .put("app", move.pod().app())
                .put("pod", move.pod().name())
                .put("uid", move.pod().uid())
                .put("cpu", move.used().cpu())
                .put("memory", Math.round(move.used().memory()))
                .put("from", move.from())
                .put("to", move.to())
                .put("open", move.isOpen())
                .toString();
    }

    private static Move parse(JsonNode line) {
        return new Move(
                Instant.parse(line.path("at").asText()),
                new Move.PodId(
                        line.path("namespace").asText(),
                        line.path("app").asText(),
                        line.path("pod").asText(),
                        line.path("uid").asText()),
                new Amounts(line.path("cpu").asDouble(), line.path("memory").asDouble()),
                line.path("from").asText(),
                line.path("to").asText(),
                line.path("open").asBoolean());
    }
}
