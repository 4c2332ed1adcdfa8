package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * The taint that keeps replacements off a node. Its value is the run that owns it. The same write sets a label with the
 * same key and value, because nodes can be listed by label but not by taint.
 */
final class NodeTaint {
    static final String KEY = ReleaseLabels.MANAGER + "/rebalance";

    /** Only a preference, so that the taint never makes a pod unschedulable and a leftover is harmless. */
    static final String EFFECT = "PreferNoSchedule";

    private NodeTaint() {}

    static Taint of(String owner) {
        return new TaintBuilder()
                .withKey(KEY)
                .withValue(owner)
                .withEffect(EFFECT)
                .build();
    }

    /** Returns the owner of the node's taint, or of its label if a user has removed the taint. */
    static Optional<String> owner(Node node) {
        return node.getSpec().getTaints().stream()
                .filter(NodeTaint::isOurs)
                .map(taint -> Objects.toString(taint.getValue(), ""))
                .findFirst()
                .or(() -> Optional.of(Workloads.label(node, KEY)).filter(owner -> !owner.isEmpty()));
    }

    private static boolean isOurs(Taint taint) {
        return KEY.equals(taint.getKey()) && EFFECT.equals(taint.getEffect());
    }

    static CompletableFuture<Void> add(Cluster cluster, String node, String owner) {
        return write(cluster, node, WriteOptions.FOR_REAL, seen -> without(seen)
                .editMetadata()
                .addToLabels(KEY, owner)
                .endMetadata()
                .editSpec()
                .addToTaints(of(owner))
                .endSpec()
                .build());
    }

    /** Removes the taint and the label, unless they now belong to another run. */
    static CompletableFuture<Void> remove(Cluster cluster, String node, String owner) {
        return write(
                cluster,
                node,
                WriteOptions.LAST,
                seen -> owner(seen).equals(Optional.of(owner)) ? without(seen).build() : seen);
    }

    private static NodeBuilder without(Node node) {
        return new NodeBuilder(node)
                .editMetadata()
                .removeFromLabels(KEY)
                .endMetadata()
                .editSpec()
                .withTaints(node.getSpec().getTaints().stream()
                        .filter(taint -> !isOurs(taint))
                        .toList())
                .endSpec();
    }

    /** The update carries the node's resourceVersion, so it fails instead of overwriting another party's taints. */
    private static CompletableFuture<Void> write(
            Cluster cluster, String node, WriteOptions options, UnaryOperator<Node> change) {
        return KubeCalls.orElse(
                cluster.get(Kind.NODE, null, node).thenCompose(seen -> {
                    Node wanted = change.apply(seen);
                    return wanted.equals(seen)
                            ? CompletableFuture.<Void>completedFuture(null)
                            : cluster.update(Kind.NODE, seen, wanted, options).thenAccept(written -> {});
                }),
                null);
    }
}
