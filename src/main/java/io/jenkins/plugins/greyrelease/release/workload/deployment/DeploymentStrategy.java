package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.WorkloadDecision;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.Neighbour;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadHold;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The {@link WorkloadStrategy} for Deployments. */
public final class DeploymentStrategy implements WorkloadStrategy {

    @Override
    public Kind<HasMetadata> kind() {
        return Kind.DEPLOYMENT.untyped();
    }

    @Override
    public Kind<HasMetadata> revisionKind() {
        return Kind.REPLICA_SET.untyped();
    }

    @Override
    public String revisionLabel() {
        return TemplateHash.POD_TEMPLATE_HASH;
    }

    @Override
    public WorkloadRevision revision(HasMetadata object) {
        return Deployments.asRevision((ReplicaSet) object);
    }

    @Override
    public String hash(AppObjects objects, RolloutSettings settings, Track track) {
        if (objects.stable()
                .filter(each -> Workloads.isBeingInstalled(each) || Workloads.isRecreated(each))
                .isPresent()) {
            // The new pods belong to the app's own Deployment, and there are no old pods.
            return track == Track.CANARY ? ownHash(objects, settings, Track.STABLE) : "";
        }
        return ownHash(objects, settings, track);
    }

    private static String ownHash(AppObjects objects, RolloutSettings settings, Track track) {
        Stream<ReplicaSet> sets = Deployments.replicaSets(objects.revisions()).stream();
        Optional<ReplicaSet> found = track == Track.CANARY
                ? sets.filter(set -> set.getMetadata().getName().startsWith(settings.canaryName() + "-"))
                        .findFirst()
                : sets.filter(set -> objects.stable()
                                .filter(stable -> Workloads.owns(stable, set))
                                .isPresent())
                        .filter(set -> Workloads.replicas(set) > 0)
                        .max(Comparator.comparingInt(Workloads::replicas));
        return found.map(Deployments::hash).orElse("");
    }

    @Override
    public PodCounts count(AppSnapshot snapshot, RolloutSettings settings) {
        return ReplicaSetPods.count(snapshot, settings);
    }

    @Override
    public List<Neighbour> neighbours(List<? extends HasMetadata> revisions, List<Pod> pods, List<String> own) {
        return Neighbours.among(Deployments.replicaSets(revisions), pods, own);
    }

    @Override
    public List<Role> roles() {
        return List.of();
    }

    @Override
    public CompletableFuture<PreflightObjects> read(Cluster cluster, HasMetadata workload) {
        return new PreflightReader(cluster, workload.getMetadata().getNamespace()).read((Deployment) workload);
    }

    @Override
    public CompletableFuture<RolloutContext> inProgress(FleetMember member, ReleaseSpec spec, HasMetadata workload) {
        return new RolloutRecovery(member, spec).inProgress((Deployment) workload);
    }

    @Override
    public CompletableFuture<RolloutContext> ended(
            FleetMember member, ReleaseSpec spec, HasMetadata workload, boolean byThisRelease) {
        return new RolloutRecovery(member, spec).ended((Deployment) workload, byThisRelease);
    }

    @Override
    public PreflightResult.Limits limits(ReleaseSpec spec, HasMetadata workload) {
        return DeploymentLimits.of(spec, (Deployment) workload, new Autoscalers.None());
    }

    @Override
    public WorkloadDecision decide(AppSnapshot snapshot, RolloutGoal goal, RolloutSettings settings) {
        DeploymentView view = DeploymentView.of(snapshot, goal, settings);
        if (RollbackCapacity.revertReplaces(view)) {
            view = DeploymentView.of(snapshot, goal, settings.withoutSurge());
        }
        if (InstallDecision.applies(view)) {
            return new InstallDecision(view);
        }
        if (settings.surgeLimits().recreates()) {
            return new RecreateDecision(view);
        }
        return view.isHeld() ? new HeldDecision(view) : new DeploymentDecision(view);
    }

    @Override
    public WorkloadHold hold() {
        return DeploymentHold.INSTANCE;
    }

    @Override
    public boolean introducesTemplate(RolloutAction action) {
        return action instanceof RolloutAction.Create<?> create && create.kind() == Kind.DEPLOYMENT
                || RecreateDecision.starts(action);
    }
}
