package io.jenkins.plugins.greyrelease.step.rebalance;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.disruption.budget.Budgets;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The objects of a cluster from which moves are planned.
 *
 * @param pods the pods that have not ended
 * @param moves the earlier moves
 */
record ClusterState(
        List<Node> nodes,
        List<Pod> pods,
        List<Deployment> deployments,
        List<ReplicaSet> sets,
        Budgets budgets,
        List<Move> moves) {

    static CompletableFuture<ClusterState> read(Cluster cluster) {
        var nodes = all(cluster, Kind.NODE);
        var pods = all(cluster, Kind.POD);
        var deployments = all(cluster, Kind.DEPLOYMENT);
        var sets = all(cluster, Kind.REPLICA_SET);
        var budgets = all(cluster, Kind.PDB);
        var log = MoveLog.read(cluster);
        return CompletableFuture.allOf(nodes, pods, deployments, sets, budgets, log)
                .thenApply(read -> new ClusterState(
                        nodes.join(),
                        pods.join().stream().filter(pod -> !PodState.ended(pod)).toList(),
                        deployments.join(),
                        sets.join(),
                        Budgets.of(budgets.join()),
                        log.join().moves()));
    }

    static <T extends HasMetadata> CompletableFuture<List<T>> all(Cluster cluster, Kind<T> kind) {
        return cluster.list(kind, null, Selector.EVERYTHING).thenApply(Listing::items);
    }

    /** Groups objects by the UID of their controller. */
    static <T extends HasMetadata> Map<String, List<T>> byController(List<T> objects) {
        return objects.stream().collect(Collectors.groupingBy(ClusterState::controller));
    }

    /** Returns the UID of the object's controller, or an empty string. */
    static String controller(HasMetadata object) {
        return Workloads.controller(object.getMetadata())
                .map(OwnerReference::getUid)
                .orElse("");
    }
}
