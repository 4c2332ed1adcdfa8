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
 * Manages the records of a release's clusters. Each record receives lines once the release starts in its cluster.
 *
 * <p>Confined to the release's executor.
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

    /** Writes the excluded clusters, if any, to the record of every reachable cluster. */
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

    /**
     * Returns the data that the record stores besides its lines. The origin is included only if this process starts the
     * release.
     */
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

    /** Allows writes to a cluster's record, once the release has locked the cluster. */
    void open(String cluster) {
        records.get(cluster).open();
    }

    /** Called when the release starts or resumes in this cluster. */
    void begin(String cluster) {
        publisher.begin(release, cluster, records.get(cluster));
    }

    /** Checks whether another release has started without this cluster while it was down. */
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
     * Finalizes the records, so that clusters in which the release has ended are no longer listed as excluded. After a
     * rollback, unchanged clusters also get the final line. The next rollback may be able to reach only those clusters,
     * and without the line it would roll back one version too far.
     */
    void end(FleetState state) {
        if (state.intent() == Intent.BACK) {
            places.stream()
                    .filter(place -> state.standing(place.name()).stage() == Stage.UNTOUCHED)
                    .filter(place -> !state.standing(place.name()).unreachable())
                    .forEach(place -> {
                        // Another release may have started in this cluster, so keep its specification.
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
