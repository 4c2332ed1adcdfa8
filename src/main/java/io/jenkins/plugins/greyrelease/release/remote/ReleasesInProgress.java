package io.jenkins.plugins.greyrelease.release.remote;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.ReleaseSpecJson;
import io.jenkins.plugins.greyrelease.release.state.WorkloadLookup;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The in-progress releases of an app, read from the clusters.
 *
 * @param locked clusters whose workload is locked by a release, in fleet order
 * @param owned clusters in which a release has finished, although that release is still running elsewhere. A command
 *     label in these clusters still reaches the release's owner
 * @param missed clusters that were excluded from a release but still have its labels
 * @param others clusters that have the app but no release in progress
 * @param unreachable the errors of clusters that could not be read
 */
public record ReleasesInProgress(
        List<Locked> locked,
        List<Locked> owned,
        List<Locked> missed,
        List<String> others,
        List<KubeException> unreachable) {
    /** The holder of the Lease: {@code <process>/<release>}. */
    private static final Pattern HOLDER = Pattern.compile(".+/([a-z][a-z0-9]{4})");

    /** How long to wait for the remaining clusters once a release has been found. */
    private static final Duration SLOW_CLUSTER_WAIT = Duration.ofSeconds(2);

    public ReleasesInProgress {
        locked = List.copyOf(locked);
        owned = List.copyOf(owned);
        missed = List.copyOf(missed);
        others = List.copyOf(others);
        unreachable = List.copyOf(unreachable);
    }

    /**
     * A cluster in which the release is in progress.
     *
     * @param release the release ID
     * @param rollsBack whether the labels record a rollback
     * @param paused the human-readable pause reason from the labels; empty if not paused
     * @param request the release specification from the release record; empty unless the record has a specification
     *     that matches the plan label
     * @param ended whether the release has finished in this cluster. If so, the labels are gone, and only the Lease
     *     shows that the release still has an owner
     * @param group the ID of the release group that the app is a member of; empty if there is none
     */
    public record Locked(
            FleetMember member,
            WorkloadKind kind,
            String release,
            boolean rollsBack,
            String paused,
            Optional<ReleaseSpec> request,
            boolean ended,
            String group) {}

    /** Returns the distinct release IDs. Releases in different clusters can run concurrently. */
    public List<String> releases() {
        return locked.stream().map(Locked::release).distinct().toList();
    }

    /**
     * Returns the clusters of one release. The list comes from the specification in the release record. If no record
     * has the specification, the locked clusters are returned.
     */
    public List<String> clusters(String release) {
        List<Locked> ofRelease =
                locked.stream().filter(each -> each.release().equals(release)).toList();
        return ofRelease.stream()
                .flatMap(each -> each.request().stream())
                .findFirst()
                .map(ReleaseSpec::clusters)
                .orElseGet(() ->
                        ofRelease.stream().map(each -> each.member().name()).toList());
    }

    /** Returns why the release is paused, or an empty string if it is not. */
    public String paused() {
        return locked.stream()
                .map(Locked::paused)
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Whether the labels of any cluster record a rollback. */
    public boolean rollsBack() {
        return locked.stream().anyMatch(Locked::rollsBack);
    }

    /** The specification, if the record of any cluster has it. */
    public Optional<ReleaseSpec> request() {
        return locked.stream().flatMap(each -> each.request().stream()).findFirst();
    }

    /** Finds the releases of an app whose kind is not known. */
    public static CompletableFuture<ReleasesInProgress> find(
            Fleet fleet, String namespace, String app, Scheduler scheduler) {
        return find(fleet, namespace, app, Optional.empty(), scheduler);
    }

    /**
     * Reads all clusters of the fleet that allow releases in this namespace. Once a release is found, the search does
     * not wait for slow clusters of that release, because the caller may need to send an urgent rollback command. The
     * future never fails with a KubeException.
     *
     * @param kind the kind of the app's workload; if empty, the workload is found by its name
     */
    public static CompletableFuture<ReleasesInProgress> find(
            Fleet fleet, String namespace, String app, Optional<WorkloadKind> kind, Scheduler scheduler) {
        Map<String, CompletableFuture<ClusterData>> requests = new LinkedHashMap<>();
        Map<String, FleetMember> members = new LinkedHashMap<>();
        fleet.members().stream().filter(member -> member.allows(namespace)).forEach(member -> {
            members.put(member.name(), member);
            requests.put(member.name(), query(member, namespace, app, kind));
        });
        CompletableFuture<Void> enough = new CompletableFuture<>();
        requests.values()
                .forEach(each -> each.thenAccept(answer -> {
                    if (!answer.release().isEmpty()) {
                        scheduler.after(SLOW_CLUSTER_WAIT, () -> {
                            boolean known = requests.entrySet().stream()
                                    .filter(other -> !other.getValue().isDone())
                                    .allMatch(other -> answer.clusters().contains(other.getKey()));
                            if (known) {
                                enough.complete(null);
                            }
                        });
                    }
                }));
        return CompletableFuture.anyOf(
                        enough, CompletableFuture.allOf(requests.values().toArray(new CompletableFuture<?>[0])))
                .thenApply(done -> classify(requests.entrySet().stream()
                        .map(each -> each.getValue().getNow(timedOut(members.get(each.getKey()), operation(app, kind))))
                        .toList()));
    }

    /**
     * The data read from one cluster.
     *
     * @param record the app's record, if any
     * @param holder the holder of the app's Lease; empty if there is none
     */
    private record ClusterData(
            FleetMember member,
            Optional<HasMetadata> stable,
            Optional<ConfigMap> record,
            String holder,
            Optional<KubeException> failure) {

        String label(String key) {
            return stable.map(each -> Workloads.label(each, key)).orElse("");
        }

        Optional<WorkloadKind> kind() {
            return stable.flatMap(WorkloadKind::of);
        }

        boolean isLocked() {
            return !label(ReleaseLabels.RELEASE).isEmpty();
        }

        /**
         * Returns the ID of the release that has locked the app. If the app is not locked, returns the ID of the
         * release that still holds the Lease, or an empty string if no release does.
         */
        String release() {
            Matcher matcher = HOLDER.matcher(holder);
            if (isLocked()) {
                return label(ReleaseLabels.RELEASE);
            }
            return stable.isPresent() && matcher.matches() ? matcher.group(1) : "";
        }

        List<String> clusters() {
            return record.map(ReleaseSpecJson::clusters).orElse(List.of());
        }

        Locked locked() {
            return new Locked(
                    member,
                    kind().orElseThrow(),
                    release(),
                    ReleasePhase.of(label(ReleaseLabels.PHASE)) == ReleasePhase.BACK_ALL,
                    PauseReason.read(label(ReleaseLabels.PAUSED))
                            .map(PauseReason::describe)
                            .orElse(""),
                    isLocked() ? ReleaseSpecJson.in(record, label(ReleaseLabels.PLAN)) : Optional.empty(),
                    !isLocked(),
                    label(ReleaseLabels.GROUP));
        }
    }

    private static String operation(String app, Optional<WorkloadKind> kind) {
        return "read " + kind.orElse(WorkloadKind.DEPLOYMENT).kind().named(app);
    }

    private static ClusterData timedOut(FleetMember member, String operation) {
        String reason = "no response within " + SLOW_CLUSTER_WAIT.toSeconds() + " s";
        return failed(member, new KubeException(member.name(), operation, Reason.TIMEOUT, 0, reason));
    }

    private static ClusterData failed(FleetMember member, KubeException cause) {
        return new ClusterData(member, Optional.empty(), Optional.empty(), "", Optional.of(cause));
    }

    private static CompletableFuture<ClusterData> query(
            FleetMember member, String namespace, String app, Optional<WorkloadKind> kind) {
        Cluster cluster = member.cluster();
        String own = ReleaseLabels.objectName(app);
        CompletableFuture<Optional<ConfigMap>> record = KubeCalls.find(cluster, Kind.CONFIG_MAP, namespace, own);
        CompletableFuture<String> holder = KubeCalls.find(cluster, Kind.LEASE, namespace, own)
                .thenApply(lease -> lease.map(Lease::getSpec)
                        .map(spec -> spec.getHolderIdentity())
                        .orElse(""));
        return WorkloadLookup.find(cluster, namespace, app, kind)
                .thenCompose(stable -> record.thenCombine(
                        holder, (found, who) -> new ClusterData(member, stable, found, who, Optional.empty())))
                .exceptionally(
                        failure -> failed(member, KubeCalls.cause(member.name(), operation(app, kind), failure)));
    }

    private static ReleasesInProgress classify(List<ClusterData> results) {
        List<ExcludedCluster> excluded = results.stream()
                .flatMap(each -> each.record().stream())
                .flatMap(record -> ExcludedCluster.in(record).stream())
                .toList();
        Predicate<ClusterData> missed = answer -> excluded.stream()
                .anyMatch(each -> each.is(answer.member().name(), answer.label(ReleaseLabels.RELEASE)));
        List<ClusterData> locks = results.stream().filter(ClusterData::isLocked).toList();
        List<ClusterData> others = results.stream()
                .filter(each -> each.stable().isPresent() && !each.isLocked())
                // A workload of another kind only shares the name of the app that is being released.
                .filter(each -> locks.isEmpty()
                        || locks.stream().anyMatch(lock -> lock.kind().equals(each.kind())))
                .toList();
        return new ReleasesInProgress(
                locks.stream().filter(missed.negate()).map(ClusterData::locked).toList(),
                others.stream()
                        .filter(each -> !each.release().isEmpty())
                        .map(ClusterData::locked)
                        .toList(),
                locks.stream().filter(missed).map(ClusterData::locked).toList(),
                others.stream().map(each -> each.member().name()).toList(),
                results.stream().flatMap(each -> each.failure().stream()).toList());
    }
}
