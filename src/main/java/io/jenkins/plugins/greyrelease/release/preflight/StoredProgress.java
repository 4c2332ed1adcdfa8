package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.NewImage;
import io.jenkins.plugins.greyrelease.release.template.NewTemplate;
import io.jenkins.plugins.greyrelease.release.template.RequestedTemplate;
import io.jenkins.plugins.greyrelease.release.template.UnappliedFields;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Reads a release's progress and pod templates from a workload's labels and revisions, whatever its kind. */
public record StoredProgress(FleetMember member, ReleaseSpec spec, WorkloadObjects objects) {

    /** Builds a context from the pod templates that were found. */
    @FunctionalInterface
    public interface ContextFactory {
        RolloutContext of(Optional<PodTemplateSpec> newTemplate, Optional<PodTemplateSpec> oldTemplate);
    }

    /**
     * Reads the state of a workload that has the release's labels.
     *
     * @param others the pod templates of the revisions and of the canary
     */
    public CompletableFuture<RolloutContext> inProgress(List<PodTemplateSpec> others, ContextFactory factory) {
        HasMetadata stable = objects.stable();
        return templates(others, factory)
                .thenCompose(context -> HoldState.of(stable) == HoldState.NONE
                        ? CompletableFuture.completedFuture(context)
                        : withDelegation(context, Workloads.label(stable, ReleaseLabels.RELEASE)));
    }

    /** Reads the state of a workload that runs the new version and has no release labels. */
    public CompletableFuture<RolloutContext> ended(Limits limits, Autoscalers autoscalers, boolean byThisRelease) {
        HasMetadata stable = objects.stable();
        Optional<PodTemplateSpec> before = wasJustInstalled(objects)
                ? Optional.of(WorkloadFields.template(stable))
                : NewTemplate.of(
                        new ReleaseSpec.Change.Earlier(Optional.empty()), stable, objects.revisions(), new Problems());
        UnappliedFields notApplied = UnappliedFields.of(spec.change(), stable, limits.desired(), autoscalers);
        RolloutContext context = RolloutContext.finished(member, stable, before, limits, !byThisRelease, notApplied);
        return AppliedBy.of(stable)
                .filter(mark -> byThisRelease && AppliedBy.hasFinished(mark.release(), stable))
                .map(mark -> withDelegation(context, mark.release()))
                .orElseGet(() -> CompletableFuture.completedFuture(context));
    }

    /** @param batch the highest batch that has started */
    public RolloutProgress progress(ReleasePhase phase, int desired, int batch) {
        HasMetadata stable = objects.stable();
        Stage stage = stage(phase, reverts(), Workloads.number(stable, ReleaseLabels.REACHED, 0));
        boolean isBeingHeld =
                stage == Stage.FORWARD && spec.holdsAllClusters() && ObjectsStage.of(stable) == ObjectsStage.PENDING;
        RolloutProgress progress =
                RolloutProgress.resumed(member.name(), isBeingHeld ? Stage.RESERVED : stage, desired, batch);
        return phase == ReleasePhase.BACK_ALL ? progress.withRollbackLabelled() : progress;
    }

    private boolean reverts() {
        return ReleaseLabels.MODE_REVERT.equals(Workloads.label(objects.stable(), ReleaseLabels.MODE));
    }

    private CompletableFuture<RolloutContext> templates(List<PodTemplateSpec> others, ContextFactory factory) {
        HasMetadata stable = objects.stable();
        List<PodTemplateSpec> known = Stream.concat(Stream.of(WorkloadFields.template(stable)), others.stream())
                .toList();
        Optional<PodTemplateSpec> target = byHash(known, Workloads.label(stable, ReleaseLabels.TARGET));
        Optional<PodTemplateSpec> origin = byHash(known, Workloads.label(stable, ReleaseLabels.ORIGIN));
        if (reverts() || target.isPresent()) {
            return CompletableFuture.completedFuture(
                    reverts() ? factory.of(origin, target) : factory.of(target, origin));
        }
        if (HoldState.of(stable) != HoldState.NONE) {
            // The journal has the new template. If it was deleted, a rollback works with any other than the old one.
            return CompletableFuture.completedFuture(
                    factory.of(origin.map(old -> NewTemplate.marked(old, "")), origin));
        }
        // The app is locked but no object has the new template yet, so it must come from the specification.
        return requestedTemplate(objects).thenApply(requested -> factory.of(requested, origin));
    }

    /**
     * Adds the journal if another tool applies the release. Without the permission to read it, pods can still roll
     * back.
     */
    private CompletableFuture<RolloutContext> withDelegation(RolloutContext context, String release) {
        return Futures.recover(
                        Journal.find(member.cluster(), spec.namespace(), Journal.secretName(spec.app(), release)),
                        cause -> cause instanceof KubeException kube && !kube.passing(),
                        Optional.<Journal>empty())
                .thenApply(journal -> context.withJournal(
                        journal.filter(each -> each.delegated().isPresent())));
    }

    /** Whether the workload runs the version that a release installed, so that no earlier version exists. */
    private static boolean wasJustInstalled(WorkloadObjects objects) {
        return Workloads.annotation(objects.stable(), ReleaseLabels.INSTALLED_BY)
                        .filter(release -> AppliedBy.hasFinished(release, objects.stable()))
                        .isPresent()
                && RevisionHistory.of("", objects.stable(), objects.revisions())
                        .now()
                        .release()
                        .isEmpty();
    }

    private CompletableFuture<Optional<PodTemplateSpec>> requestedTemplate(WorkloadObjects objects) {
        HasMetadata stable = objects.stable();
        String target = Workloads.label(stable, ReleaseLabels.TARGET);
        return RequestedTemplate.of(
                        member.cluster(), spec.kind(), spec.change(), stable, objects.revisions(), new Problems())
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
    private Optional<PodTemplateSpec> format1Template(HasMetadata stable) {
        if (spec.change() instanceof ReleaseSpec.Change.Manifest manifest) {
            return Optional.of(manifest.template());
        }
        return spec.change() instanceof ReleaseSpec.Change.Image image
                ? NewImage.inOne(WorkloadFields.template(stable), image)
                : Optional.empty();
    }

    private CompletableFuture<Optional<PodTemplateSpec>> admitted(
            HasMetadata stable, Optional<PodTemplateSpec> wanted) {
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return member.cluster()
                .update(spec.kind(), stable, WorkloadFields.withTemplate(stable, wanted.get()), WriteOptions.DRY_RUN)
                .thenApply(response -> Optional.of(WorkloadFields.template(response)));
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
