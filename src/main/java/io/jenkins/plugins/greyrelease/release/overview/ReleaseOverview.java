package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Pods;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading.Outage;
import io.jenkins.plugins.greyrelease.release.overview.Waiting.Reason;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.GroupDetails;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A release in progress, combined from the state of all its clusters.
 *
 * @param release the release ID
 * @param from images of the old version; empty if unknown
 * @param to images of the new version; empty if unknown
 * @param origin who started the release and when; empty if unknown
 * @param owner the process that owns the release
 * @param waiting what the release is waiting for
 * @param clusters in release order
 * @param workloads the other workloads that are released with the app
 */
public record ReleaseOverview(
        String release,
        AppKey key,
        WorkloadKind kind,
        List<String> from,
        List<String> to,
        Optional<ReleaseOrigin> origin,
        ReleaseOwner owner,
        Waiting waiting,
        List<ClusterProgress> clusters,
        List<String> workloads,
        Optional<GroupDetails> group) {
    public ReleaseOverview {
        from = List.copyOf(from);
        to = List.copyOf(to);
        workloads = List.copyOf(workloads);
        clusters = List.copyOf(clusters);
    }

    /** A locked app and the cluster that it runs in. */
    private record LockedApp(ClusterReading cluster, AppReading app) {}

    /** Returns all releases found in these clusters, sorted by app. */
    public static List<ReleaseOverview> of(List<ClusterReading> clusters, Instant now) {
        Map<List<Object>, List<LockedApp>> releases = new LinkedHashMap<>();
        clusters.forEach(cluster -> cluster.apps().stream()
                .filter(app ->
                        !app.release().isEmpty() && cluster.apps().stream().noneMatch(app::follows))
                .forEach(app -> releases.computeIfAbsent(List.of(app.key(), app.release()), none -> new ArrayList<>())
                        .add(new LockedApp(cluster, app))));
        return releases.values().stream()
                .map(places -> of(places, clusters, now))
                .sorted(Comparator.comparing(ReleaseOverview::key))
                .toList();
    }

    private static ReleaseOverview of(List<LockedApp> places, List<ClusterReading> clusters, Instant now) {
        AppReading first = places.get(0).app();
        String release = first.release();
        Set<String> names = new LinkedHashSet<>();
        places.forEach(place -> names.addAll(clusters(place.app().record(), release)));
        places.forEach(place -> names.add(place.cluster().cluster()));
        List<ClusterProgress> progress = names.stream()
                .map(name -> clusters.stream()
                        .filter(each -> each.cluster().equals(name))
                        .findFirst()
                        .map(reading -> progress(reading, first.key(), release))
                        .orElseGet(() -> ClusterProgress.without(name, Stage.UNSEEN, Optional.empty())))
                .toList();
        ReleaseOwner owner = describeOwner(places, release);
        List<ReleaseStartDetails> beginnings = places.stream()
                .flatMap(place -> ReleaseStartDetails.in(place.app().events()).stream())
                .toList();
        return new ReleaseOverview(
                release,
                first.key(),
                first.kind(),
                beginnings.stream()
                        .map(ReleaseStartDetails::from)
                        .filter(images -> !images.isEmpty())
                        .findFirst()
                        .orElseGet(first::images),
                beginnings.stream()
                        .map(ReleaseStartDetails::to)
                        .findFirst()
                        .or(() -> first.canary().map(ReleaseOverview::images))
                        .orElse(List.of()),
                // To find out who started the release, search the release records of all clusters. Some records can
                // lack that information, because a process that resumes a release does not write it.
                Stream.concat(
                                places.stream().map(place -> place.app().record()),
                                clusters.stream()
                                        .map(cluster -> cluster.records().getOrDefault(first.key(), AppRecord.NONE)))
                        .flatMap(record -> record.origin(release).stream())
                        .findFirst(),
                owner,
                waiting(owner, progress, now),
                progress,
                ReleaseStartDetails.workloadsIn(
                        places.stream().map(place -> place.app().events())),
                GroupDetails.in(places.stream()
                        .flatMap(place -> place.app().events().stream())
                        .toList()));
    }

    /**
     * Returns the names of the release's clusters. Returns an empty list if the release record still describes an
     * earlier release.
     */
    static List<String> clusters(AppRecord record, String release) {
        return record.of(release).isEmpty() ? List.of() : record.clusters();
    }

    private static List<String> images(HasMetadata workload) {
        return PodImages.of(WorkloadFields.template(workload));
    }

    private static ClusterProgress progress(ClusterReading cluster, AppKey key, String release) {
        return cluster.apps().stream()
                .filter(app -> app.key().equals(key) && app.release().equals(release))
                .findFirst()
                .map(app -> locked(cluster, app))
                .orElseGet(() ->
                        ClusterProgress.without(cluster.cluster(), ended(cluster, key, release), cluster.outage()));
    }

    private static Pods pods(HasMetadata workload) {
        return new Pods(Workloads.replicas(workload), WorkloadFields.readyReplicas(workload));
    }

    private static ClusterProgress locked(ClusterReading cluster, AppReading app) {
        Pods stable = pods(app.stable());
        Optional<Pods> canary = app.canary().map(ReleaseOverview::pods);
        // Once the stable Deployment starts to adopt the canary's ReplicaSet, no old pods are left. After the canary is
        // deleted, the stable Deployment's pods are the new pods. Only a held Deployment still has old pods.
        FinishStep step = FinishStep.of(Workloads.label(app.stable(), ReleaseLabels.STEP));
        boolean handsOver = step == FinishStep.HANDOVER || step == FinishStep.DONE;
        Pods newPods = canary.orElse(handsOver ? stable : Pods.NONE);
        Pods oldPods = stable;
        if (app.kind().updatesInPlace()) {
            newPods = app.inPlace().map(InPlaceProgress::newPods).orElse(Pods.NONE);
            oldPods = app.inPlace().map(InPlaceProgress::oldPods).orElse(Pods.NONE);
        } else if (Workloads.isRecreated(app.stable())) {
            newPods = stable;
            oldPods = Pods.NONE;
        } else if (handsOver) {
            oldPods = app.origin().map(each -> pods(each.object())).orElse(Pods.NONE);
        }
        return new ClusterProgress(
                cluster.cluster(),
                Stage.UNDER_WAY,
                app.batch(),
                app.events().stream()
                        .flatMap(event -> ReleaseStartDetails.in(event).stream())
                        .map(ReleaseStartDetails::batches)
                        .findFirst()
                        .orElse(0),
                newPods,
                oldPods,
                Optional.of(WaitingFor.in(app)),
                cluster.outage(),
                app.failing());
    }

    /**
     * Returns the stage of a cluster that is not locked. The release has either ended there or not started yet. If the
     * cluster is unreachable, the stage is unknown.
     */
    private static Stage ended(ClusterReading cluster, AppKey key, String release) {
        return end(cluster.records().getOrDefault(key, AppRecord.NONE), release)
                .orElse(cluster.outage().isPresent() ? Stage.UNSEEN : Stage.TO_COME);
    }

    /** Returns the final stage of a release in this record's cluster, or empty if it has not ended there. */
    static Optional<Stage> end(AppRecord record, String release) {
        return record.of(release).stream()
                .filter(event -> event.is(Kind.CLUSTER_DONE, Kind.ROLLED_BACK))
                .reduce((before, last) -> last)
                .map(event -> event.is(Kind.CLUSTER_DONE) ? Stage.NEW : Stage.OLD);
    }

    /** Returns the owner of the release. Each cluster has its own Lease, so the most recently renewed Lease is used. */
    private static ReleaseOwner describeOwner(List<LockedApp> places, String release) {
        return places.stream()
                .map(place -> place.cluster()
                        .outage()
                        .map(outage -> place.app().owner().withUnreachableSince(outage.since()))
                        .orElseGet(() -> place.app().owner()))
                .filter(owner -> !owner.holder().isEmpty())
                .max(Comparator.comparing((ReleaseOwner releaseOwner) ->
                                releaseOwner.holder().endsWith("/" + release))
                        .thenComparing(driver -> driver.lastRenewal().orElse(Instant.EPOCH)))
                .orElse(ReleaseOwner.NONE);
    }

    private static Waiting waiting(ReleaseOwner owner, List<ClusterProgress> clusters, Instant now) {
        ReleaseOwner.State state = owner.state(now);
        if (state == ReleaseOwner.State.NONE) {
            // It is normal for a process to exit after pausing a release.
            return clusters.stream()
                    .flatMap(cluster -> cluster.waiting().stream())
                    .filter(waits -> waits.reason() == Reason.PAUSED)
                    .findFirst()
                    .map(pause -> new Waiting(
                            Reason.DRIVER,
                            pause.since(),
                            "no process is running the release: " + pause.text(),
                            pause.text()))
                    .orElseGet(() -> new Waiting(Reason.DRIVER, Optional.empty(), "no process is running the release"));
        }
        if (state == ReleaseOwner.State.DEAD) {
            return new Waiting(
                    Reason.DRIVER,
                    owner.lastRenewal(),
                    "no process is running the release: its owner " + owner.process() + " has died");
        }
        Waiting first = clusters.stream()
                .filter(cluster -> cluster.stage() == Stage.UNDER_WAY)
                .map(cluster -> cluster.outage()
                        .map(outage -> unreachable(cluster, outage, now))
                        .orElseGet(() -> cluster.waiting()
                                .map(waits -> new Waiting(
                                        waits.reason(),
                                        waits.since(),
                                        waits.reason() == Reason.PAUSED
                                                ? waits.text()
                                                : cluster.cluster() + ": " + waits.text(),
                                        waits.text()))
                                .orElseThrow()))
                .min(Comparator.comparing(Waiting::reason)
                        .thenComparing(waits -> waits.since().orElse(Instant.MAX)))
                .orElseThrow();
        // If the reachable clusters have finished their part of the batch and another cluster is unreachable, report
        // that the release is waiting for the unreachable cluster.
        boolean idle = first.reason() == Reason.CHECK_TO_COME || first.reason() == Reason.TURN;
        return !idle
                ? first
                : clusters.stream()
                        .filter(cluster -> cluster.stage() == Stage.UNSEEN)
                        .flatMap(cluster ->
                                cluster
                                        .outage()
                                        .map(clusterOutage -> unreachable(cluster, clusterOutage, now))
                                        .stream())
                        .findFirst()
                        .orElse(first);
    }

    private static Waiting unreachable(ClusterProgress cluster, Outage outage, Instant now) {
        return new Waiting(Reason.CLUSTER, outage.known(now), cluster.cluster() + " is unreachable");
    }

    /** Returns the app as {@code --app} accepts it. */
    public String title() {
        return key.describe(kind);
    }

    /** How many clusters are in this stage. */
    public long count(Stage stage) {
        return clusters.stream().filter(each -> each.stage() == stage).count();
    }
}
