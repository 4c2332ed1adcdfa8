package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.cluster.LeaseKeeper;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The taints and pod reservations that runs of {@code rebalance} have placed in a cluster. */
public final class Leftovers {
    /** The prefix of a run's identity. The identity holds the Lease, and owns the run's taints and reservations. */
    static final String OWNER_PREFIX = "rebalance-";

    private static final int MAX_ATTEMPTS = 8;

    private final Cluster cluster;
    private final Scheduler scheduler;

    /** The owner of each node's taint, by node name. */
    private final SortedMap<String, String> nodes = new TreeMap<>();

    private final List<Deployment> apps;

    private Leftovers(Cluster cluster, Scheduler scheduler, List<Node> nodes, List<Deployment> apps) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.apps =
                apps.stream().filter(app -> owner(app).startsWith(OWNER_PREFIX)).toList();
        nodes.forEach(node -> NodeTaint.owner(node)
                .ifPresent(owner -> this.nodes.put(node.getMetadata().getName(), owner)));
    }

    /**
     * Removes the taints and reservations of runs that have died. If there are none, this costs two list requests with
     * empty responses. Otherwise it can take one lease duration, to see whether the Lease is still being renewed.
     *
     * @return the names of the restored nodes; empty if the account lacks the role. The future can fail with a {@link
     *     KubeException}
     */
    public static CompletableFuture<List<String>> removeExpired(Cluster cluster, Scheduler scheduler) {
        return KubeCalls.ifPermitted(find(cluster, scheduler, having(NodeTaint.KEY))
                        .thenCompose(found -> found.liveOwner().thenCompose(found::removeExcept)))
                .thenApply(restored -> restored.orElse(List.of()));
    }

    /** Also finds the taints whose label a user has removed. */
    static CompletableFuture<Leftovers> find(Cluster cluster, Scheduler scheduler) {
        return find(cluster, scheduler, Selector.EVERYTHING);
    }

    private static CompletableFuture<Leftovers> find(Cluster cluster, Scheduler scheduler, LabelSelector nodes) {
        return cluster.list(Kind.NODE, null, nodes)
                .thenCompose(tainted -> cluster.list(Kind.DEPLOYMENT, null, having(ReleaseLabels.DRAINED_BY))
                        .thenApply(apps -> new Leftovers(cluster, scheduler, tainted.items(), apps.items())));
    }

    private static LabelSelector having(String label) {
        return new LabelSelectorBuilder()
                .addNewMatchExpression()
                .withKey(label)
                .withOperator("Exists")
                .endMatchExpression()
                .build();
    }

    /** Retries a read and the write that depends on it. */
    static Retry retry(Scheduler scheduler) {
        return new Retry(
                scheduler,
                MAX_ATTEMPTS,
                Duration.ofSeconds(1),
                cause -> cause instanceof KubeException kube && kube.passing());
    }

    private static String owner(Deployment app) {
        return Workloads.label(app, ReleaseLabels.DRAINED_BY);
    }

    /**
     * Returns the owner that is still running, if any. A run takes the Lease before its first write and never takes it
     * again, so any owner other than the current holder has ended. The holder has died if it stops renewing the Lease,
     * which is measured without comparing clocks.
     */
    CompletableFuture<Optional<String>> liveOwner() {
        if (nodes.isEmpty() && apps.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return lease().thenCompose(first -> first.filter(this::holderOwnsSomething)
                .map(held -> Futures.after(scheduler, LeaseKeeper.durationOf(held))
                        .thenCompose(waited -> lease())
                        .thenApply(
                                second -> second.filter(lease -> !version(lease).equals(version(held)))
                                        .filter(this::holderOwnsSomething)
                                        .map(Leftovers::holder)))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    private boolean holderOwnsSomething(Lease lease) {
        return nodes.containsValue(holder(lease))
                || apps.stream().anyMatch(app -> owner(app).equals(holder(lease)));
    }

    private CompletableFuture<Optional<Lease>> lease() {
        return KubeCalls.find(cluster, Kind.LEASE, MoveLog.NAMESPACE, MoveLog.NAME);
    }

    private static String holder(Lease lease) {
        return Objects.toString(lease.getSpec().getHolderIdentity(), "");
    }

    private static String version(Lease lease) {
        return lease.getMetadata().getResourceVersion();
    }

    /** Returns the names of the tainted nodes of the given owners. */
    List<String> nodes(Predicate<String> owners) {
        return nodes.keySet().stream()
                .filter(node -> owners.test(nodes.get(node)))
                .toList();
    }

    CompletableFuture<List<String>> removeExcept(Optional<String> live) {
        return remove(owner -> !live.equals(Optional.of(owner)));
    }

    /** Removes the reservations and taints of the given owners, and returns the names of the restored nodes. */
    CompletableFuture<List<String>> remove(Predicate<String> owners) {
        Retry retry = retry(scheduler);
        List<CompletableFuture<Void>> both = List.of(
                Futures.inOrder(
                        apps.stream().filter(app -> owners.test(owner(app))).toList(),
                        app -> retry.call(() -> unreserve(cluster, app, owner(app)))),
                Futures.inOrder(
                        nodes(owners), node -> retry.call(() -> NodeTaint.remove(cluster, node, nodes.get(node)))));
        return Futures.all(both).thenApply(done -> nodes(owners));
    }

    /** Removes the reservation from the current version of a Deployment, unless it belongs to another operation. */
    static CompletableFuture<Void> unreserve(Cluster cluster, Deployment app, String owner) {
        return KubeCalls.orElse(
                cluster.get(
                                Kind.DEPLOYMENT,
                                app.getMetadata().getNamespace(),
                                app.getMetadata().getName())
                        .thenCompose(seen -> owner(seen).equals(owner)
                                ? cluster.update(
                                                Kind.DEPLOYMENT,
                                                seen,
                                                DrainReservation.remove(seen),
                                                WriteOptions.FOR_REAL)
                                        .thenAccept(written -> {})
                                : CompletableFuture.<Void>completedFuture(null)),
                null);
    }
}
