package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.ReleaseSpecJson;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The records of a release's clusters. Each gets lines from the moment when the release begins in its cluster.
 *
 * <p>Threads: everything happens on the release's own executor.
 */
final class ClusterRecords {
    private final String release;
    private final EventPublisher publisher;
    private final List<ExcludedCluster> leftOut;
    private final List<RolloutContext> places;
    private final Executor serial;
    private final String namespace;
    private final String app;
    private final BiFunction<RolloutContext, Map<String, String>, ReleaseRecord> made;
    private final Map<String, ReleaseRecord> records = new LinkedHashMap<>();

    ClusterRecords(ReleaseStart.Result.Open open, RunningRelease.Parts parts) {
        release = open.release();
        publisher = parts.publisher();
        leftOut = open.leftOut();
        places = open.places().values().stream()
                .filter(place -> !place.isSilent())
                .toList();
        serial = parts.serial();
        ReleaseSpec spec = open.state().spec();
        namespace = spec.namespace();
        app = spec.app();
        Map<String, String> beside = beside(open, parts);
        ReleaseRecord.Pace pace = new ReleaseRecord.Pace(
                parts.engine().scheduler(), parts.engine().ids(), parts.serial());
        made = (place, kept) -> new ReleaseRecord(
                place.cluster(), spec, kept, pace, text -> publisher.say(Kind.WARNING, place.name(), 0, text));
        open.places().forEach((name, place) -> {
            ReleaseRecord record = made.apply(place, beside);
            record.leftOut(open.leftOut());
            records.put(name, record);
        });
    }

    /** Writes to the record of every cluster that answers which others are left out, if any are. */
    void tellOfThoseLeftOut() {
        if (leftOut.isEmpty()) {
            return;
        }
        places.forEach(place -> begin(place.name()));
        places.forEach(place -> open(place.name()));
        publisher.say(
                Kind.WARNING,
                "it goes on without "
                        + leftOut.stream()
                                .map(each -> each.cluster() + " (" + each.why() + ")")
                                .collect(Collectors.joining(", "))
                        + ". The next release of the app rolls back what is left there, and brings the new version");
    }

    /** What the record keeps beside the lines: the origin only if this process begins the release. */
    private static Map<String, String> beside(ReleaseStart.Result.Open open, RunningRelease.Parts parts) {
        Map<String, String> all = new TreeMap<>();
        ReleaseSpecJson.of(open.state().spec(), open.plan())
                .ifPresent(request -> all.put(ReleaseRecord.REQUEST, request));
        if (!open.attached()) {
            ReleaseOrigin origin = new ReleaseOrigin(
                    parts.hooks().by(), parts.engine().scheduler().now());
            all.put(ReleaseOrigin.KEY, origin.write(open.release()));
        }
        return all;
    }

    /** The release has locked the cluster: its record may be written. */
    void open(String cluster) {
        records.get(cluster).open();
    }

    /** The release begins in this cluster, or goes on there. */
    void begin(String cluster) {
        publisher.begin(release, cluster, records.get(cluster));
    }

    /** Finds out whether another release has begun without this cluster while the cluster was down. */
    void whoeverWentOnWithout(String cluster, Consumer<String> found) {
        places.stream().filter(place -> !place.name().equals(cluster)).forEach(place -> ExcludedCluster.in(
                        place.cluster(), namespace, app)
                .thenAccept(notes -> serial.execute(() -> {
                    if (notes.stream().anyMatch(note -> note.is(cluster, release))) {
                        found.accept("another release has begun without " + cluster
                                + " while that was down; the next one brings it along");
                    }
                })));
    }

    /**
     * Ends the records: clusters in which the release has ended are no longer left out. After a rollback, clusters that
     * were not changed get the line too: the next rollback may find only them reachable, and without the line it would
     * go one version too far.
     */
    void end(FleetState state) {
        if (state.intent() == Intent.BACK) {
            places.stream()
                    .filter(place -> state.standing(place.name()).stage() == Stage.UNTOUCHED)
                    .filter(place -> !state.standing(place.name()).unreachable())
                    .forEach(place -> {
                        // another release may have begun there: keep its specification
                        ReleaseRecord record = made.apply(place, Map.of());
                        record.open();
                        publisher.begin(release, place.name(), record);
                    });
        }
        var ended = state.standings().values().stream()
                .filter(each -> each.stage() == Stage.NEW || each.stage() == Stage.OLD)
                .map(RolloutProgress::cluster)
                .collect(Collectors.toSet());
        records.values().forEach(each -> each.back(ended));
    }
}
