package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSelection;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.state.WorkloadLookup;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Selects the target clusters of a step. */
public final class ClusterChoice {
    private ClusterChoice() {}

    /**
     * Returns the requested clusters or, if none are requested, all clusters in which the app is deployed.
     *
     * @param requested cluster names or {@code label:value} selectors
     * @return a future that fails with a {@link RefusedException} if the app is not deployed in any cluster
     */
    public static CompletableFuture<List<FleetMember>> running(
            Fleet fleet, List<String> requested, String namespace, String app) {
        return running(
                fleet,
                requested,
                namespace,
                new AppName(WorkloadKind.DEPLOYMENT, app),
                found -> new RefusedException(namespace + "/" + app + " is a " + found.title()
                        + ", but this step supports only Deployments"));
    }

    /**
     * Like {@link #running(Fleet, List, String, String)}, for a workload of any kind. The future fails with an {@link
     * OtherKindException} if only another kind has the name.
     */
    public static CompletableFuture<List<FleetMember>> running(
            Fleet fleet, List<String> requested, String namespace, AppName app) {
        return running(fleet, requested, namespace, app, found -> new OtherKindException(namespace, app, found));
    }

    private static CompletableFuture<List<FleetMember>> running(
            Fleet fleet,
            List<String> requested,
            String namespace,
            AppName app,
            Function<WorkloadKind, RefusedException> ifOtherKind) {
        List<FleetMember> selected = fleet.select(requested);
        if (!requested.isEmpty()) {
            return CompletableFuture.completedFuture(selected);
        }
        CompletableFuture<List<FleetMember>> members = CompletableFuture.completedFuture(new ArrayList<>());
        for (FleetMember member : selected) {
            members = members.thenCombine(runs(member, namespace, app), (list, runs) -> {
                if (runs) {
                    list.add(member);
                }
                return list;
            });
        }
        return members.thenCompose(list -> {
            if (selected.isEmpty()) {
                throw new RefusedException(ClusterSelection.NO_CLUSTERS);
            }
            if (list.stream().anyMatch(member -> !fleet.hidden().contains(member.name()))) {
                return CompletableFuture.completedFuture(requireVisible(fleet, list));
            }
            return otherKind(fleet, selected, namespace, app).thenApply(other -> {
                throw other.map(ifOtherKind)
                        .orElseGet(() -> new UnknownAppException(app.kind().title() + " " + namespace + "/" + app.name()
                                + " does not exist in any cluster of the fleet " + fleet.visibleNames()
                                + ". Check the app name and the namespace"));
            });
        });
    }

    /** Returns the kind of another workload that has the app's name. Clusters that cannot be read are ignored. */
    public static CompletableFuture<Optional<WorkloadKind>> otherKind(
            Fleet fleet, List<FleetMember> members, String namespace, AppName app) {
        return Futures.all(members.stream()
                        .filter(member ->
                                member.allows(namespace) && !fleet.hidden().contains(member.name()))
                        .map(member -> WorkloadLookup.ofOtherKind(member.cluster(), namespace, app.name(), app.kind())
                                .exceptionally(failure -> Optional.empty()))
                        .toList())
                .thenApply(all ->
                        all.stream().flatMap(Optional::stream).findFirst().flatMap(WorkloadKind::of));
    }

    /**
     * Returns the clusters unchanged if the current run is allowed to use all of them.
     *
     * @throws RefusedException otherwise. The message lists the clusters that the run is allowed to use
     */
    private static List<FleetMember> requireVisible(Fleet fleet, List<FleetMember> members) {
        List<String> visible = members.stream()
                .map(FleetMember::name)
                .filter(name -> !fleet.hidden().contains(name))
                .toList();
        if (visible.size() < members.size()) {
            throw new RefusedException(
                    "'clusters' is not set, and jobs in this folder cannot use some of the default clusters. Set 'clusters' to one or more of: "
                            + String.join(", ", visible));
        }
        return List.copyOf(members);
    }

    /**
     * Returns the requested clusters or, if none are requested, all clusters that allow the namespace.
     *
     * @throws RefusedException if a requested cluster does not allow the namespace, or no cluster does
     */
    public static List<FleetMember> open(Fleet fleet, List<String> requested, String namespace) {
        List<FleetMember> selected = fleet.select(requested);
        if (!requested.isEmpty()) {
            return allowing(selected, namespace);
        }
        List<FleetMember> open =
                selected.stream().filter(member -> member.allows(namespace)).toList();
        if (open.stream().allMatch(member -> fleet.hidden().contains(member.name()))) {
            throw new RefusedException(
                    selected.isEmpty()
                            ? ClusterSelection.NO_CLUSTERS
                            : "namespace " + namespace + " is not allowed in any cluster of the fleet "
                                    + fleet.visibleNames()
                                    + ". Add the namespace to the 'namespaces' setting of the clusters");
        }
        return requireVisible(fleet, open);
    }

    /**
     * Returns the clusters unchanged if all of them allow the namespace.
     *
     * @throws RefusedException if some clusters do not allow the namespace. The message lists those clusters
     */
    public static List<FleetMember> allowing(List<FleetMember> members, String namespace) {
        List<String> closed = members.stream()
                .filter(member -> !member.allows(namespace))
                .map(member -> "namespace " + namespace + " is not allowed in cluster " + member.name()
                        + ". The cluster's 'namespaces' setting allows only "
                        + member.spec().namespaces())
                .toList();
        if (!closed.isEmpty()) {
            throw new RefusedException(String.join("\n", closed));
        }
        return members;
    }

    /**
     * Validates the names of the clusters to exclude from a release.
     *
     * @param all the clusters of the release
     * @throws RefusedException if a name is not a cluster of the release
     */
    public static List<String> without(List<String> names, List<String> all) {
        List<String> others = names.stream().filter(each -> !all.contains(each)).toList();
        if (!others.isEmpty()) {
            throw new RefusedException("'without' lists clusters that are not part of this release: "
                    + String.join(", ", others) + ". The clusters of this release are: " + String.join(", ", all));
        }
        return names;
    }

    private static CompletableFuture<Boolean> runs(FleetMember member, String namespace, AppName app) {
        return member.cluster().get(app.kind().kind(), namespace, app.name()).handle((found, failure) -> {
            if (failure instanceof KubeException kube && kube.reason() == KubeException.Reason.NOT_FOUND) {
                return false;
            }
            // The app might exist in an unreachable cluster. Include that cluster, so that preflight reports it as
            // unreachable.
            return true;
        });
    }
}
