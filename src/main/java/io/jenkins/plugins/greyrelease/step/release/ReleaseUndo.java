package io.jenkins.plugins.greyrelease.step.release;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.RollbackTarget;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.LaneDetails;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseSpecJson;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.version.ClusterHistory;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.release.version.UndoPlan;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.OtherKindException;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunReleases.Started;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Prepares a rollback that undoes specific releases: either the release given in the {@code release} argument, or the
 * releases of a failing run. This class only reads the clusters. {@link UndoPlan} decides what to roll back.
 */
final class ReleaseUndo {
    /** The key under which the {@link Decision} is persisted. */
    private static final String DECISION_KEY = "undo";

    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final StepEnvironment host;
    private final RollbackArgs args;
    private final List<String> ids;
    private final List<Started> own;

    /** @param started the releases of the app that this run has started */
    ReleaseUndo(StepEnvironment host, RollbackArgs args, List<Started> started) {
        this.host = host;
        this.args = args;
        this.ids = args.release()
                .map(id -> id.isEmpty() ? List.<String>of() : List.of(id))
                .orElseGet(() -> started.stream().map(Started::id).toList());
        this.own = started.stream().filter(each -> ids.contains(each.id())).toList();
    }

    /**
     * The clusters to roll back and the target version. The decision is persisted, because the rollback itself changes
     * the clusters and the same rollback must resume after a restart.
     */
    record Decision(List<String> clusters, List<String> without, RollbackTarget version) {

        ReleaseSpec spec(RollbackArgs args) {
            return args.spec(clusters)
                    .in(clusters)
                    .without(without)
                    .with(new Change.Earlier(Optional.empty(), Optional.of(version)));
        }

        String write() {
            return ManifestJson.MAPPER.valueToTree(this).toString();
        }

        static Decision read(String json) {
            try {
                return ManifestJson.MAPPER.readValue(json, Decision.class);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("cannot read the stored rollback: " + e.getOriginalMessage(), e);
            }
        }
    }

    /**
     * The result of reading one cluster. Both {@code history} and {@code failure} are empty if the app does not exist
     * in the cluster.
     */
    private record Reading(String cluster, Optional<ClusterHistory> history, Optional<KubeException> failure) {}

    /**
     * Prepares the rollback. Fails with a {@link RefusedException} if a release that should be undone cannot be undone
     * and might still be deployed.
     */
    CompletableFuture<ReleaseRun> run() {
        Optional<ReleaseSpec> kept =
                host.kept(DECISION_KEY).map(json -> Decision.read(json).spec(args));
        if (kept.isPresent() && host.hasStartedRelease()) {
            return CompletableFuture.completedFuture(new ReleaseRun(host, kept.get(), false, IfBusy.REFUSE));
        }
        return ClusterChoice.running(host.fleet(), args.clusters(), args.namespace(), args.appName())
                .thenApply(members ->
                        args.spec(members.stream().map(FleetMember::name).toList()))
                .thenCompose(requested -> read(requested)
                        .thenCompose(this::requireKind)
                        .thenCompose(readings -> kept.flatMap(spec -> resumed(spec, readings))
                                .map(CompletableFuture::completedFuture)
                                .orElseGet(() -> decide(requested, readings))));
    }

    /** Fails if the app is of another kind. The step would otherwise report success, with nothing to roll back. */
    private CompletableFuture<List<Reading>> requireKind(List<Reading> readings) {
        if (!histories(readings).isEmpty()) {
            return CompletableFuture.completedFuture(readings);
        }
        List<FleetMember> reachable = readings.stream()
                .filter(each -> each.failure().isEmpty())
                .flatMap(each -> host.fleet().member(each.cluster()).stream())
                .toList();
        return ClusterChoice.otherKind(host.fleet(), reachable, args.namespace(), args.appName())
                .thenApply(other -> {
                    if (other.isPresent()) {
                        throw new OtherKindException(args.namespace(), args.appName(), other.get());
                    }
                    return readings;
                });
    }

    /**
     * Returns the stored rollback if the clusters show that it is already in progress. The previous process may have
     * changed a cluster and then died before it recorded the start. The rollback counts as in progress if it has locked
     * the app in a cluster, or if the app is still locked by the release that the rollback interrupted.
     */
    private Optional<ReleaseRun> resumed(ReleaseSpec spec, List<Reading> readings) {
        List<HasMetadata> locked = histories(readings).stream()
                .filter(each -> spec.clusters().contains(each.cluster()))
                .map(ClusterHistory::stable)
                .filter(each -> !Workloads.label(each, ReleaseLabels.RELEASE).isEmpty())
                .toList();
        if (locked.stream().anyMatch(each -> PlanBinding.matching(Workloads.label(each, ReleaseLabels.PLAN), spec)
                .isPresent())) {
            return Optional.of(new ReleaseRun(host, spec, false, IfBusy.REFUSE));
        }
        boolean interrupting = !locked.isEmpty()
                && locked.stream().allMatch(each -> ids.contains(Workloads.label(each, ReleaseLabels.RELEASE)));
        return interrupting ? Optional.of(new ReleaseRun(host, spec, false, IfBusy.SUPERSEDE)) : Optional.empty();
    }

