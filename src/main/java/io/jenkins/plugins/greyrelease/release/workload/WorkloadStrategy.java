package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.kube.Cluster;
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
import io.jenkins.plugins.greyrelease.release.traffic.TrafficBackends;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The parts of a release that depend on the kind of workload. The release engine handles the rest: Leases, the lock,
 * commands, pauses, checks, traffic, and the order of clusters.
 *
 * <p>The engine never builds the new pod template itself. It takes the template from the results of {@link #preflight}
 * and {@link #inProgress}. A strategy is therefore free to read the template from a workload that another tool has
 * updated.
 */
public interface WorkloadStrategy extends WorkloadModel {

    /**
     * Checks whether a release can start in one cluster, using only reads and dry runs. The future never completes
     * exceptionally.
     *
     * @param spec the fleet-wide release specification
     * @param release the ID that a new release would have
     */
    CompletableFuture<PreflightResult> preflight(
            FleetMember member,
            ReleaseSpec spec,
            String release,
            ImageSources images,
            TrafficBackends traffic,
            Deployer deployer);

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

    /** Lists the workloads of every kind in a namespace, to find the objects that their pods use. */
    default CompletableFuture<List<HasMetadata>> workloads(Cluster cluster, String namespace) {
        return KubeCalls.listIfServed(cluster, kind(), namespace, Selector.EVERYTHING);
    }

    /** The revisions of all workloads of this kind in a namespace. */
    default CompletableFuture<List<WorkloadRevision>> revisions(Cluster cluster, String namespace) {
        return cluster.list(revisionKind(), namespace, Selector.EVERYTHING)
                .thenApply(
                        listing -> listing.items().stream().map(this::revision).toList());
    }

    /** Returns how to hold a workload of this kind, or empty if it cannot be held. */
    default Optional<WorkloadHold> hold() {
        return Optional.empty();
    }
}
