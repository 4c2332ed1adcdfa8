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
import io.jenkins.plugins.greyrelease.release.cluster.LeaseKeeper;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.snapshot.PodTrouble;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads apps in one cluster. Asked again and again, it knows a Lease that does not change, whatever the clocks say.
 * Thread-safe.
 */
final class ClusterReader {
    private static final Kind<HasMetadata> KIND = WorkloadStrategies.DEFAULT.kind();
    private static final LabelSelector RELEASED = new LabelSelectorBuilder()
            .addNewMatchExpression()
            .withKey(ReleaseLabels.RELEASE)
            .withOperator("Exists")
            .endMatchExpression()
            .build();
    /** More pods that fail say nothing new. */
    private static final int MOST_PODS = 5;
    /** A cluster that told nothing for so long did not answer, and nobody could renew a Lease in it. */
    private static final Duration GAP = Duration.ofSeconds(5);

    private final FleetMember member;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Map<AppKey, Seen> leases = new ConcurrentHashMap<>();

    /** A Lease, when its last change was made or seen, and when it was read. */
    private record Seen(String version, Instant at, Instant read) {}

    ClusterReader(FleetMember member, Scheduler scheduler) {
        this.member = member;
        this.cluster = member.cluster();
        this.scheduler = scheduler;
    }

    String name() {
        return member.name();
    }

    /** One app; none if it is not there. */
    CompletableFuture<List<AppReading>> app(AppKey key) {
        if (!member.allows(key.namespace())) {
            return CompletableFuture.completedFuture(List.of());
        }
        return find(KIND, key.namespace(), key.app()).thenCompose(found -> {
            String release = found.map(each -> Workloads.label(each, ReleaseLabels.RELEASE))
                    .orElse("");
            CompletableFuture<Optional<HasMetadata>> canary = release.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : find(KIND, key.namespace(), canary(found.get(), release));
            return canary.thenCompose(second -> Futures.all(
                    found.stream().map(stable -> reading(stable, second)).toList()));
        });
    }

    /** All apps that a release has locked, in the namespaces that the fleet names, or everywhere. */
    CompletableFuture<List<AppReading>> underWay() {
        return Asked.list(member, KIND, RELEASED)
                .thenCompose(all -> Futures.all(all.stream()
                        .filter(each -> !Workloads.isCanary(each))
                        .map(stable -> reading(stable, canary(stable, all)))
                        .toList()));
    }

    /** What the record says of these apps. */
    CompletableFuture<Map<AppKey, AppRecord>> records(Set<AppKey> apps) {
        List<AppKey> keys = List.copyOf(apps);
        return Futures.all(keys.stream().map(this::record).toList())
                .thenApply(records ->
                        IntStream.range(0, keys.size()).boxed().collect(Collectors.toMap(keys::get, records::get)));
    }

    /** The names of all apps in a namespace, for somebody who has mistyped one. */
    CompletableFuture<List<AppKey>> names() {
        return Asked.list(member, KIND, Selector.EVERYTHING)
                .thenApply(all -> all.stream().map(AppKey::of).toList());
    }

    private static String canary(HasMetadata stable, String release) {
        return stable.getMetadata().getName() + "-" + release;
    }

    private static Optional<HasMetadata> canary(HasMetadata stable, List<HasMetadata> all) {
        String name = canary(stable, Workloads.label(stable, ReleaseLabels.RELEASE));
        return all.stream()
                .filter(each -> each.getMetadata().getName().equals(name))
                .filter(each -> Objects.equals(
                        each.getMetadata().getNamespace(), stable.getMetadata().getNamespace()))
                .findFirst();
    }

    private CompletableFuture<AppReading> reading(HasMetadata stable, Optional<HasMetadata> canary) {
        AppKey key = AppKey.of(stable);
        CompletableFuture<AppRecord> record = record(key);
        CompletableFuture<List<FailingPod>> failing = failing(stable, canary);
        return find(Kind.LEASE, key.namespace(), ReleaseLabels.own(key.app()))
                .thenApply(lease -> lease.map(each -> driver(key, each)).orElse(Driver.NONE))
                .thenCombine(record, (driver, lines) -> new AppReading(stable, canary, driver, lines, List.of()))
                .thenCombine(
                        failing,
                        (app, pods) -> new AppReading(app.stable(), app.canary(), app.driver(), app.record(), pods));
    }

    private Driver driver(AppKey key, Lease lease) {
        String version = lease.getMetadata().getResourceVersion();
        Instant now = scheduler.now();
        Seen seen = leases.compute(key, (same, before) -> {
            if (before == null) {
                // nothing but the clock of the driver says how old it is
                Instant renewed = Optional.ofNullable(lease.getSpec().getRenewTime())
                        .map(time -> time.toInstant())
                        .orElse(now);
                return new Seen(version, renewed.isAfter(now) ? now : renewed, now);
            }
            if (!before.version().equals(version)) {
                return new Seen(version, now, now);
            }
            Duration gap = Duration.between(before.read(), now);
            return new Seen(version, gap.compareTo(GAP) > 0 ? before.at().plus(gap) : before.at(), now);
        });
        return new Driver(
                Objects.toString(lease.getSpec().getHolderIdentity(), ""),
                Optional.of(seen.at()),
                LeaseKeeper.durationOf(lease),
                Optional.empty());
    }

    /** No decision depends on the record: who may not read it sees the rest. */
    private CompletableFuture<AppRecord> record(AppKey key) {
        return orIfForbidden(
                KubeCalls.find(cluster, Kind.CONFIG_MAP, key.namespace(), ReleaseLabels.own(key.app()))
                        .thenApply(map -> map.map(AppRecord::of).orElse(AppRecord.NONE)),
                () -> CompletableFuture.completedFuture(AppRecord.NONE));
    }

    /** Pods are looked at only where some are missing. */
    private CompletableFuture<List<FailingPod>> failing(HasMetadata stable, Optional<HasMetadata> canary) {
        boolean missing = Stream.concat(Stream.of(stable), canary.stream())
                .anyMatch(each -> WorkloadFields.readyReplicas(each) < Workloads.replicas(each));
        if (!missing) {
            return CompletableFuture.completedFuture(List.of());
        }
        return orIfForbidden(
                cluster.list(Kind.POD, stable.getMetadata().getNamespace(), WorkloadFields.selector(stable))
                        .thenApply(pods -> pods.items().stream()
                                .filter(pod -> PodState.active(pod) && !PodState.ready(pod))
                                .flatMap(pod -> PodTrouble.failing(pod, scheduler.now())
                                        .map(why ->
                                                new FailingPod(pod.getMetadata().getName(), isOf(canary, pod), why))
                                        .stream())
                                .limit(MOST_PODS)
                                .toList()),
                () -> CompletableFuture.completedFuture(List.of()));
    }

    private static boolean isOf(Optional<HasMetadata> canary, Pod pod) {
        return canary.filter(each -> pod.getMetadata()
                        .getName()
                        .startsWith(each.getMetadata().getName() + "-"))
                .isPresent();
    }

    /** Roles of earlier versions allow to list these kinds, and not to get one object. */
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
