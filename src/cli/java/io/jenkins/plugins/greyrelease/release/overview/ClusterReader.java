package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.cluster.LeaseKeeper;
import io.jenkins.plugins.greyrelease.release.snapshot.PodDiagnosis;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.WorkloadLookup;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the release state of apps in one cluster. By comparing repeated reads, it detects a Lease that is no longer
 * being renewed, regardless of clock skew. Thread-safe.
 */
final class ClusterReader {

    private static final LabelSelector RELEASED = new LabelSelectorBuilder()
            .addNewMatchExpression()
            .withKey(ReleaseLabels.RELEASE)
            .withOperator("Exists")
            .endMatchExpression()
            .build();
    /** The maximum number of failing pods to report for an app. */
    private static final int MAX_FAILING_PODS = 5;
    /**
     * The longest normal gap between two reads. A longer gap means that the cluster was unreachable. No process could
     * renew a Lease during such a gap, so it does not count towards the Lease's age.
     */
    private static final Duration MAX_READ_GAP = Duration.ofSeconds(5);

    private final FleetMember member;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final OptionalReads optional;
    private final Map<AppKey, LeaseObservation> leases = new ConcurrentHashMap<>();

    /**
     * The last observation of a Lease.
     *
     * @param version the Lease's resourceVersion
     * @param at the time at which the Lease last changed, or at which the change was observed
     * @param read the time of the last read
     */
    private record LeaseObservation(String version, Instant at, Instant read) {}

    ClusterReader(FleetMember member, Scheduler scheduler) {
        this.member = member;
        this.cluster = member.cluster();
        this.scheduler = scheduler;
        this.optional = new OptionalReads(scheduler::elapsed);
    }

    String name() {
        return member.name();
    }

    /** Reads one app, and the app whose release has locked it, if any. Returns an empty list if it does not exist. */
    CompletableFuture<List<AppReading>> app(AppKey key, Optional<WorkloadKind> kind) {
        return single(key, kind).thenCompose(found -> {
            String leader = found.isEmpty() ? "" : Workloads.label(found.get(0).stable(), ReleaseLabels.LEADER);
            return leader.isEmpty()
                    ? CompletableFuture.completedFuture(found)
                    : single(new AppKey(key.namespace(), leader), Optional.empty())
                            .thenApply(leaders -> Stream.concat(
                                            found.stream(), leaders.stream().filter(found.get(0)::follows))
                                    .toList());
        });
    }

    private CompletableFuture<List<AppReading>> single(AppKey key, Optional<WorkloadKind> kind) {
        if (!member.allows(key.namespace())) {
            return CompletableFuture.completedFuture(List.of());
        }
        return workload(key, kind).thenCompose(found -> {
            String release = found.filter(each -> !HeldOrigin.isLockedInPlace(each))
                    .map(each -> Workloads.label(each, ReleaseLabels.RELEASE))
                    .orElse("");
            CompletableFuture<Optional<HasMetadata>> canary = release.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : find(WorkloadKind.DEPLOYMENT.kind(), key.namespace(), canary(found.get(), release));
            return canary.thenCompose(second -> Futures.all(
                    found.stream().map(stable -> reading(stable, second)).toList()));
        });
    }

    /** Like {@link WorkloadLookup#find}, but suitable for polling. */
    private CompletableFuture<Optional<HasMetadata>> workload(AppKey key, Optional<WorkloadKind> kind) {
        return find(kind.orElse(WorkloadKind.DEPLOYMENT).kind(), key.namespace(), key.app())
                .thenCompose(found -> found.isPresent() || kind.isPresent()
                        ? CompletableFuture.completedFuture(found)
                        : optional.read(List.of(key), () -> WorkloadLookup.ofOtherKind(
                                                cluster, key.namespace(), key.app(), WorkloadKind.DEPLOYMENT)
                                        .thenApply(other -> other.stream().toList()))
                                .thenApply(others -> others.stream().findFirst()));
    }

