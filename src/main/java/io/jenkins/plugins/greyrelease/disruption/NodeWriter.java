package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.snapshot.MaintainedNodes;
import io.jenkins.plugins.greyrelease.runtime.Backoff;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Writes maintenance labels to nodes, one node at a time. Each node is read first, and the write succeeds only if the
 * node's resourceVersion has not changed since then.
 */
final class NodeWriter {
    private static final Duration LEASE_RETRY_INTERVAL = Duration.ofSeconds(1);

    private final DrainContext context;
    private final Backoff backoff;
    private final Consumer<Node> onWritten;
    private final Function<String, List<Pod>> daemonSetPods;

    /**
     * @param onWritten receives each node as returned by the API server
     * @param daemonSetPods returns the DaemonSet pods on the node with the given name
     */
    NodeWriter(DrainContext context, Consumer<Node> onWritten, Function<String, List<Pod>> daemonSetPods) {
        this.daemonSetPods = daemonSetPods;
        this.context = context;
        this.onWritten = onWritten;
        this.backoff = new Backoff(context.ids(), Duration.ofMillis(500), Duration.ofSeconds(30));
    }

    /**
     * Cordons and labels the given nodes. Skips any node that another client has cordoned or that belongs to another
     * maintenance.
     *
     * @return the sorted names of the nodes that now belong to this maintenance
     */
    CompletableFuture<List<String>> take(Collection<String> names, int round) {
        TreeSet<String> taken = new TreeSet<>();
        NodeLabels mark = new NodeLabels(context.id(), NodeLabels.Phase.DRAINING, round);
        return write(names, node -> {
                    boolean free =
                            !NodeLabels.cordoned(node) && NodeLabels.read(node).isEmpty();
                    boolean ours = free || ours(node).isPresent();
                    if (ours) {
                        taken.add(node.getMetadata().getName());
                    }
                    return ours ? Optional.of(mark.put(node)) : Optional.empty();
                })
                .thenApply(done -> List.copyOf(taken));
    }

    /** Sets the phase of the nodes that belong to this maintenance. */
    CompletableFuture<Void> phase(Collection<String> names, NodeLabels.Phase phase) {
        return write(names, node -> ours(node).map(mark -> mark.withPhase(phase).put(node)));
    }

    /** Uncordons and unlabels the nodes that belong to this maintenance. */
    CompletableFuture<Void> release(Collection<String> names) {
        return write(names, node -> ours(node).map(mark -> NodeLabels.remove(node)));
    }

    private Optional<NodeLabels> ours(Node node) {
        return NodeLabels.read(node).filter(mark -> mark.id().equals(context.id()));
    }

    /**
     * Updates the nodes, and skips nodes that have been deleted. Transient failures, such as conflicts and server
     * errors, are retried indefinitely.
     *
     * @param change returns the desired node, or empty to leave the node unchanged
     * @return a future that fails with a {@link KubeException} if an error is permanent
     */
    private CompletableFuture<Void> write(Collection<String> names, Function<Node, Optional<Node>> change) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        next(new ArrayDeque<>(names), change, done);
        return done;
    }

    private void next(Deque<String> left, Function<Node, Optional<Node>> change, CompletableFuture<Void> done) {
        if (left.isEmpty()) {
            done.complete(null);
            return;
        }
        if (!context.lease().isCurrent()) {
            // The Lease was not renewed in time. Wait for a renewal, or stop writing if another process has taken over
            // the Lease.
            if (!context.lease().lost()) {
                context.scheduler()
                        .after(LEASE_RETRY_INTERVAL, () -> context.serial().execute(() -> next(left, change, done)));
            }
            return;
        }
        context.cluster()
                .get(Kind.NODE, null, left.peek())
                .thenCompose(node -> change.apply(node)
                        .map(changed -> MaintainedNodes.withRestarts(
                                node,
                                changed,
                                () -> daemonSetPods.apply(node.getMetadata().getName())))
                        .map(changed -> context.cluster().update(Kind.NODE, node, changed, WriteOptions.FOR_REAL))
                        .orElse(CompletableFuture.completedFuture(null)))
                .whenCompleteAsync(
                        (response, failure) -> {
                            if (response != null) {
                                onWritten.accept(response);
                            }
                            KubeException cause = failure == null ? null : cause(failure);
                            if (cause == null || cause.reason() == KubeException.Reason.NOT_FOUND) {
                                backoff.reset();
                                left.remove();
                                next(left, change, done);
                            } else if (cause.passing()) {
                                context.scheduler().after(backoff.next(cause.retryAfter()), () -> context.serial()
                                        .execute(() -> next(left, change, done)));
                            } else {
                                done.completeExceptionally(cause);
                            }
                        },
                        context.serial());
    }

    private KubeException cause(Throwable failure) {
        Throwable cause = Causes.of(failure);
        return cause instanceof KubeException kube
                ? kube
                : new KubeException(
                        context.cluster().name(), "label a node", KubeException.Reason.INVALID, 0, cause.toString());
    }
}
