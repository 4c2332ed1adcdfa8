package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a failover's clusters at planning time. In a failover, pods move from the {@code from} clusters to the
 * {@code to} clusters. In a failback, they move in the opposite direction.
 *
 * @param givers the reachable clusters that pods leave
 * @param unreachableGivers the error for each unreachable cluster that pods would leave, by cluster name
 * @param receivers the reachable clusters in which pods may start
 * @param unreachableReceivers the error for each unreachable cluster in which pods could start, by cluster name
 */
record SiteSurvey(
        FailoverScope scope,
        boolean isReturn,
        List<SiteSnapshot> givers,
        SortedMap<String, String> unreachableGivers,
        List<SiteSnapshot> receivers,
        SortedMap<String, String> unreachableReceivers) {

    /** The number of failed reads after which a cluster counts as unreachable. */
    private static final int ATTEMPTS = 3;

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(3);

    SiteSurvey {
        givers = List.copyOf(givers);
        unreachableGivers = Collections.unmodifiableSortedMap(new TreeMap<>(unreachableGivers));
        receivers = List.copyOf(receivers);
        unreachableReceivers = Collections.unmodifiableSortedMap(new TreeMap<>(unreachableReceivers));
    }

    List<String> giverNames() {
        return names(isReturn ? scope.to() : scope.from());
    }

    List<String> receiverNames() {
        return names(isReturn ? scope.from() : scope.to());
    }

    private static List<String> names(List<FleetMember> members) {
        return members.stream().map(FleetMember::name).toList();
    }

    Optional<SiteSnapshot> giver(String name) {
        return givers.stream().filter(site -> site.cluster().equals(name)).findFirst();
    }

    /** Returns the app's state in each target cluster that has the app's Deployment. */
    List<AppSite> receiving(AppKey app) {
        return receivers.stream().flatMap(site -> site.app(app).stream()).toList();
    }

    /** Returns the release that has locked the app in this cluster, if that release waits for a freeze. */
    Optional<WaitingRelease> waitingRelease(AppSite site) {
        AppKey app = AppKey.of(site.deployment());
        return WaitingRelease.in(site, sites().flatMap(each -> each.app(app).stream()));
    }

    /** Returns the selected apps that exist in at least one reachable cluster. */
    SortedSet<AppKey> apps() {
        return sites().flatMap(site -> site.apps().keySet().stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the app's priority in the given source cluster. If the app was not found in that cluster, returns the
     * app's highest priority in any cluster.
     */
    int priority(AppKey app, String giver) {
        return giver(giver)
                .filter(site -> site.apps().containsKey(app))
                .map(Stream::of)
                .orElseGet(this::sites)
                .filter(site -> site.apps().containsKey(app))
                .mapToInt(site -> site.priority(site.apps().get(app)))
                .max()
                .orElse(0);
    }

    /** The errors of all unreachable clusters. */
    List<String> errors() {
        return Stream.concat(unreachableGivers.values().stream(), unreachableReceivers.values().stream())
                .toList();
    }

    /** The selected namespaces in which no reachable cluster has a workload. */
    List<String> unknownNamespaces() {
        return scope.namespaces().stream()
                .filter(namespace ->
                        sites().noneMatch(site -> site.inventory().namespaces().contains(namespace)))
                .toList();
    }

    /** Returns the app names that the user specified but that do not exist in any reachable cluster. */
    List<String> unknownApps() {
        SortedSet<AppKey> known = apps();
        return scope.apps().stream()
                .filter(name -> known.stream().noneMatch(app -> FailoverScope.matches(app, name)))
                .toList();
    }

    /**
     * Returns the highest {@link FailoverRank} that earlier failover runs have recorded in the labels of the selected
     * apps. To take precedence over those runs, a new failover run needs a higher rank.
     */
    FailoverRank lastTurn() {
        return sites().flatMap(site -> site.apps().keySet().stream().flatMap(app -> site.app(app).stream()))
                .flatMap(site -> site.recorded().claims().values().stream())
                .max(Comparator.naturalOrder())
                .orElse(FailoverRank.NONE);
    }

    private Stream<SiteSnapshot> sites() {
        return Stream.concat(givers.stream(), receivers.stream());
    }

    /** @param error why the cluster is unreachable; empty if it was read */
    private record ClusterResult(String cluster, Optional<SiteSnapshot> site, String error) {}

    /**
     * Reads all clusters.
     *
     * @return a future that fails with a {@link KubeException} if a cluster rejects a request
     */
    static CompletableFuture<SiteSurvey> of(
            FailoverScope scope, boolean isReturn, Registries registries, Scheduler scheduler) {
        ImageSources images = new ImageSources(registries, scheduler);
        var givers = Futures.all((isReturn ? scope.to() : scope.from())
                .stream()
                        .map(member ->
                                readWithRetries(member, () -> new SiteReader(member, scope).giver(), scheduler, 1))
                        .toList());
        var receivers = Futures.all((isReturn ? scope.from() : scope.to())
                .stream()
                        .map(member -> readWithRetries(
                                member, () -> new SiteReader(member, scope).receiver(images), scheduler, 1))
                        .toList());
        return givers.thenCombine(
                receivers,
                (giving, receiving) -> new SiteSurvey(
                        scope, isReturn, read(giving), errors(giving), read(receiving), errors(receiving)));
    }

    private static List<SiteSnapshot> read(List<ClusterResult> results) {
        return results.stream().flatMap(answer -> answer.site().stream()).toList();
    }

    private static SortedMap<String, String> errors(List<ClusterResult> results) {
        SortedMap<String, String> errors = new TreeMap<>();
        results.stream()
                .filter(answer -> answer.site().isEmpty())
                .forEach(answer -> errors.put(answer.cluster(), answer.error()));
        return errors;
    }

    private static CompletableFuture<ClusterResult> readWithRetries(
            FleetMember member, Supplier<CompletableFuture<SiteSnapshot>> read, Scheduler scheduler, int attempt) {
        return read.get()
                .thenApply(site -> new ClusterResult(member.name(), Optional.of(site), ""))
                .exceptionallyCompose(failure -> {
                    KubeException cause = KubeCalls.cause(member.name(), "read apps and nodes", failure);
                    if (!cause.passing()) {
                        return CompletableFuture.failedFuture(cause);
                    }
                    if (attempt == ATTEMPTS) {
                        return CompletableFuture.completedFuture(
                                new ClusterResult(member.name(), Optional.empty(), cause.getMessage()));
                    }
                    CompletableFuture<ClusterResult> retry = new CompletableFuture<>();
                    scheduler.after(
                            RETRY_INTERVAL,
                            () -> Futures.pass(readWithRetries(member, read, scheduler, attempt + 1), retry));
                    return retry;
                });
    }
}
