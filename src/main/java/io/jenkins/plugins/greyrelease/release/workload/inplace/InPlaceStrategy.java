package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.WorkloadDecision;
import io.jenkins.plugins.greyrelease.release.preflight.StoredProgress;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.UnappliedFields;
import io.jenkins.plugins.greyrelease.release.traffic.Neighbour;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The {@link WorkloadStrategy} for StatefulSets and for DaemonSets. */
public final class InPlaceStrategy implements WorkloadStrategy {
    public static final InPlaceStrategy STATEFUL_SET = new InPlaceStrategy(
            WorkloadKind.STATEFUL_SET,
            new StatefulSetHold(),
            new StatefulSetPods(),
            List.of(Role.STATEFUL_SETS),
            List.of(Kind.PDB, Kind.POD, Kind.STATEFUL_SET));

    public static final InPlaceStrategy DAEMON_SET = new InPlaceStrategy(
            WorkloadKind.DAEMON_SET,
            new DaemonSetHold(),
            new DaemonSetPods(),
            List.of(Role.DAEMON_SETS, Role.DAEMON_SET_NODES),
            List.of(Kind.NODE));

    private final WorkloadKind kind;
    private final UpdateStrategyHold hold;
    private final PodReplacement pods;
    private final List<Role> roles;
    private final List<Kind<?>> related;

    private InPlaceStrategy(
            WorkloadKind kind, UpdateStrategyHold hold, PodReplacement pods, List<Role> roles, List<Kind<?>> related) {
        this.kind = kind;
        this.hold = hold;
        this.pods = pods;
        this.roles = roles;
        this.related = related;
    }

    @Override
    public Kind<HasMetadata> kind() {
        return kind.kind();
    }

    @Override
    public Kind<HasMetadata> revisionKind() {
        return Kind.CONTROLLER_REVISION.untyped();
    }

    @Override
    public List<Kind<?>> related() {
        return List.copyOf(related);
    }

    @Override
    public List<Role> roles() {
        return List.copyOf(roles);
    }

    @Override
    public UpdateStrategyHold hold() {
        return hold;
    }

    PodReplacement pods() {
        return pods;
    }

    @Override
    public String revisionLabel() {
        return Revisions.HASH;
    }

    @Override
    public WorkloadRevision revision(HasMetadata object) {
        return Revisions.parse(object);
    }

    @Override
    public String hash(AppObjects objects, RolloutSettings settings, Track track) {
        return objects.stable().stream()
                .map(stable -> Revisions.of(stable, objects.revisions()))
                .flatMap(revisions -> revisions
                        .hashes(template -> track == Track.CANARY
                                ? TemplateHash.same(template, settings.template())
                                : revisions.isOrigin(template))
                        .stream())
                .findFirst()
                .orElse("");
    }

    @Override
    public PodCounts count(AppSnapshot seen, RolloutSettings settings) {
        return seen.stable()
                .map(stable ->
                        count(Revisions.of(stable, seen.revisions()), seen.pods(), Optional.of(settings.template())))
                .orElse(new PodCounts(0, 0, 0, 0));
    }

    private static PodCounts count(Revisions revisions, List<Pod> pods, Optional<PodTemplateSpec> target) {
        List<String> hashes = revisions.hashes(template ->
                target.filter(each -> TemplateHash.same(each, template)).isPresent());
        Map<Boolean, List<Pod>> byVersion = pods.stream()
                .filter(pod -> Workloads.owns(revisions.workload(), pod) && !PodState.ended(pod))
                .collect(Collectors.partitioningBy(pod -> hashes.contains(Workloads.label(pod, Revisions.HASH))));
        ToIntFunction<List<Pod>> ready = some -> (int) some.stream()
                .filter(pod -> PodState.active(pod) && PodState.ready(pod))
                .count();
        return new PodCounts(
                byVersion.get(false).size(),
                ready.applyAsInt(byVersion.get(false)),
                byVersion.get(true).size(),
                ready.applyAsInt(byVersion.get(true)));
    }

    /** Neighbours matter only when a release splits traffic, which it never does for these kinds. */
    @Override
    public List<Neighbour> neighbours(List<? extends HasMetadata> revisions, List<Pod> others, List<String> own) {
        return List.of();
    }

    @Override
    public CompletableFuture<? extends WorkloadObjects> read(Cluster cluster, HasMetadata workload) {
        return InPlaceObjects.read(this, cluster, workload);
    }

    @Override
    public CompletableFuture<RolloutContext> inProgress(FleetMember member, ReleaseSpec spec, HasMetadata workload) {
        return InPlaceObjects.read(this, member.cluster(), workload).thenCompose(objects -> {
            StoredProgress stored = new StoredProgress(member, spec, objects);
            int desired = Workloads.replicas(workload);
            int batch = Workloads.number(workload, ReleaseLabels.BATCH, 0);
            return stored.inProgress(
                    objects.revisions().stream().map(WorkloadRevision::template).toList(),
                    (newTemplate, oldTemplate) -> new RolloutContext(
                            member,
                            WorkloadFields.selector(workload),
                            newTemplate,
                            oldTemplate,
                            limits(spec, workload),
                            stored.progress(
                                    ReleasePhase.of(Workloads.label(workload, ReleaseLabels.PHASE)), desired, batch),
                            Optional.of(
                                    count(new Revisions(workload, objects.revisions()), objects.pods(), newTemplate)),
                            CheckProgress.read(workload, batch),
                            false,
                            PauseReason.read(Workloads.label(workload, ReleaseLabels.PAUSED)),
                            Workloads.rollsBackEverywhere(workload),
                            List.of(),
                            List.of(),
                            UnappliedFields.of(spec.change(), workload, desired, objects.scaler()),
                            List.of(),
                            Optional.empty()));
        });
    }

    @Override
    public CompletableFuture<RolloutContext> ended(
            FleetMember member, ReleaseSpec spec, HasMetadata workload, boolean byThisRelease) {
        return InPlaceObjects.read(this, member.cluster(), workload)
                .thenCompose(objects -> new StoredProgress(member, spec, objects)
                        .ended(limits(spec, workload), objects.scaler(), byThisRelease));
    }

    @Override
    public PreflightResult.Limits limits(ReleaseSpec spec, HasMetadata workload) {
        int own = WorkloadFields.spec(workload, "minReadySeconds") instanceof Integer seconds ? seconds : 0;
        return new PreflightResult.Limits(
                Workloads.replicas(workload),
                false,
                new SurgeLimits("0", pods.maxUnavailable(spec, workload)),
                spec.timing().minReady().orElse(Duration.ofSeconds(own)),
                Integer.MAX_VALUE);
    }

    @Override
    public WorkloadDecision decide(AppSnapshot snapshot, RolloutGoal goal, RolloutSettings settings) {
        return new InPlaceDecision(InPlaceView.of(pods, snapshot, goal, settings), hold, pods);
    }

    @Override
    public boolean introducesTemplate(RolloutAction action) {
        if (!(action instanceof RolloutAction.Update<?> update)
                || !update.kind().equals(kind())) {
            return false;
        }
        String target = Workloads.label(update.object(), ReleaseLabels.TARGET);
        return TemplateHash.matches(target, WorkloadFields.template(update.object()))
                && !TemplateHash.matches(target, WorkloadFields.template(update.observed()));
    }
}
