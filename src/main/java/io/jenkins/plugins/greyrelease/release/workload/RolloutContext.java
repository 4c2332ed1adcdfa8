package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.objects.Delegation;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.template.LastApplied;
import io.jenkins.plugins.greyrelease.release.template.UnappliedFields;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of one cluster at the time that a release starts or resumes.
 *
 * @param member the cluster as configured when the release started or resumed
 * @param selector the selector of the app's pods
 * @param newTemplate the new template, or empty if it is unknown and not needed
 * @param oldTemplate the previous template, or empty if it is not in the history
 * @param limits the limits on the number of pods that apply in this cluster
 * @param progress the release's progress in this cluster
 * @param pods the pod counts when the release was resumed, or empty if it was not in progress in this cluster
 * @param check the highest batch that has started, and the progress of its check
 * @param alreadyReleased whether the cluster ran the new version before the release started
 * @param pause the pause reason from the labels, or empty if the release is not paused
 * @param rollsBackAll whether the labels indicate that the whole release is rolling back
 * @param refusal the reasons why this cluster has not passed preflight, if any. This applies only while the release is
 *     in progress in other clusters
 * @param unproven warnings about conditions that preflight could not verify
 * @param notApplied fields outside the pod template that differ between the manifest and this cluster
 * @param routes the routes and Services that the release will change; empty if it has already started in this cluster
 * @param journal the release's changes to other objects; empty if it has none, or if they are unknown
 */