    private CompletableFuture<ReleaseRun> decide(ReleaseSpec requested, List<Reading> readings) {
        own.stream().filter(Started::running).findFirst().ifPresent(each -> {
            throw new RefusedException(
                    "cannot roll back release " + each.id() + " of " + args.app()
                            + " while its step is still running. Raise an error in the block of that step, or call 'rollback' after the step has finished");
        });
        UndoPlan plan = UndoPlan.of(ids, histories(readings));
        if (!plan.problems().isEmpty()) {
            throw new RefusedException(String.join("\n", plan.problems())
                    + "\nNothing was changed. Roll back each cluster separately with 'clusters',"
                    + " or specify the version with 'to'");
        }
        List<Reading> unread =
                readings.stream().filter(each -> each.failure().isPresent()).toList();
        if (plan.clusters().isEmpty()) {
            return CompletableFuture.completedFuture(
                    unread.isEmpty()
                            ? ReleaseRun.unchanged(host, requested, StepOutcome.Status.SUCCESS, nothingToUndo(plan))
                            : ReleaseRun.unchanged(host, requested, StepOutcome.Status.OPEN, undetermined(unread)));
        }
        plan.skipped().forEach(line -> host.log("not rolled back: " + line));
        plan.clusters()
                .forEach(each -> host.log("[" + each.cluster()
                        + (host.isDryRun() ? "] would roll back release " : "] rolling back release ") + each.release()
                        + " to " + String.join(", ", PodImages.of(each.before().template()))));
        Decision decision = decision(requested, plan, unread);
        // Supersede the release in progress only if this step is meant to undo that release. This step must not roll
        // back any other release.
        ReleaseRun run = new ReleaseRun(
                        host, decision.spec(args), false, plan.interrupts() ? IfBusy.SUPERSEDE : IfBusy.REFUSE)
                .undoing(plan.clusters());
        return host.keep(DECISION_KEY, decision.write()).thenApply(stored -> run);
    }

    /**
     * Decides which clusters to roll back. As in any rollback, a cluster that cannot be read is excluded and reported.
     */
    private Decision decision(ReleaseSpec requested, UndoPlan plan, List<Reading> unread) {
        Set<String> ofRelease = new HashSet<>();
        own.forEach(each -> ofRelease.addAll(each.clusters()));
        plan.clusters().forEach(each -> ofRelease.addAll(each.history().record().clusters()));
        List<String> without = new ArrayList<>(requested.without());
        for (Reading each : unread) {
            host.log("WARNING: cluster " + each.cluster() + " will not be rolled back: "
                    + each.failure().orElseThrow().getMessage());
            if (ofRelease.contains(each.cluster())) {
                without.add(each.cluster());
            }
        }
        List<String> changed =
                plan.clusters().stream().map(UndoPlan.Target::cluster).toList();
        return new Decision(
                requested.clusters().stream()
                        .filter(name -> changed.contains(name) || without.contains(name))
                        .toList(),
                without,
                plan.version().orElseThrow());
    }

    /**
     * The message for a rollback that has nothing to do.
     *
     * @throws RefusedException if the release is unknown
     */
    private String nothingToUndo(UndoPlan plan) {
        String app = args.namespace() + "/" + args.app();
        String reason;
        if (ids.isEmpty()) {
            reason = args.release().isPresent()
                    ? "'release' is empty and identifies no release of " + app
                    : "this run has not released " + app
                            + ". When a run is failing, this step rolls back only that run's own releases";
        } else if (!plan.skipped().isEmpty()) {
            reason = String.join("; ", plan.skipped());
        } else if (!own.isEmpty()) {
            reason = "release " + String.join(", ", ids) + " did not change " + app + " in the selected clusters";
        } else {
            throw new RefusedException("no selected cluster has a record of release " + ids.get(0) + " of " + app
                    + ". Check the release ID with: grey history --app " + app);
        }
        return "nothing to roll back: " + reason + ". To roll back anyway, specify the version with 'to'";
    }

    private String undetermined(List<Reading> unread) {
        return "cannot determine whether release " + String.join(", ", ids) + " of " + args.app()
                + " is still deployed: "
                + unread.stream()
                        .map(each -> each.failure().orElseThrow().getMessage())
                        .collect(Collectors.joining("; "))
                + ". Nothing was changed. Try again, or exclude the cluster with 'without'";
    }

