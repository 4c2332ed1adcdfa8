package io.jenkins.plugins.greyrelease.release.overview;

import io.jenkins.plugins.greyrelease.release.Release.ApprovalNote;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseBeginning;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A release as the records of its clusters tell it together.
 *
 * @param release its id
 * @param begun its first line: when it began, unless older lines are gone
 * @param by who asked for it; empty: not known
 * @param what images and plan; empty: its first lines are gone
 * @param clusters how it stands or ended in each cluster that it has changed
 * @param deeds what people did meanwhile: votes, pauses, promotions, rollbacks
 * @param end how it ended; empty: it has not, or the record does not say
 */
public record PastRelease(
        String release,
        AppKey key,
        Instant begun,
        String by,
        Optional<ReleaseBeginning> what,
        Map<String, Stage> clusters,
        List<Deed> deeds,
        Optional<End> end) {

    public PastRelease {
        clusters = Map.copyOf(clusters);
        deeds = List.copyOf(deeds);
    }

    /** When the last thing happened that this tells; the end of time while it is under way. */
    Instant last() {
        if (clusters.containsValue(Stage.UNDER_WAY)) {
            return Instant.MAX;
        }
        return Stream.of(
                        Stream.of(begun),
                        deeds.stream().map(Deed::at),
                        end.stream().map(End::at))
                .flatMap(times -> times)
                .max(Instant::compareTo)
                .orElseThrow();
    }

    /** What a person did. */
    public record Deed(Instant at, Message message) {

        /** The English text. */
        public String text() {
            return message.text();
        }
    }

    /**
     * The end of a release.
     *
     * @param outcome such as {@code rolled-back}
     * @param message the reason; empty if it was simply released
     */
    public record End(Instant at, String outcome, Message message) {

        /** The reason in English. */
        public String reason() {
            return message.text();
        }
    }

    /** A line, and the cluster whose record has it. */
    private record Line(String cluster, RecordedEvent event) {}

    /**
     * All releases in the records of an app, the oldest first.
     *
     * @param records by cluster
     */
    public static List<PastRelease> of(AppKey key, Map<String, AppRecord> records) {
        Map<String, List<Line>> releases = new LinkedHashMap<>();
        records.forEach((cluster, record) -> record.events().stream()
                .filter(event -> !event.release().isEmpty())
                .forEach(event -> releases.computeIfAbsent(event.release(), none -> new ArrayList<>())
                        .add(new Line(cluster, event))));
        return releases.entrySet().stream()
                .map(each -> of(key, each.getKey(), each.getValue(), records))
                .sorted(Comparator.comparing(PastRelease::begun))
                .toList();
    }

    private static PastRelease of(AppKey key, String release, List<Line> lines, Map<String, AppRecord> records) {
        List<RecordedEvent> events = lines.stream()
                .map(Line::event)
                .sorted(Comparator.comparing(RecordedEvent::at))
                .toList();
        Optional<ReleaseBeginning> what = events.stream()
                .flatMap(each -> ReleaseBeginning.in(each).stream())
                .findFirst();
        Optional<ReleaseOrigin> origin = records.values().stream()
                .flatMap(each -> each.origin(release).stream())
                .findFirst();
        Map<String, Stage> clusters = new TreeMap<>();
        // a cluster that was not changed has the last line of a rollback alone
        lines.stream()
                .filter(line -> !line.event().is(Kind.ENDED))
                .forEach(line ->
                        clusters.computeIfAbsent(line.cluster(), name -> ReleaseOverview.end(records.get(name), release)
                                .orElse(Stage.UNDER_WAY)));
        return new PastRelease(
                release,
                key,
                origin.map(ReleaseOrigin::since).orElseGet(() -> events.get(0).at()),
                Stream.concat(what.map(ReleaseBeginning::by).stream(), origin.map(ReleaseOrigin::by).stream())
                        .filter(Predicate.not(String::isEmpty))
                        .findFirst()
                        .orElse(""),
                what,
                clusters,
                deeds(events),
                events.stream()
                        .filter(each -> each.is(Kind.ENDED))
                        .reduce((before, last) -> last)
                        .flatMap(PastRelease::end));
    }

    /**
     * Each once: what concerns the whole release is in the record of every cluster. That somebody is asked is told
     * until there is an answer.
     */
    private static List<Deed> deeds(List<RecordedEvent> events) {
        Optional<RecordedEvent> newest = events.stream().reduce((before, last) -> last);
        return events.stream()
                .filter(each -> !each.outcome().equals(ApprovalNote.REQUESTED) || newest.get() == each)
                .filter(each -> each.is(Kind.APPROVAL)
                        || each.is(Kind.PAUSED, Kind.RESUMED, Kind.PROMOTING, Kind.ROLLING_BACK)
                                && each.actor().isPresent())
                .map(each -> new Deed(each.at(), withoutAdvice(each.message())))
                .distinct()
                .toList();
    }

    /** The advice after a pause is useful only while the release is paused. */
    private static Message withoutAdvice(Message message) {
        return message.code().equals("release.paused") ? message.arg(0) : message;
    }

    private static Optional<End> end(RecordedEvent event) {
        return event.outcome().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new End(event.at(), event.outcome(), event.message().arg(2)));
    }
}