    /**
     * Reads all apps that have a release in progress. If the fleet configures namespaces for this cluster, only those
     * are searched. Otherwise, all namespaces are searched.
     */
    CompletableFuture<List<AppReading>> inProgress() {
        return FleetResponses.workloads(member, RELEASED, optional)
                .thenCompose(all -> Futures.all(all.stream()
                        .filter(each -> !Workloads.isCanary(each))
                        .map(stable -> reading(stable, canary(stable, all)))
                        .toList()));
    }

    /** Reads the release records of the given apps. */
    CompletableFuture<Map<AppKey, AppRecord>> records(Set<AppKey> apps) {
        List<AppKey> keys = List.copyOf(apps);
        return Futures.all(keys.stream().map(this::record).toList())
                .thenApply(records ->
                        IntStream.range(0, keys.size()).boxed().collect(Collectors.toMap(keys::get, records::get)));
    }

    /** Lists all apps, for suggestions after a mistyped name. */
    CompletableFuture<List<AppKey>> names() {
        return FleetResponses.workloads(member, Selector.EVERYTHING, optional)
                .thenApply(all -> all.stream().map(AppKey::of).toList());
    }

    private static String canary(HasMetadata stable, String release) {
        return stable.getMetadata().getName() + "-" + release;
    }

    private static Optional<HasMetadata> canary(HasMetadata stable, List<HasMetadata> all) {
        String name = canary(stable, Workloads.label(stable, ReleaseLabels.RELEASE));
        return all.stream()
                .filter(each -> !HeldOrigin.isLockedInPlace(stable) && !HeldOrigin.isLockedInPlace(each))
                .filter(each -> each.getMetadata().getName().equals(name))
                .filter(each -> Objects.equals(
                        each.getMetadata().getNamespace(), stable.getMetadata().getNamespace()))
                .findFirst();
    }

    private CompletableFuture<AppReading> reading(HasMetadata stable, Optional<HasMetadata> canary) {
        AppKey key = AppKey.of(stable);
        CompletableFuture<AppRecord> record = record(key);
        CompletableFuture<ReleaseOwner> owner = find(Kind.LEASE, key.namespace(), ReleaseLabels.objectName(key.app()))
                .thenApply(lease -> lease.map(each -> owner(key, each)).orElse(ReleaseOwner.NONE));
        CompletableFuture<PodReading> pods =
                HeldOrigin.isLockedInPlace(stable) ? inPlace(stable) : withCanary(stable, canary);
        return CompletableFuture.allOf(owner, record, pods)
                .thenApply(all -> new AppReading(
                        stable,
                        canary,
                        owner.join(),
                        record.join(),
                        pods.join().failing(),
                        pods.join().origin(),
                        pods.join().inPlace()));
    }

    /** The parts of an {@link AppReading} that come from pods and revisions. */
    private record PodReading(
            List<FailingPod> failing, Optional<WorkloadRevision> origin, Optional<InPlaceProgress> inPlace) {}

    private CompletableFuture<PodReading> withCanary(HasMetadata stable, Optional<HasMetadata> canary) {
        return failing(stable, canary)
                .thenCombine(
                        orIfForbidden(
                                HeldOrigin.of(cluster, stable),
                                () -> CompletableFuture.completedFuture(Optional.empty())),
                        (failing, origin) -> new PodReading(failing, origin, Optional.empty()));
    }

    private CompletableFuture<PodReading> inPlace(HasMetadata workload) {
        String namespace = workload.getMetadata().getNamespace();
        return orIfForbidden(
                cluster.list(Kind.POD, namespace, WorkloadFields.selector(workload))
                        .thenCombine(
                                WorkloadStrategies.ALL.of(workload).revisions(cluster, namespace),
                                (pods, revisions) -> {
                                    InPlaceProgress progress = InPlaceProgress.of(workload, revisions, pods.items());
                                    return new PodReading(
                                            failing(pods.items(), pod -> progress.newNames()
                                                    .contains(pod.getMetadata().getName())),
                                            HeldOrigin.among(revisions, workload),
                                            Optional.of(progress));
                                }),
                () -> CompletableFuture.completedFuture(new PodReading(List.of(), Optional.empty(), Optional.empty())));
    }