    /** Reads every cluster that the releases being undone might have changed. */
    private CompletableFuture<List<Reading>> read(ReleaseSpec requested) {
        boolean known = own.size() == ids.size();
        List<FleetMember> members = requested.inRemainingClusters().clusters().stream()
                .filter(name ->
                        !known || own.stream().anyMatch(each -> each.clusters().contains(name)))
                .flatMap(name -> host.fleet().member(name).stream())
                .toList();
        return Futures.all(ClusterChoice.allowing(members, args.namespace()).stream()
                .map(member -> read(member).thenCompose(first -> retried(member, first)))
                .toList());
    }

    private CompletableFuture<Reading> retried(FleetMember member, Reading first) {
        if (first.failure().isEmpty()) {
            return CompletableFuture.completedFuture(first);
        }
        if (!first.failure().get().passing()) {
            throw new RefusedException(first.failure().get().getMessage());
        }
        CompletableFuture<Void> delay = new CompletableFuture<>();
        host.scheduler().after(RETRY_DELAY, () -> delay.complete(null));
        return delay.thenCompose(over -> read(member));
    }

    private CompletableFuture<Reading> read(FleetMember member) {
        String name = member.name();
        return WorkloadStrategies.ALL
                .of(args.kind())
                .find(member.cluster(), args.namespace(), args.app())
                .thenCompose(
                        stable -> stable.map(found -> history(member, found).thenApply(Optional::of))
                                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
                .handle((history, failure) -> failure == null
                        ? new Reading(name, history, Optional.empty())
                        : new Reading(
                                name,
                                Optional.empty(),
                                Optional.of(KubeCalls.cause(name, "read the history of " + args.app(), failure))));
    }

    private CompletableFuture<ClusterHistory> history(FleetMember member, HasMetadata stable) {
        Cluster cluster = member.cluster();
        return WorkloadStrategies.ALL
                .of(args.kind())
                .revisions(cluster, args.namespace())
                .thenCombine(
                        KubeCalls.find(
                                cluster, Kind.CONFIG_MAP, args.namespace(), ReleaseLabels.objectName(args.app())),
                        (revisions, record) -> new ClusterHistory(
                                stable,
                                RevisionHistory.of(member.name(), stable, WorkloadRevision.ownedBy(stable, revisions)),
                                record.map(AppRecord::of).orElse(AppRecord.NONE),
                                ReleaseSpecJson.in(record, Workloads.label(stable, ReleaseLabels.PLAN))));
    }

    private static List<ClusterHistory> histories(List<Reading> readings) {
        return readings.stream().flatMap(each -> each.history().stream()).toList();
    }

    /**
     * Decides how to undo one member's part of a finished release group.
     *
     * @param undo the group that undoes it
     * @return empty if the member has nothing to undo; fails if the group cannot be undone as a whole
     */
    CompletableFuture<Optional<ReleaseSpec>> member(List<String> clusters, GroupLayout undo) {
        ReleaseSpec requested = args.spec(clusters).in(clusters).without(args.without());
        return read(requested).thenApply(readings -> {
            readings.stream()
                    .flatMap(each -> each.failure().stream())
                    .findFirst()
                    .ifPresent(failure -> {
                        throw new RefusedException(failure.getMessage()
                                + ". Nothing was changed. Try again, or exclude the cluster with 'without'");
                    });
            List<ClusterHistory> histories = histories(readings);
            return histories.stream()
                    .flatMap(each -> each.request().stream())
                    .filter(stored -> stored.memberOf().equals(Optional.of(undo)) && stored.isRollback())
                    .findFirst()
                    .or(() -> member(requested, histories).map(spec -> withLane(spec, histories, undo)));
        });
    }

    /** Without the group's traffic lane, requests would mix versions while the members roll back. */
    private ReleaseSpec withLane(ReleaseSpec spec, List<ClusterHistory> histories, GroupLayout undo) {
        return histories.stream()
                .flatMap(each -> LaneDetails.forRollback(each.record().of(ids.get(0)), undo.name()).stream())
                .findFirst()
                .map(lane -> spec.with(lane, spec.workload()))
                .orElse(spec);
    }

    private Optional<ReleaseSpec> member(ReleaseSpec requested, List<ClusterHistory> histories) {
        UndoPlan plan = UndoPlan.of(ids, histories);
        List<String> problems = new ArrayList<>(plan.problems());
        histories.forEach(each -> each.changeSince(ids.get(0))
                .ifPresent(reason -> problems.add("cluster " + each.cluster() + ": " + reason)));
        if (!problems.isEmpty()) {
            throw new RefusedException("cannot roll back the group because of its member " + args.app() + ": "
                    + String.join("; ", problems)
                    + ". Nothing was changed. To roll back single apps, specify their versions with 'to'");
        }
        return Optional.of(plan)
                .filter(each -> !each.clusters().isEmpty())
                .map(each -> decision(requested, each, List.of()).spec(args));
    }
}
