package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.lockstep.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.template.NewImage;
import io.jenkins.plugins.greyrelease.release.template.NewTemplate;
import io.jenkins.plugins.greyrelease.release.template.RequestedTemplate;
import io.jenkins.plugins.greyrelease.release.template.UnappliedFields;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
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
                .thenCombine(
                        reader.find(Kind.DEPLOYMENT, canaryName),
                        (objects, canary) -> templates(objects, canary, stable))
                .thenCompose(all -> all)
                .thenCompose(context -> HoldState.of(stable) == HoldState.NONE
                        ? CompletableFuture.completedFuture(context)
                        : withDelegation(context, Workloads.label(stable, ReleaseLabels.RELEASE)));
    }

    /**
     * Adds the journal if another tool applies the release. Without the permission to read it, pods can still roll
     * back.
     */
    private CompletableFuture<RolloutContext> withDelegation(RolloutContext context, String release) {
        return Futures.recover(
                        Journal.find(cluster, spec.namespace(), Journal.secretName(spec.app(), release)),
                        cause -> cause instanceof KubeException kube && !kube.passing(),
                        Optional.<Journal>empty())
                .thenApply(journal -> context.withJournal(
                        journal.filter(each -> each.delegated().isPresent())));
    }

    /**
     * Reads the state of a cluster that runs the new version and has no release labels. Either the release has ended in
     * this cluster, or the cluster already had the new version.
     */
    public CompletableFuture<RolloutContext> ended(Deployment stable, boolean byThisRelease) {
        return new PreflightReader(cluster, spec.namespace())
                .read(stable)
                .thenApply(objects -> {
                    Autoscalers autoscalers = PreflightRules.autoscalers(objects);
                    Limits limits = DeploymentLimits.of(spec, stable, autoscalers);
                    Optional<PodTemplateSpec> before = wasJustInstalled(objects)
                            ? Optional.of(stable.getSpec().getTemplate())
                            : NewTemplate.of(
                                    new ReleaseSpec.Change.Earlier(Optional.empty()),
                                    stable,
                                    objects.revisions(),
                                    new Problems());
                    UnappliedFields notApplied =
                            UnappliedFields.of(spec.change(), stable, limits.desired(), autoscalers);
                    return RolloutContext.finished(member, stable, before, limits, !byThisRelease, notApplied);
                })
                .thenCompose(context -> AppliedBy.of(stable)
                        .filter(mark -> byThisRelease && AppliedBy.hasFinished(mark.release(), stable))
                        .map(mark -> withDelegation(context, mark.release()))
                        .orElseGet(() -> CompletableFuture.completedFuture(context)));
    }

    /** Whether the Deployment runs the version that a release installed, so that no earlier version exists. */
    private static boolean wasJustInstalled(PreflightObjects objects) {
        return Workloads.annotation(objects.stable(), ReleaseLabels.INSTALLED_BY)
                        .filter(release -> AppliedBy.hasFinished(release, objects.stable()))
                        .isPresent()
                && RevisionHistory.of("", objects.stable(), objects.revisions())
                        .now()
                        .release()
                        .isEmpty();
    }

    private CompletableFuture<RolloutContext> templates(
            PreflightObjects objects, Optional<Deployment> canary, Deployment stable) {
        List<PodTemplateSpec> known = new ArrayList<>();
        canary.ifPresent(c -> known.add(c.getSpec().getTemplate()));
        known.add(stable.getSpec().getTemplate());
        objects.replicaSets()
                .forEach(rs -> known.add(TemplateHash.withoutHash(rs.getSpec().getTemplate())));
        boolean revert = ReleaseLabels.MODE_REVERT.equals(Workloads.label(stable, ReleaseLabels.MODE));
        Optional<PodTemplateSpec> target = byHash(known, Workloads.label(stable, ReleaseLabels.TARGET));
        Optional<PodTemplateSpec> origin = byHash(known, Workloads.label(stable, ReleaseLabels.ORIGIN));
        if (revert || target.isPresent()) {
            return CompletableFuture.completedFuture(
                    context(objects, canary, revert ? origin : target, revert ? target : origin));
        }
        if (HoldState.of(stable) != HoldState.NONE) {
            // The journal has the new template. If it was deleted, a rollback works with any other than the old one.
            return CompletableFuture.completedFuture(
                    context(objects, canary, origin.map(old -> NewTemplate.marked(old, "")), origin));
        }
        // The app is locked but the canary does not exist yet, so the new template must come from the specification.
        return requestedTemplate(objects).thenApply(requested -> context(objects, canary, requested, origin));
    }

    private CompletableFuture<Optional<PodTemplateSpec>> requestedTemplate(PreflightObjects objects) {
        Deployment stable = objects.stable();
        String target = Workloads.label(stable, ReleaseLabels.TARGET);
        return RequestedTemplate.of(
                        cluster, Kind.DEPLOYMENT, spec.change(), stable, objects.revisions(), new Problems())
                .thenCompose(wanted -> admitted(stable, wanted))
                .thenApply(wanted -> wanted.map(each -> ManifestsPreflight.asNewRevision(each, stable, spec.change())))
                .thenCompose(newTemplate ->
                        byHash(newTemplate.stream().toList(), target).isPresent()
                                ? CompletableFuture.completedFuture(newTemplate)
                                : admitted(stable, format1Template(stable)).thenApply(other -> byHash(
                                                other.stream().toList(), target)
                                        .or(() -> newTemplate)));
    }

    /**
     * Computes the new template as older versions of this program (format 1) did, so that their releases can be
     * resumed. In those versions, a manifest replaced the whole template, and a new image applied to only one
     * container.
     */
    private Optional<PodTemplateSpec> format1Template(Deployment stable) {
        if (spec.change() instanceof ReleaseSpec.Change.Manifest manifest) {
            return Optional.of(manifest.template());
        }
        return spec.change() instanceof ReleaseSpec.Change.Image image
                ? NewImage.inOne(stable.getSpec().getTemplate(), image)
                : Optional.empty();
    }

    private CompletableFuture<Optional<PodTemplateSpec>> admitted(Deployment stable, Optional<PodTemplateSpec> wanted) {
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return cluster.update(
                        Kind.DEPLOYMENT,
                        stable,
                        WorkloadFields.withTemplate(stable, wanted.get()),
                        WriteOptions.DRY_RUN)
                .thenApply(response -> Optional.of(response.getSpec().getTemplate()));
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
        int batch = (installs ? Optional.of(stable) : canary)
                .map(each -> Workloads.number(each, ReleaseLabels.BATCH, 0))
                .orElse(0);
        int reached = Workloads.number(stable, ReleaseLabels.REACHED, 0);
        boolean revert = ReleaseLabels.MODE_REVERT.equals(Workloads.label(stable, ReleaseLabels.MODE));
        ReleasePhase phase = phase(stable, canary);
        Stage stage = stage(phase, revert, reached);
        boolean isBeingHeld =
                stage == Stage.FORWARD && spec.holdsAllClusters() && ObjectsStage.of(stable) == ObjectsStage.PENDING;
        RolloutProgress progress =
                RolloutProgress.resumed(cluster.name(), isBeingHeld ? Stage.RESERVED : stage, desired, batch);
        List<ReplicaSet> sets = Stream.concat(Stream.of(stable), canary.stream())
                .flatMap(owner -> PreflightObjects.owned(owner, objects.replicaSets()).stream())
                .toList();
        return new RolloutContext(
                member,
                stable.getSpec().getSelector(),
                newTemplate,
                installs ? newTemplate : oldTemplate,
                limits.inProgress(stable, desired),
                phase == ReleasePhase.BACK_ALL ? progress.withRollbackLabelled() : progress,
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

    private static Stage stage(ReleasePhase phase, boolean revert, int reached) {
        if (revert) {
            return phase == ReleasePhase.PROMOTE || reached > 0 ? Stage.REGROWN : Stage.CLAIMED;
        }
        return switch (phase) {
            case FORWARD -> Stage.FORWARD;
            case PROMOTE -> Stage.PROMOTING;
            case BACK, BACK_ALL -> Stage.BACK;
        };
    }

    private static Optional<PodTemplateSpec> byHash(List<PodTemplateSpec> known, String hash) {
        return known.stream().filter(t -> TemplateHash.matches(hash, t)).findFirst();
    }
}
