package io.jenkins.plugins.greyrelease.release.remote;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.GroupDetails;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseSpecJson;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A release group that no process is running, as the labels and the release records of its members describe it.
 *
 * @param release the group's release ID
 * @param spec a request that has what a rollback of the group needs
 */
public record InterruptedGroup(String release, ReleaseSpec spec) {

    /**
     * Finds the group that has locked an app. Clusters that cannot be read are ignored.
     *
     * @param like names the app, and sets the limits of the rollback
     * @return empty if the app is not locked by a group, or if no release record describes that group
     */
    public static CompletableFuture<Optional<InterruptedGroup>> find(Fleet fleet, ReleaseSpec like) {
        List<FleetMember> clusters = fleet.members().stream()
                .filter(each -> each.allows(like.namespace()))
                .toList();
        return first(clusters, cluster -> KubeCalls.find(cluster, like.kind(), like.namespace(), like.app())
                        .thenApply(found -> found.filter(each ->
                                !Workloads.label(each, ReleaseLabels.GROUP).isEmpty())))
                .thenCompose(locked -> locked.isEmpty()
                        ? CompletableFuture.completedFuture(Optional.<GroupDetails>empty())
                        : first(
                                clusters,
                                cluster -> recorded(
                                        cluster, like.namespace(), Workloads.label(locked.get(), ReleaseLabels.GROUP))))
                .thenCompose(found -> found.map(group -> members(clusters, like, group.layout())
                                .thenApply(members -> Optional.of(new InterruptedGroup(
                                        group.release(), ReleaseSpec.group(group.layout(), like.clusters(), members)))))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    /** Reads the records of all locked members, because a process can die before it has written some of them. */
    private static CompletableFuture<Optional<GroupDetails>> recorded(
            Cluster cluster, String namespace, String release) {
        LabelSelector members = Selector.of(Map.of(ReleaseLabels.GROUP, release));
        return Futures.all(Stream.of(WorkloadKind.values())
                        .map(kind -> Futures.recover(
                                cluster.list(kind.kind(), namespace, members).thenApply(Listing::items),
                                KubeException.class::isInstance,
                                List.<HasMetadata>of()))
                        .toList())
                .thenCompose(locked -> Futures.all(locked.stream()
                        .flatMap(List::stream)
                        .map(each -> KubeCalls.find(
                                cluster,
                                Kind.CONFIG_MAP,
                                namespace,
                                ReleaseLabels.objectName(each.getMetadata().getName())))
                        .toList()))
                .thenApply(records -> GroupDetails.find(
                        records.stream().flatMap(Optional::stream).toList(), release));
    }

    private static CompletableFuture<List<ReleaseSpec>> members(
            List<FleetMember> clusters, ReleaseSpec like, GroupLayout layout) {
        return Futures.all(layout.members().stream()
                .map(member -> like.forApp(GroupLayout.kind(member), GroupLayout.app(member)))
                .map(member -> first(clusters, cluster -> stored(cluster, member)
                                .thenApply(found ->
                                        found.filter(each -> each.memberOf().equals(Optional.of(layout)))))
                        .thenApply(found -> found.orElse(member)))
                .toList());
    }

    /** Returns the request with the policies that the app's release record has. */
    private static CompletableFuture<Optional<ReleaseSpec>> stored(Cluster cluster, ReleaseSpec like) {
        return KubeCalls.find(cluster, Kind.CONFIG_MAP, like.namespace(), ReleaseLabels.objectName(like.app()))
                .thenApply(record -> ReleaseSpecJson.withPolicies(like, record));
    }

    private static <T> CompletableFuture<Optional<T>> first(
            List<FleetMember> clusters, Function<Cluster, CompletableFuture<Optional<T>>> read) {
        return Futures.all(clusters.stream()
                        .map(each -> Futures.recover(
                                read.apply(each.cluster()), KubeException.class::isInstance, Optional.<T>empty()))
                        .toList())
                .thenApply(found -> found.stream().flatMap(Optional::stream).findFirst());
    }
}
