package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads the revision that a held workload runs. The workload's own pod template can already be the new one. */
final class HeldOrigin {
    private HeldOrigin() {}

    /** Returns empty, without a request, if the workload is not held. */
    static CompletableFuture<Optional<WorkloadRevision>> of(Cluster cluster, HasMetadata workload) {
        if (isLockedInPlace(workload)) {
            return KubeCalls.ifPermitted(WorkloadStrategies.ALL
                            .of(workload)
                            .revisions(cluster, workload.getMetadata().getNamespace()))
                    .thenApply(revisions -> revisions.flatMap(all -> among(all, workload)));
        }
        return HoldState.of(workload) == HoldState.NONE
                ? CompletableFuture.completedFuture(Optional.empty())
                : WorkloadStrategies.ALL
                        .of(workload)
                        .revisions(cluster, workload.getMetadata().getNamespace())
                        .thenApply(all -> all.stream()
                                .filter(each -> each.isOriginOf(workload))
                                .max(Comparator.comparingInt(each -> Workloads.replicas(each.object()))));
    }

    /** Whether the workload is a StatefulSet or DaemonSet in a release. Every release holds these kinds. */
    static boolean isLockedInPlace(HasMetadata workload) {
        return WorkloadKind.of(workload).orElseThrow().updatesInPlace()
                && !Workloads.label(workload, ReleaseLabels.RELEASE).isEmpty();
    }

    /** Returns the revision that a StatefulSet or DaemonSet had when it was locked. */
    static Optional<WorkloadRevision> among(List<WorkloadRevision> revisions, HasMetadata workload) {
        return WorkloadRevision.ownedBy(workload, revisions).stream()
                .filter(each -> TemplateHash.matches(Workloads.label(workload, ReleaseLabels.ORIGIN), each.template()))
                .findFirst();
    }

    /** Returns the workload with the pod template of its own pods. */
    static CompletableFuture<HasMetadata> asRunning(Cluster cluster, HasMetadata workload) {
        return HoldState.of(workload) == HoldState.COMMITTED
                ? CompletableFuture.completedFuture(workload)
                : of(cluster, workload)
                        .thenApply(origin -> origin.map(each -> WorkloadFields.withTemplate(workload, each.template()))
                                .orElse(workload));
    }
}
