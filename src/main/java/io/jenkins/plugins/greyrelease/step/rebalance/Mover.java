package io.jenkins.plugins.greyrelease.step.rebalance;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.disruption.PinnedPods;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.deployment.EvictablePods;
import io.jenkins.plugins.greyrelease.release.workload.deployment.EvictablePodsReader;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Moves one pod at a time: taints nodes, reserves and evicts the pod, and waits for its replacement. */
final class Mover {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The time that the scheduler's cache gets to observe new taints. */
    private static final Duration SCHEDULER_LAG = Duration.ofSeconds(1);

    private final StepEnvironment host;
    private final Cluster cluster;
    private final RunLease lease;
    private final Duration readyTimeout;
    private final Runnable throwIfStopped;
    private final Retry retry;
    private final Map<Move.PodId, Move> moves = new LinkedHashMap<>();

    /**
     * The result of an attempt to move a pod.
     *
     * @param move the ended move; empty if the pod was not evicted
     * @param obstacle why the pod was not evicted
     */
    record Result(Optional<Move> move, String obstacle) {
        static Result skipped(String obstacle) {
            return new Result(Optional.empty(), obstacle);
        }
    }

    Mover(StepEnvironment host, Cluster cluster, RunLease lease, Duration readyTimeout, Runnable throwIfStopped) {
        this.host = host;
        this.cluster = cluster;
        this.lease = lease;
        this.readyTimeout = readyTimeout;
        this.throwIfStopped = throwIfStopped;
        retry = Leftovers.retry(host.scheduler());
    }

    /** Returns the moves of the pods that this instance has evicted, including a move that is still open. */
    List<Move> moves() {
        return List.copyOf(moves.values());
    }

    /**
     * Moves a pod. If the future fails, the caller must remove the reservation.
     *
     * @param nodes all nodes, as read after the previous move
     */
    CompletableFuture<Result> move(Plan.Step step, List<Node> nodes) {
        return Futures.inOrder(nodes, node -> taint(node, step.avoid()))
                .thenCompose(tainted -> Futures.after(host.scheduler(), SCHEDULER_LAG))
                .thenCompose(waited -> write(() -> reserve(step.move().pod())))
                .thenCompose(obstacle -> obstacle.map(reason -> completedFuture(Result.skipped(reason)))
                        .orElseGet(() ->
                                evictAndWait(step.move().opened(host.scheduler().now()))))
                .thenCompose(result -> retry.call(() -> Leftovers.unreserve(cluster, step.app(), lease.owner()))
                        .thenApply(done -> result));
    }

    private <T> CompletableFuture<T> write(Supplier<CompletableFuture<T>> call) {
        return retry.call(() -> lease.ifHeld(() -> {
            throwIfStopped.run();
            return call.get();
        }));
    }

    /** Also untaints the nodes that had no room for an earlier pod, but have room for this one. */
    private CompletableFuture<Void> taint(Node node, Set<String> avoid) {
        String name = node.getMetadata().getName();
        Optional<String> owner = NodeTaint.owner(node);
        if (avoid.contains(name)) {
            return node.getSpec().getTaints().contains(NodeTaint.of(lease.owner()))
                    ? completedFuture(null)
                    : write(() -> NodeTaint.add(cluster, name, lease.owner()));
        }
        return owner.isPresent() ? write(() -> NodeTaint.remove(cluster, name, owner.get())) : completedFuture(null);
    }

    /** Reserves one pod of the app, or returns why the app cannot spare the pod. */
    private CompletableFuture<Optional<String>> reserve(Move.PodId pod) {
        return read(pod).thenCompose(app -> {
            Optional<String> obstacle = obstacle(app, pod);
            if (obstacle.isPresent()) {
                return completedFuture(obstacle);
            }
            Deployment seen = app.orElseThrow().stable();
            return cluster.update(
                            Kind.DEPLOYMENT,
                            seen,
                            new DrainReservation(1, lease.owner()).put(seen),
                            WriteOptions.FOR_REAL)
                    .thenApply(written -> Optional.empty());
        });
    }

    private CompletableFuture<Optional<EvictablePods.Sides>> read(Move.PodId pod) {
        return EvictablePodsReader.of(cluster, pod.namespace(), pod.app());
    }

