package io.jenkins.plugins.greyrelease.step.release;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.state.GroupDetails;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunReleases;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Undoes a finished release group with another group, whose stages are in reverse order. Rolling back only one member
 * could leave an app without the version of another app that it needs.
 */
record GroupUndo(StepEnvironment host, RollbackArgs args, List<RunReleases.Started> started) {

    /** Returns empty if the release to undo does not belong to a group. */
    CompletableFuture<Optional<ReleaseRun>> run() {
        Optional<RunReleases.Started> last = started.stream().reduce((older, newer) -> newer);
        Optional<String> release = args.release().filter(id -> !id.isEmpty()).or(() -> last.filter(
                        each -> args.release().isEmpty() && !each.running())
                .map(RunReleases.Started::id));
        if (release.isEmpty()) {
            return CompletableFuture.completedFuture(withoutGroup("'release' is empty"));
        }
        List<FleetMember> clusters = ClusterChoice.allowing(host.fleet().select(args.clusters()), args.namespace());
        return Futures.all(clusters.stream()
                        .filter(each -> !args.without().contains(each.name()))
                        .map(each -> find(each, release.get()))
                        .toList())
                .thenCompose(found -> found.stream()
                        .flatMap(Optional::stream)
                        .findFirst()
                        .map(group -> undo(group, clusters).thenApply(Optional::of))
                        .orElseGet(() -> CompletableFuture.completedFuture(
                                withoutGroup("no reachable cluster has a record of a release group with the ID "
                                        + release.get() + " in namespace " + args.namespace()))));
    }

    private Optional<ReleaseRun> withoutGroup(String reason) {
        if (args.app().isEmpty()) {
            throw new RefusedException(
                    reason
                            + ". Check the ID with 'grey history', and set 'app' to the released app or to any member of the group. Without 'app', the step needs the role in examples/rbac/status.yaml");
        }
        return Optional.empty();
    }

    /** A cluster that cannot be read is reported later, when the history of each app is read. */
    private CompletableFuture<Optional<GroupDetails>> find(FleetMember cluster, String release) {
        CompletableFuture<List<ConfigMap>> records = args.app().isEmpty()
                ? cluster.cluster()
                        .list(
                                Kind.CONFIG_MAP,
                                args.namespace(),
                                Selector.of(Map.of("app.kubernetes.io/managed-by", ReleaseLabels.MANAGER)))
                        .thenApply(Listing::items)
                : KubeCalls.find(
                                cluster.cluster(),
                                Kind.CONFIG_MAP,
                                args.namespace(),
                                ReleaseLabels.objectName(args.app()))
                        .thenApply(found -> found.stream().toList());
        return Futures.recover(records, KubeException.class::isInstance, List.<ConfigMap>of())
                .thenApply(all -> GroupDetails.find(all, release));
    }

    private CompletableFuture<ReleaseRun> undo(GroupDetails group, List<FleetMember> selected) {
        GroupLayout layout = group.layout().reversed();
        List<String> clusters =
                new ArrayList<>(selected.stream().map(FleetMember::name).toList());
        if (args.clusters().isEmpty()) {
            Collections.reverse(clusters);
        }
        List<RollbackArgs> members = layout.members().stream()
                .map(each -> args.forMember(each, group.layout().memberId(group.release(), GroupLayout.app(each))))
                .toList();
        return Futures.all(members.stream()
                        .map(each -> new ReleaseUndo(host, each, List.of()).member(clusters, layout))
                        .toList())
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList())
                .thenApply(specs -> {
                    if (specs.isEmpty()) {
                        return ReleaseRun.unchanged(
                                host,
                                members.get(0).spec(clusters),
                                StepOutcome.Status.SUCCESS,
                                "nothing to roll back: " + group.describe() + " has already been rolled back");
                    }
                    host.log((host.isDryRun() ? "would roll back " : "rolling back ") + group.describe() + ": "
                            + layout.describe());
                    List<String> changed = clusters.stream()
                            .filter(name -> specs.stream()
                                    .anyMatch(each -> each.clusters().contains(name)))
                            .toList();
                    return new ReleaseRun(host, ReleaseSpec.group(layout, changed, specs), false, IfBusy.REFUSE);
                });
    }
}
