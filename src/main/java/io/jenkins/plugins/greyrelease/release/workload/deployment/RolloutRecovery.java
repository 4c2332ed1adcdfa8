package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.StoredProgress;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.template.UnappliedFields;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Reads a release's progress in one cluster from the labels and ReplicaSets. No other state is needed to resume the
 * release.
 */
final class RolloutRecovery {
    private final FleetMember member;
    private final Cluster cluster;
    private final ReleaseSpec spec;

    /** @param spec the specification resolved for this cluster, see {@link ImageSources#in} */
    public RolloutRecovery(FleetMember member, ReleaseSpec spec) {
        this.member = member;
        this.cluster = member.cluster();
        this.spec = spec;
    }

    /** Reads the release's progress in a cluster whose stable Deployment has the release's labels. */
    public CompletableFuture<RolloutContext> inProgress(Deployment stable) {
        PreflightReader reader = new PreflightReader(cluster, spec.namespace());
        String canaryName = spec.app() + "-" + Workloads.label(stable, ReleaseLabels.RELEASE);
        return reader.read(stable)
                .thenCombine(reader.find(Kind.DEPLOYMENT, canaryName), (objects, canary) -> new StoredProgress(
                                member, spec, objects)
                        .inProgress(
                                templates(objects, canary),
                                (newTemplate, oldTemplate) -> context(objects, canary, newTemplate, oldTemplate)))
                .thenCompose(all -> all);
    }

    /**
     * Reads the state of a cluster that runs the new version and has no release labels. Either the release has ended in
     * this cluster, or the cluster already had the new version.
     */
    public CompletableFuture<RolloutContext> ended(Deployment stable, boolean byThisRelease) {
        return new PreflightReader(cluster, spec.namespace()).read(stable).thenCompose(objects -> {
            Autoscalers autoscalers = PreflightRules.autoscalers(objects);
            return new StoredProgress(member, spec, objects)
                    .ended(
                            new RecreatePreflight(objects, spec)
                                    .limitsAfterRelease(DeploymentLimits.of(spec, stable, autoscalers)),
                            autoscalers,
                            byThisRelease);
        });
    }

    private static List<PodTemplateSpec> templates(PreflightObjects objects, Optional<Deployment> canary) {
        return Stream.concat(
                        canary.map(WorkloadFields::template).stream(),
                        objects.replicaSets().stream()
                                .map(set ->
                                        TemplateHash.withoutHash(set.getSpec().getTemplate())))
                .toList();
    }

    private RolloutContext context(
            PreflightObjects objects,
            Optional<Deployment> canary,
            Optional<PodTemplateSpec> newTemplate,
            Optional<PodTemplateSpec> oldTemplate) {
        Deployment stable = objects.stable();
        Autoscalers autoscalers = PreflightRules.autoscalers(objects);
        Limits limits = DeploymentLimits.of(spec, stable, autoscalers);
        int desired = Workloads.desired(stable, canary);
        boolean installs = Workloads.isBeingInstalled(stable);
        int batch = Workloads.batch(stable, canary);
        List<ReplicaSet> sets = Stream.concat(Stream.of(stable), canary.stream())
                .flatMap(owner -> PreflightObjects.owned(owner, objects.replicaSets()).stream())
                .toList();
        return new RolloutContext(
                member,
                stable.getSpec().getSelector(),
                newTemplate,
                installs ? newTemplate : oldTemplate,
                limits.inProgress(stable, desired),
                new StoredProgress(member, spec, objects).progress(phase(stable, canary), desired, batch),
                Optional.of(ReplicaSetPods.count(sets, newTemplate)),
                CheckProgress.read(stable, batch),
                false,
                PauseReason.read(Workloads.label(stable, ReleaseLabels.PAUSED)),
                Workloads.rollsBackEverywhere(stable),
                List.of(),
                List.of(),
                UnappliedFields.of(spec.change(), stable, desired, autoscalers),
                List.of(),
                Optional.empty());
    }

    private static ReleasePhase phase(Deployment stable) {
        return ReleasePhase.of(Workloads.label(stable, ReleaseLabels.PHASE));
    }

    /**
     * Returns the phase, taking the canary's label into account. When all batches have passed, the release pauses the
     * canary and updates its label before it updates the stable Deployment. The stable Deployment's label can therefore
     * still say FORWARD.
     */
    private static ReleasePhase phase(Deployment stable, Optional<Deployment> canary) {
        ReleasePhase phase = phase(stable);
        return phase == ReleasePhase.FORWARD
                        && canary.filter(Deployments::handingOver).isPresent()
                ? ReleasePhase.PROMOTE
                : phase;
    }
}