    private Optional<String> obstacle(Optional<EvictablePods.Sides> found, Move.PodId id) {
        Optional<Pod> pod = found.flatMap(app -> active(app, id));
        if (pod.isEmpty()) {
            return Optional.of("it has left its app");
        }
        EvictablePods.Sides app = found.orElseThrow();
        return PinnedPods.reason(pod.get())
                .or(() -> AppRules.obstacle(app.stable(), app.replicaSets(), app.pods(), lease.owner()))
                .or(() -> isComplete(app) ? Optional.empty() : Optional.of("not all pods of its app are available"));
    }

    private static Optional<Pod> active(EvictablePods.Sides app, Move.PodId id) {
        return app.pods().stream()
                .filter(pod -> id.is(pod) && PodState.active(pod))
                .findFirst();
    }

    /** Whether all desired pods are ready, have passed {@code minReadySeconds}, and are endpoints of their Services. */
    private boolean isComplete(EvictablePods.Sides app) {
        EvictablePods pods = EvictablePods.of(app, 0, lease.owner());
        return pods.certain() >= pods.floor();
    }

    private CompletableFuture<Result> evictAndWait(Move move) {
        Duration deadline = host.scheduler().elapsed().plus(DrainReservation.EVICTION_WINDOW);
        return write(() -> MoveLog.put(cluster, move))
                .thenCompose(logged -> retry.call(() -> read(move.pod())))
                .thenCompose(app -> obstacle(app, move.pod())
                        .map(reason -> completedFuture(Optional.of(reason)))
                        .orElseGet(() -> lease.ifHeld(() -> evict(app.orElseThrow(), move, deadline)))
                        .thenCompose(obstacle -> obstacle.isPresent()
                                ? withdraw(move, obstacle.get())
                                : replaced(move, app.orElseThrow().pods())));
    }

    /** Returns why the pod was not evicted. Fails if that is unknown, so that the move stays open for the next run. */
    private CompletableFuture<Optional<String>> evict(EvictablePods.Sides app, Move move, Duration deadline) {
        throwIfStopped.run();
        Move.PodId pod = move.pod();
        if (DrainReservation.on(app.stable()).isEmpty()
                || host.scheduler().elapsed().compareTo(deadline) > 0) {
            return completedFuture(Optional.of("its reservation has expired"));
        }
        // The resourceVersion protects a pod that has been isolated since it was read.
        DeleteOptions unchanged = DeleteOptions.of(DeleteOptions.Propagation.BACKGROUND, pod.uid())
                .at(active(app, pod).orElseThrow().getMetadata().getResourceVersion());
        return cluster.evict(pod.namespace(), pod.name(), unchanged)
                .thenApply(evicted -> {
                    moves.put(pod, move);
                    log("evicted pod " + pod.key() + " from " + move.from() + ". Waiting for its replacement");
                    return Optional.<String>empty();
                })
                .exceptionally(failure -> {
                    KubeException cause = KubeException.of(cluster.name(), "evict pod " + pod.key(), failure);
                    return switch (cause.reason()) {
                        case TOO_MANY_REQUESTS, CONFLICT, NOT_FOUND, INVALID ->
                            Optional.of("its eviction was rejected: " + cause.answer());
                        default -> throw cause;
                    };
                });
    }

    private CompletableFuture<Result> withdraw(Move move, String obstacle) {
        return write(() -> MoveLog.remove(cluster, move)).thenApply(removed -> Result.skipped(obstacle));
    }

    /** Ends a move that an earlier run has left open. An eviction that the run sent last may still be on its way. */
    CompletableFuture<Result> resume(Move move) {
        return resume(move, host.scheduler().elapsed().plus(DrainReservation.EVICTION_WINDOW));
    }

    private CompletableFuture<Result> resume(Move move, Duration deadline) {
        return retry.call(() -> read(move.pod())).thenCompose(app -> {
            throwIfStopped.run();
            if (app.flatMap(found -> active(found, move.pod())).isEmpty()) {
                return replaced(move, List.of());
            }
            return host.scheduler().elapsed().compareTo(deadline) > 0
                    ? withdraw(move, "it was not evicted")
                    : Futures.after(host.scheduler(), POLL_INTERVAL).thenCompose(waited -> resume(move, deadline));
        });
    }