    private ReleaseOwner owner(AppKey key, Lease lease) {
        String version = lease.getMetadata().getResourceVersion();
        Instant now = scheduler.now();
        LeaseObservation seen = leases.compute(key, (same, before) -> {
            if (before == null) {
                // There is no earlier read to compare with, so use the renewal time that the holder wrote to the Lease.
                Instant renewed = Optional.ofNullable(lease.getSpec().getRenewTime())
                        .map(time -> time.toInstant())
                        .orElse(now);
                return new LeaseObservation(version, renewed.isAfter(now) ? now : renewed, now);
            }
            if (!before.version().equals(version)) {
                return new LeaseObservation(version, now, now);
            }
            Duration gap = Duration.between(before.read(), now);
            return new LeaseObservation(
                    version, gap.compareTo(MAX_READ_GAP) > 0 ? before.at().plus(gap) : before.at(), now);
        });
        return new ReleaseOwner(
                Objects.toString(lease.getSpec().getHolderIdentity(), ""),
                Optional.of(seen.at()),
                LeaseKeeper.durationOf(lease),
                Optional.empty());
    }

    /**
     * Reads the app's release record, or returns an empty record if access is forbidden. The record is only
     * informational, so the rest of the status can still be shown.
     */
    private CompletableFuture<AppRecord> record(AppKey key) {
        return orIfForbidden(
                KubeCalls.find(cluster, Kind.CONFIG_MAP, key.namespace(), ReleaseLabels.objectName(key.app()))
                        .thenApply(map -> map.map(AppRecord::of).orElse(AppRecord.NONE)),
                () -> CompletableFuture.completedFuture(AppRecord.NONE));
    }

    /** Returns the app's failing pods. Sends a list request only if some replicas are not ready. */
    private CompletableFuture<List<FailingPod>> failing(HasMetadata stable, Optional<HasMetadata> canary) {
        boolean missing = Stream.concat(Stream.of(stable), canary.stream())
                .anyMatch(each -> WorkloadFields.readyReplicas(each) < Workloads.replicas(each));
        if (!missing) {
            return CompletableFuture.completedFuture(List.of());
        }
        return orIfForbidden(
                cluster.list(Kind.POD, stable.getMetadata().getNamespace(), WorkloadFields.selector(stable))
                        .thenApply(pods -> failing(pods.items(), pod -> isOf(canary, pod))),
                () -> CompletableFuture.completedFuture(List.of()));
    }

    private List<FailingPod> failing(List<Pod> pods, Predicate<Pod> isNew) {
        return pods.stream()
                .filter(pod -> PodState.active(pod) && !PodState.ready(pod))
                .flatMap(pod -> PodDiagnosis.failing(pod, scheduler.now())
                        .map(reason -> new FailingPod(pod.getMetadata().getName(), isNew.test(pod), reason))
                        .stream())
                .limit(MAX_FAILING_PODS)
                .toList();
    }

    private static boolean isOf(Optional<HasMetadata> canary, Pod pod) {
        return canary.filter(each -> pod.getMetadata()
                        .getName()
                        .startsWith(each.getMetadata().getName() + "-"))
                .isPresent();
    }

    /**
     * Gets an object by name. If the get request is forbidden, lists the objects instead. The fallback is needed
     * because the RBAC roles of earlier versions of this tool grant only the {@code list} verb for the kinds that this
     * method reads.
     */
    private <T extends HasMetadata> CompletableFuture<Optional<T>> find(Kind<T> kind, String namespace, String name) {
        return orIfForbidden(
                KubeCalls.find(cluster, kind, namespace, name),
                () -> cluster.list(kind, namespace, Selector.EVERYTHING).thenApply(listing -> listing.items().stream()
                        .filter(each -> each.getMetadata().getName().equals(name))
                        .findFirst()));
    }

    private <T> CompletableFuture<T> orIfForbidden(
            CompletableFuture<T> call, Supplier<CompletableFuture<T>> otherwise) {
        return call.exceptionallyCompose(failure -> {
            KubeException cause = KubeCalls.cause(name(), "read", failure);
            return cause.reason() == Reason.FORBIDDEN && cause.status() == 403
                    ? otherwise.get()
                    : CompletableFuture.failedFuture(failure);
        });
    }
}
