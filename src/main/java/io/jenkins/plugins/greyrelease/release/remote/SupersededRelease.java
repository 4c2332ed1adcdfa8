package io.jenkins.plugins.greyrelease.release.remote;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.WaveGroup;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.preflight.ConflictingRelease;
import io.jenkins.plugins.greyrelease.release.preflight.PreflightResults;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.ReleaseSpecJson;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadLookup;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the older release of an app that a newer release supersedes. The older release's ID, clusters, templates and
 * capacity mode are read from its labels and history.
 *
 * <p>All clusters of the fleet are read, because the older release may include clusters that the newer release does
 * not. A release that shares no cluster with the newer release is ignored.
 *
 * <p>During the rollback, the newer release's limits on unavailable pods and extra pods apply.
 */
public final class SupersededRelease {
    private final ProcessContext process;
    private final ReleaseSpec newer;
    private final boolean onlyNewerClusters;

    /**
     * @param onlyNewerClusters whether to roll back only in the newer release's clusters, because the older release has
     *     already ended in all other clusters
     */
    public SupersededRelease(ProcessContext process, ReleaseSpec newer, boolean onlyNewerClusters) {
        this.process = process;
        this.newer = newer;
        this.onlyNewerClusters = onlyNewerClusters;
    }

    /**
     * Sends a rollback command to the process that owns the release. No other process can roll the release back while
     * its owner is alive. The future can fail with a {@link KubeException}.
     *
     * @return an error message if the owner did not respond; empty if the owner responded or the release has no owner
     */
    public CompletableFuture<Optional<String>> requestRollback(String release) {
        return ReleasesInProgress.find(
                        process.fleet(),
                        newer.namespace(),
                        newer.app(),
                        Optional.of(newer.workload().kind()),
                        process.scheduler())
                .thenCompose(now -> now.locked().stream()
                        .filter(each -> each.release().equals(release))
                        .findFirst()
                        .map(each -> !each.group().isEmpty()
                                ? CompletableFuture.completedFuture(Optional.of(
                                        ConflictingRelease.inGroup(newer.namespace(), newer.app(), each.group())))
                                : new RemoteCommand(
                                                each,
                                                newer.namespace(),
                                                newer.app(),
                                                new RemoteCommand.Request(
                                                        Release.Command.ROLL_BACK_NOW, "a newer release", List.of()),
                                                process.scheduler(),
                                                process.ids())
                                        .send()
                                        .thenApply(SupersededRelease::unheard))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    private static Optional<String> unheard(RemoteCommand.Result result) {
        return result instanceof RemoteCommand.Result.NotAcknowledged unheard
                ? Optional.of("the owning process " + unheard.holder()
                        + " did not respond to the rollback command. Roll back the release from that process")
                : Optional.empty();
    }

    /** The data read from one cluster. If both optionals are empty, the cluster does not have the app. */
    private record ClusterData(FleetMember member, Optional<HasMetadata> stable, Optional<KubeException> failure) {

        Message problem() {
            return failure.map(KubeException::message).orElse(Message.NONE);
        }

        String release() {
            return stable.map(s -> Workloads.label(s, ReleaseLabels.RELEASE)).orElse("");
        }
    }

    /**
     * Finds the older release and prepares it for rollback. Returns empty if no release is in progress any more. The
     * future never fails with a KubeException.
     *
     * @param known the ID of the release if it belongs to a group. Such a release is briefly unlocked in its rollback
     */
    public CompletableFuture<Optional<ReleaseStart.Result>> find(Optional<String> known) {
        List<CompletableFuture<ClusterData>> queried = new ArrayList<>();
        for (String name :
                onlyNewerClusters ? newer.clusters() : process.fleet().names()) {
            process.fleet()
                    .member(name)
                    .filter(member -> member.allows(newer.namespace()))
                    .ifPresent(member -> queried.add(query(member)));
        }
        return Futures.all(queried).thenCompose(results -> known.map(release -> openMember(release, results))
                .orElseGet(() -> decide(results)));
    }

    private CompletableFuture<Optional<ReleaseStart.Result>> openMember(String release, List<ClusterData> all) {
        List<ClusterData> results = all.stream()
                .filter(each -> !newer.without().contains(each.member().name()))
                .toList();
        List<ClusterData> app =
                results.stream().filter(each -> each.stable().isPresent()).toList();
        return openForRollback(
                release,
                results,
                app,
                app.stream().filter(each -> each.release().equals(release)).toList());
    }

    private CompletableFuture<ClusterData> query(FleetMember member) {
        Cluster cluster = member.cluster();
        return process.strategy(newer)
                .find(cluster, newer.namespace(), newer.app())
                .handle((stable, failure) -> failure == null
                        ? new ClusterData(member, stable, Optional.empty())
                        : new ClusterData(
                                member,
                                Optional.empty(),
                                Optional.of(KubeCalls.cause(cluster.name(), "read " + newer.app(), failure))));
    }

    private CompletableFuture<Optional<ReleaseStart.Result>> decide(List<ClusterData> results) {
        TreeSet<String> releases = new TreeSet<>();
        results.stream()
                .filter(answer -> newer.clusters().contains(answer.member().name()))
                .map(ClusterData::release)
                .filter(id -> !id.isEmpty())
                .forEach(releases::add);
        List<ClusterData> unreachable =
                results.stream().filter(answer -> answer.failure().isPresent()).toList();
        boolean requestedClusterUnreachable = unreachable.stream()
                .anyMatch(answer -> newer.clusters().contains(answer.member().name()));
        if (releases.isEmpty() && requestedClusterUnreachable) {
            return CompletableFuture.completedFuture(Optional.of(new ReleaseStart.Result.Unanswered(
                    unreachable.stream().map(ClusterData::problem).toList(),
                    unreachable.stream().map(answer -> answer.member().name()).toList(),
                    false)));
        }
        if (releases.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return openForRollback(releases.first(), results);
    }

    private CompletableFuture<Optional<ReleaseStart.Result>> openForRollback(
            String release, List<ClusterData> results) {
        List<ClusterData> app =
                results.stream().filter(each -> each.stable().isPresent()).toList();
        List<ClusterData> locked =
                app.stream().filter(each -> each.release().equals(release)).toList();
        HasMetadata stable = locked.get(0).stable().orElseThrow();
        String leader = Workloads.label(stable, ReleaseLabels.LEADER);
        if (leader.isEmpty()) {
            return openForRollback(release, results, app, locked);
        }
        // Rolling back one workload alone would take it away from a release that may still be running.
        return WorkloadLookup.find(locked.get(0).member().cluster(), newer.namespace(), leader, Optional.empty())
                .handle((found, failure) -> failure != null
                        || found.filter(each -> Workloads.label(each, ReleaseLabels.RELEASE)
                                        .equals(release))
                                .isPresent())
                .thenCompose(isLed -> isLed
                        ? CompletableFuture.completedFuture(Optional.of(new ReleaseStart.Result.Refused(
                                List.of(Message.plain(ConflictingRelease.ledBy(stable))))))
                        : openForRollback(release, results, app, locked));
    }

    private CompletableFuture<Optional<ReleaseStart.Result>> openForRollback(
            String release, List<ClusterData> results, List<ClusterData> app, List<ClusterData> locked) {
        Optional<HasMetadata> stable = locked.stream().findFirst().flatMap(ClusterData::stable);
        CompletableFuture<List<RolloutContext>> started = all(locked.stream()
                .map(each -> process.strategy(newer)
                        .inProgress(
                                each.member(),
                                specForRollback(List.of(each.member().name())),
                                each.stable().orElseThrow())
                        .thenApply(Optional::of))
                .toList());
        return started.thenCompose(held -> ended(release, app, held).thenCombine(records(locked), (ended, records) -> {
                    List<ExcludedCluster> excluded = records.stream()
                            .flatMap(each -> ExcludedCluster.in(each).stream())
                            .distinct()
                            .toList();
                    List<RolloutContext> others = new ArrayList<>(ended);
                    others.addAll(unreachable(release, results, excluded, records));
                    return held.isEmpty() && others.isEmpty()
                            ? Optional.<ReleaseStart.Result>empty()
                            : Optional.of(opened(release, stable, held, others, excluded));
                }))
                .exceptionally(failure -> Optional.of(new ReleaseStart.Result.Unanswered(
                        List.of(KubeCalls.cause("", "read release " + release + " of " + newer.app(), failure)
                                .message()),
                        List.of(),
                        true)));
    }

    /** The clusters in which the release has ended. */
    private CompletableFuture<List<RolloutContext>> ended(
            String release, List<ClusterData> app, List<RolloutContext> held) {
        return all(app.stream()
                .filter(each -> !onlyNewerClusters && each.release().isEmpty())
                .map(each -> ended(each, release, held))
                .toList());
    }

    /**
     * Returns the unreachable clusters that may be part of the release. If no release record lists the release's
     * clusters, all unreachable clusters are returned, except those that were excluded.
     */
    private List<RolloutContext> unreachable(
            String release, List<ClusterData> results, List<ExcludedCluster> excluded, List<ConfigMap> records) {
        Set<String> queried = records.stream()
                .flatMap(record -> ReleaseSpecJson.clusters(record).stream())
                .collect(Collectors.toSet());
        return results.stream()
                .filter(each -> each.failure().isPresent())
                .filter(each ->
                        queried.isEmpty() || queried.contains(each.member().name()))
                .filter(each -> excluded.stream()
                        .noneMatch(left -> left.is(each.member().name(), release)))
                .map(each -> RolloutContext.unreachable(
                        each.member(), newer, each.problem().text()))
                .toList();
    }

    private CompletableFuture<List<ConfigMap>> records(List<ClusterData> locked) {
        return all(locked.stream()
                .map(each -> KubeCalls.find(
                        each.member().cluster(),
                        Kind.CONFIG_MAP,
                        newer.namespace(),
                        ReleaseLabels.objectName(newer.app())))
                .toList());
    }

    /** Whether this workload runs the release's new images. The registry part of the image references is ignored. */
    private static boolean runs(HasMetadata stable, List<RolloutContext> held) {
        return held.stream()
                .flatMap(context -> context.newTemplate().stream())
                .anyMatch(newTemplate -> PodImages.same(newTemplate, WorkloadFields.template(stable)));
    }

    private static List<String> images(PodTemplateSpec template) {
        return template.getSpec().getContainers().stream()
                .map(Container::getImage)
                .toList();
    }

    /**
     * Whether the release has finished in an unlocked cluster, and its version still runs there. The cluster's own
     * record decides, because the locked clusters do not know the new version until they have a canary.
     */
    private static boolean hasFinished(String release, HasMetadata stable, String events, List<RolloutContext> held) {
        List<RecordedEvent> lines = RecordedEvent.all(events).stream()
                .filter(line -> line.release().equals(release))
                .toList();
        Optional<ReleaseStartDetails> start = ReleaseStartDetails.in(lines)
                .filter(details -> !details.toTemplate().isEmpty());
        PodTemplateSpec template = WorkloadFields.template(stable);
        if (AppliedBy.hasFinished(release, stable)
                || start.filter(details -> TemplateHash.matches(details.toTemplate(), template))
                        .isPresent()) {
            return true;
        }
        // A release that changes no image has the same images before it starts, and after it has been rolled back.
        boolean isOld = start.filter(details -> TemplateHash.matches(details.fromTemplate(), template))
                .isPresent();
        return !lines.isEmpty() && !isOld && runs(stable, held);
    }

    /** Returns the state of an unlocked cluster if the release has finished there. */
    private CompletableFuture<Optional<RolloutContext>> ended(
            ClusterData answer, String release, List<RolloutContext> held) {
        return ReleaseRecord.events(answer.member().cluster(), newer.namespace(), newer.app())
                .thenCompose(events -> hasFinished(release, answer.stable().orElseThrow(), events, held)
                        ? process.strategy(newer)
                                .ended(
                                        answer.member(),
                                        specForRollback(List.of(answer.member().name())),
                                        answer.stable().orElseThrow(),
                                        true)
                                .thenApply(Optional::of)
                        : CompletableFuture.completedFuture(Optional.empty()));
    }

    private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<Optional<T>>> queried) {
        return Futures.all(queried)
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList());
    }

    private ReleaseStart.Result opened(
            String release,
            Optional<HasMetadata> stable,
            List<RolloutContext> held,
            List<RolloutContext> others,
            List<ExcludedCluster> notes) {
        Map<String, RolloutContext> contexts = new LinkedHashMap<>();
        for (String name : process.fleet().names()) {
            Stream.concat(held.stream(), others.stream())
                    .filter(context -> context.name().equals(name))
                    .forEach(processContext -> contexts.put(name, processContext));
        }
        Map<String, RolloutProgress> progress = new LinkedHashMap<>();
        Map<String, Integer> desired = new LinkedHashMap<>();
        contexts.forEach((name, engineContext) -> {
            progress.put(name, engineContext.progress());
            desired.put(name, engineContext.progress().desired());
        });
        ReleaseSpec spec = rollbackSpec(List.copyOf(contexts.keySet()), held);
        Plan plan = Plan.of(PlanBinding.of(spec), desired);
        FleetState state = new FleetState(
                plan, spec, Intent.BACK, Optional.empty(), progress, WaveGroup.of(plan), Set.of(), Map.of());
        return new ReleaseStart.Result.Open(
                release,
                true,
                stable.map(each -> Workloads.label(each, ReleaseLabels.PLAN))
                        .orElseGet(() -> PlanBinding.label(plan.hash())),
                state,
                contexts,
                stable.flatMap(each -> PreflightResults.pendingRollback(each, spec))
                        .orElse(Message.plain("superseded by a newer release")),
                notes.stream().filter(note -> note.release().equals(release)).toList(),
                "");
    }

    private ReleaseSpec rollbackSpec(List<String> clusters, List<RolloutContext> held) {
        return held.stream()
                .flatMap(context -> context.newTemplate().stream())
                .findFirst()
                .map(newTemplate -> requestedRollback(clusters, String.join(" ", images(newTemplate))))
                .orElseGet(() -> specForRollback(clusters));
    }

    private ReleaseSpec specForRollback(List<String> clusters) {
        return requestedRollback(
                clusters,
                newer.workload().kind().updatesInPlace()
                        ? "unknown (the pod template was not changed yet)"
                        : "unknown (the canary was not created yet)");
    }

    /** Builds a specification for the older release with the fields that its rollback needs. */
    private ReleaseSpec requestedRollback(List<String> clusters, String image) {
        // The rollback of a group needs its stages and its lane. Clusters that a member was excluded from have neither.
        boolean isMember = newer.memberOf().isPresent() && !onlyNewerClusters;
        return new ReleaseSpec(
                newer.app(),
                newer.namespace(),
                new Change.Image(Optional.empty(), image),
                clusters,
                new Batches(
                        List.of(new BatchSize.Rest()),
                        Spread.SEQUENCE,
                        newer.batches().maxParallel(),
                        false),
                newer.limits().withCapacity(Capacity.AUTO),
                newer.timing().withSoak(Duration.ZERO),
                FailurePolicy.DEFAULT,
                isMember ? newer.traffic() : TrafficPolicy.DEFAULT,
                isMember
                        ? newer.workload()
                        : WorkloadPolicy.DEFAULT.with(newer.workload().kind()),
                true,
                List.of());
    }
}