    /** @param before the app's pods before the eviction; if they are unknown, the newest pod is the replacement */
    private CompletableFuture<Result> replaced(Move move, List<Pod> before) {
        Set<String> old = before.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        CompletableFuture<String> node = new CompletableFuture<>();
        Duration deadline = host.scheduler().elapsed().plus(readyTimeout);
        return record(move)
                .thenCompose(recorded -> {
                    poll(move, old, deadline, node);
                    return node;
                })
                .thenCompose(to -> {
                    Move ended = move.ended(host.scheduler().now(), to);
                    moves.replace(move.pod(), ended);
                    return write(() -> MoveLog.put(cluster, ended))
                            .thenApply(logged -> new Result(Optional.of(ended), ""));
                });
    }

    /** Completes {@code node} with the replacement's node, which is empty if the app no longer needs a replacement. */
    private void poll(Move move, Set<String> old, Duration deadline, CompletableFuture<String> node) {
        CompletableFuture<Void> polled = retry.call(() -> read(move.pod())).thenAccept(app -> {
            throwIfStopped.run();
            Optional<Pod> replacement = app.flatMap(found -> newest(found, old));
            if (app.map(this::isComplete).orElse(true)) {
                node.complete(
                        replacement.map(pod -> pod.getSpec().getNodeName()).orElse(""));
            } else if (host.scheduler().elapsed().compareTo(deadline) > 0) {
                throw notReplaced(move, replacement);
            } else {
                host.scheduler().after(POLL_INTERVAL, () -> poll(move, old, deadline, node));
            }
        });
        Futures.onSuccess(polled, node, done -> {});
    }

    private static Optional<Pod> newest(EvictablePods.Sides app, Set<String> old) {
        return app.pods().stream()
                .filter(pod ->
                        PodState.active(pod) && !old.contains(pod.getMetadata().getUid()))
                .filter(pod -> app.replicaSets().stream()
                        .anyMatch(set -> Workloads.owns(app.stable(), set) && Workloads.owns(set, pod)))
                .max(Comparator.comparing(PodState::created));
    }

    private IllegalStateException notReplaced(Move move, Optional<Pod> replacement) {
        String state = replacement
                .map(pod -> "Pod " + pod.getMetadata().getName()
                        + (pod.getSpec().getNodeName() == null
                                ? " is Pending without a node"
                                : " is " + (PodState.ready(pod) ? "" : "not ") + "ready on "
                                        + pod.getSpec().getNodeName()))
                .orElse("No replacement was created");
        return new IllegalStateException(
                "cluster " + cluster.name() + ": " + move.pod().appKey() + " does not have all of its pods available "
                        + Durations.shown(readyTimeout) + " after the eviction of pod "
                        + move.pod().name() + ". " + state
                        + ". No more pods are moved until the app has recovered. Run 'kubectl describe' on its pods to see why");
    }

    /** Adds the eviction to the app's history once. A failure is only logged, because the pod is already evicted. */
    private CompletableFuture<Void> record(Move move) {
        Move.PodId pod = move.pod();
        Message message =
                Message.of("deed.rebalanced", "pod {0} evicted from the overloaded node {1}", pod.name(), move.from());
        return retry.call(() -> KubeCalls.find(
                                cluster, Kind.CONFIG_MAP, pod.namespace(), ReleaseLabels.objectName(pod.app()))
                        .thenCompose(history -> history.stream()
                                        .flatMap(map -> AppActionLog.in(map).stream())
                                        .map(AppActionLog.Entry::message)
                                        .anyMatch(each -> each.code().equals(message.code())
                                                && each.arg(0).equals(message.arg(0)))
                                ? CompletableFuture.<Void>completedFuture(null)
                                : AppActionLog.add(
                                        cluster,
                                        pod.namespace(),
                                        pod.app(),
                                        new AppActionLog.Entry(move.at(), host.by(), message))))
                .exceptionally(failure -> {
                    log("failed to record the eviction in the history of " + pod.appKey() + ": "
                            + Causes.describe(failure));
                    return null;
                });
    }

    private void log(String line) {
        host.log("[" + cluster.name() + "] " + line);
    }
}
