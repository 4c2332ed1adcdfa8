package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.RolloutDecision;
import io.jenkins.plugins.greyrelease.release.decide.WorkloadDecision;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.WorkloadModel;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The parts of a release that depend on the kind of workload. The release engine handles the rest: Leases, the lock,
 * commands, pauses, checks, traffic, and the order of clusters.
 *
 * <p>The engine never builds the new pod template itself. It takes the template from the results of preflight
 * and {@link #inProgress}. A strategy is therefore free to read the template from a workload that another tool has
 * updated.
 */
public interface WorkloadStrategy extends WorkloadModel {

    /** The roles that a release of this kind needs in addition to {@link Role#RELEASE}. */
    List<Role> roles();

    /** Reads the objects that preflight needs for a workload. */
    CompletableFuture<? extends WorkloadObjects> read(Cluster cluster, HasMetadata workload);

    /**
     * Reads the progress of the release that has locked this workload.
     *
     * @param spec the specification resolved for this cluster, see {@link ImageSources#in}
     */
    CompletableFuture<RolloutContext> inProgress(FleetMember member, ReleaseSpec spec, HasMetadata workload);

    /** Like {@link #inProgress}, but for a workload that has the new version and no lock. */
    CompletableFuture<RolloutContext> ended(
            FleetMember member, ReleaseSpec spec, HasMetadata workload, boolean byThisRelease);

    /** Returns the limits on the number of pods for a release of this workload. Autoscalers are ignored. */
    PreflightResult.Limits limits(ReleaseSpec spec, HasMetadata workload);

    /** Returns the {@link WorkloadDecision} for a snapshot. The workload must exist in the snapshot. */
    WorkloadDecision decide(AppSnapshot snapshot, RolloutGoal goal, RolloutSettings settings);

    /**
     * Whether this action is the first to use the new pod template in the cluster. If so, the ConfigMap that the
     * template references must be created first.
     */
    boolean introducesTemplate(RolloutAction action);

    /** Returns the next action in one cluster. Has no side effects. */
    default RolloutAction next(AppSnapshot snapshot, RolloutGoal goal, RolloutSettings settings) {
        return snapshot.hasLiveStable()
                ? RolloutDecision.next(decide(snapshot, goal, settings))
                : RolloutDecision.gone(kind(), snapshot, goal, settings);
    }

    /** The app's workload; empty if it does not exist. */
    default CompletableFuture<Optional<HasMetadata>> find(Cluster cluster, String namespace, String app) {
        return KubeCalls.find(cluster, kind(), namespace, app);
    }

    /** The revisions of all workloads of this kind in a namespace. */
    default CompletableFuture<List<WorkloadRevision>> revisions(Cluster cluster, String namespace) {
        return cluster.list(revisionKind(), namespace, Selector.EVERYTHING)
                .thenApply(
                        listing -> listing.items().stream().map(this::revision).toList());
    }

    WorkloadHold hold();
}
