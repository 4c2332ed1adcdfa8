package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightRequest;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The objects that preflight read from the app's namespace in one cluster. They come directly from the API server, not
 * from a cache.
 *
 * @param applied the objects that the release applies before it starts a pod
 */
record PreflightObjects(
        Deployment stable,
        List<Deployment> deployments,
        List<ReplicaSet> replicaSets,
        List<Service> services,
        List<PodDisruptionBudget> budgets,
        List<NetworkPolicy> networkPolicies,
        List<GenericKubernetesResource> destinationRules,
        List<HorizontalPodAutoscaler> hpas,
        List<GenericKubernetesResource> scaledObjects,
        List<GenericKubernetesResource> vpas,
        List<ResourceQuota> quotas,
        List<LimitRange> limitRanges,
        List<PersistentVolumeClaim> claims,
        List<HasMetadata> applied)
        implements WorkloadObjects {

    @Override
    public PreflightObjects after(List<HasMetadata> planned, PodTemplateSpec template) {
        List<HasMetadata> mounted = planned.stream()
                .filter(each -> template.getSpec().getVolumes().stream()
                        .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                        .anyMatch(claim ->
                                claim.getClaimName().equals(each.getMetadata().getName())))
                .toList();
        return new PreflightObjects(
                stable,
                WorkloadObjects.replaced(Kind.DEPLOYMENT, deployments, planned),
                replicaSets,
                WorkloadObjects.replaced(Kind.SERVICE, services, planned),
                WorkloadObjects.replaced(Kind.PDB, budgets, planned),
                WorkloadObjects.replaced(Kind.NETWORK_POLICY, networkPolicies, planned),
                WorkloadObjects.replaced(Kind.DESTINATION_RULE, destinationRules, planned),
                WorkloadObjects.replaced(Kind.HPA, hpas, planned),
                WorkloadObjects.replaced(Kind.SCALED_OBJECT, scaledObjects, planned),
                WorkloadObjects.replaced(Kind.VPA, vpas, planned),
                quotas,
                limitRanges,
                WorkloadObjects.replaced(Kind.PVC, claims, mounted),
                planned);
    }

    /** The stable Deployment's ReplicaSets. */
    public List<ReplicaSet> owned() {
        return owned(stable, replicaSets);
    }

    @Override
    public List<Deployment> siblings() {
        return deployments;
    }

    @Override
    public List<WorkloadRevision> revisionsOf(HasMetadata workload) {
        return Deployments.asRevisions(owned((Deployment) workload, replicaSets));
    }

    @Override
    public List<HasMetadata> autoscalers() {
        return Stream.<HasMetadata>concat(hpas.stream(), scaledObjects.stream()).toList();
    }

    @Override
    public CompletableFuture<PreflightResult> checkUpdate(
            PreflightRequest request, Optional<PodTemplateSpec> wanted, Problems problems) {
        return new DeploymentPreflight(request).evaluate(this, wanted, problems);
    }

    @Override
    public CompletableFuture<PreflightResult> checkInstall(PreflightRequest request, HasMetadata wanted) {
        return new DeploymentPreflight(request).evaluateInstall(this, (Deployment) wanted);
    }

    /** The ReplicaSets that the given Deployment controls. */
    static List<ReplicaSet> owned(Deployment owner, List<ReplicaSet> replicaSets) {
        return replicaSets.stream().filter(set -> Workloads.owns(owner, set)).toList();
    }
}