public record RolloutContext(
        FleetMember member,
        LabelSelector selector,
        Optional<PodTemplateSpec> newTemplate,
        Optional<PodTemplateSpec> oldTemplate,
        PreflightResult.Limits limits,
        RolloutProgress progress,
        Optional<PodCounts> pods,
        CheckProgress check,
        boolean alreadyReleased,
        Optional<PauseReason> pause,
        boolean rollsBackAll,
        List<String> refusal,
        List<String> unproven,
        UnappliedFields notApplied,
        List<String> routes,
        Optional<Journal> journal) {

    public RolloutContext {
        refusal = List.copyOf(refusal);
        unproven = List.copyOf(unproven);
        routes = List.copyOf(routes);
    }

    /** Creates the context of a cluster in which preflight has passed and the release has not started yet. */
    public static RolloutContext ready(FleetMember member, ReleaseSpec spec, PreflightResult.Ready ready) {
        HasMetadata stable = ready.stable();
        RolloutProgress progress =
                RolloutProgress.untouched(member.name(), ready.limits().desired());
        return unlocked(member, WorkloadFields.selector(stable), ready.limits(), progress, List.of())
                .with(
                        ready.template(),
                        Optional.of(WorkloadFields.template(stable)),
                        false,
                        ready.unproven(),
                        UnappliedFields.of(
                                spec.change().in(member.name()),
                                stable,
                                ready.limits().desired(),
                                ready.autoscaler()),
                        ready.routes())
                .withJournal(ready.journal());
    }

    /** Creates the context of a cluster that failed preflight while the release is in progress elsewhere. */
    public static RolloutContext refused(
            WorkloadStrategy strategy, FleetMember member, ReleaseSpec spec, PreflightResult.Refused rejection) {
        PreflightResult.Limits limits =
                rejection.stable().map(stable -> strategy.limits(spec, stable)).orElseGet(() -> noPods(spec));
        return unlocked(
                member,
                rejection.stable().map(WorkloadFields::selector).orElse(new LabelSelector()),
                limits,
                RolloutProgress.untouched(member.name(), limits.desired()),
                rejection.problems());
    }

    private static PreflightResult.Limits noPods(ReleaseSpec spec) {
        return new PreflightResult.Limits(
                0,
                false,
                new SurgeLimits(
                        spec.limits().maxSurge().orElse("0"),
                        spec.limits().maxUnavailable().orElse("0")),
                Duration.ZERO,
                Integer.MAX_VALUE);
    }

    /**
     * Creates the context of a cluster that is unreachable while the release rolls back in the other clusters. The
     * state of this cluster is unknown.
     */
    public static RolloutContext unreachable(FleetMember member, ReleaseSpec spec, String reason) {
        return unlocked(
                member, new LabelSelector(), noPods(spec), RolloutProgress.unreachable(member.name()), List.of(reason));
    }

    /**
     * Creates the context of a cluster that runs the new version and has no lock.
     *
     * @param before the previous template, or empty if it is not in the history
     * @param alreadyReleased whether the cluster had the new version before this release started
     */
    public static RolloutContext finished(
            FleetMember member,
            HasMetadata stable,
            Optional<PodTemplateSpec> before,
            PreflightResult.Limits limits,
            boolean alreadyReleased,
            UnappliedFields notApplied) {
        RolloutProgress progress = RolloutProgress.finished(member.name(), limits.desired());
        return unlocked(member, WorkloadFields.selector(stable), limits, progress, List.of())
                .with(WorkloadFields.template(stable), before, alreadyReleased, List.of(), notApplied, List.of());
    }

    /** Whether the release installs the app in this cluster. The new template then also stands in for the old one. */
    public boolean installs() {
        return !alreadyReleased
                && oldTemplate.isPresent()
                && newTemplate.isPresent()
                && TemplateHash.same(oldTemplate.get(), newTemplate.get());
    }

    /** The highest batch that has started, or 0 if none has. */
    public int batch() {
        return check.batch();
    }

    /** Whether this context was created by {@link #unreachable}. */
    public boolean isUnreachable() {
        return !refusal.isEmpty() && progress.unreachable();
    }

    /** Creates the context of a cluster that this release has not locked and whose templates are unknown. */
    private static RolloutContext unlocked(
            FleetMember member,
            LabelSelector selector,
            PreflightResult.Limits limits,
            RolloutProgress progress,
            List<String> refusal) {
        return new RolloutContext(
                member,
                selector,
                Optional.empty(),
                Optional.empty(),
                limits,
                progress,
                Optional.empty(),
                CheckProgress.NONE,
                false,
                Optional.empty(),
                false,
                refusal,
                List.of(),
                UnappliedFields.NOTHING,
                List.of(),
                Optional.empty());
    }

    private RolloutContext with(
            PodTemplateSpec wanted,
            Optional<PodTemplateSpec> before,
            boolean ranAlready,
            List<String> warnings,
            UnappliedFields unapplied,
            List<String> changedRoutes) {
        return new RolloutContext(
                member,
                selector,
                Optional.of(wanted),
                before,
                limits,
                progress,
                pods,
                check,
                ranAlready,
                pause,
                rollsBackAll,
                refusal,
                warnings,
                unapplied,
                changedRoutes,
                journal);
    }

    /** Returns a copy that also reports these differences in the other objects of the manifest. */
    public RolloutContext withUnappliedObjects(List<String> objects) {
        return new RolloutContext(
                member,
                selector,
                newTemplate,
                oldTemplate,
                limits,
                progress,
                pods,
                check,
                alreadyReleased,
                pause,
                rollsBackAll,
                refusal,
                unproven,
                notApplied.withObjects(objects),
                routes,
                journal);
    }

    /** If another tool applies the new version, the journal is also the source of both pod templates. */
    public RolloutContext withJournal(Optional<Journal> changes) {
        Optional<Delegation> delegation = changes.flatMap(Journal::delegated);
        boolean installs = changes.filter(Journal::installs).isPresent();
        return new RolloutContext(
                member,
                selector,
                delegation.map(Delegation::newTemplate).or(() -> newTemplate),
                delegation
                        .map(each -> installs ? each.newTemplate() : each.oldTemplate())
                        .or(() -> oldTemplate),
                limits,
                progress,
                pods,
                check,
                alreadyReleased,
                pause,
                rollsBackAll,
                refusal,
                unproven,
                notApplied,
                routes,
                changes);
    }

    /** Describes the new version, using this cluster's image references. */
    public String describeChange(ReleaseSpec.Change change) {
        List<String> before = oldTemplate.map(PodImages::of).orElse(List.of());
        List<String> images = newTemplate.map(PodImages::of).orElse(List.of()).stream()
                .filter(image -> !before.contains(image))
                .toList();
        return change.images().isEmpty() || change.images().containsAll(images)
                ? PlanBinding.change(change)
                : "image " + String.join(", ", images);
    }

    /**
     * Builds the rollout specification for this cluster.
     *
     * @param plan the value of {@code ReleaseLabels.PLAN}
     * @param revert whether to roll back to the old template
     * @return empty if the target template is no longer known
     */
    public Optional<RolloutSettings> settings(
            ReleaseSpec spec, String plan, RolloutSettings.Holder holder, boolean revert) {
        Optional<PodTemplateSpec> current = revert ? newTemplate : oldTemplate;
        return (revert ? oldTemplate : newTemplate)
                .map(template -> new RolloutSettings(
                        spec.app(),
                        spec.namespace(),
                        holder.release(),
                        holder.epoch(),
                        revert,
                        TemplateHash.withoutHash(template),
                        plan,
                        limits.surge(),
                        limits.surgeLimits(),
                        limits.minReady(),
                        limits.maxReplicas(),
                        current.map(TemplateHash::of).orElse(""),
                        revert ? "" : LastApplied.names(spec.change().in(name())),
                        spec.limits(),
                        spec.timing(),
                        spec.failures(),
                        installs() ? TrafficPolicy.DEFAULT : spec.traffic(),
                        spec.workload(),
                        revert || spec.isRollback()));
    }

    /** Whether the release had started in this cluster before this process became its owner. */
    public boolean hasStarted() {
        return batch() > 0
                || !Set.of(Stage.UNTOUCHED, Stage.RESERVED, Stage.FORWARD).contains(progress.stage());
    }

    public String name() {
        return member.name();
    }

    public Cluster cluster() {
        return member.cluster();
    }
}
