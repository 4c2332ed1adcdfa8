package io.jenkins.plugins.greyrelease.release.overview;

import io.jenkins.plugins.greyrelease.release.Release.ApprovalNote;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.GroupDetails;
import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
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
 * A release as reconstructed from the records of its clusters.
 *
 * @param release the release ID
 * @param started the start time, or the time of the oldest line that the records still hold
 * @param by the requester; empty if unknown
 * @param startDetails the images and plan; empty if the first lines of the records have been dropped
 * @param clusters the current or final stage of each changed cluster
 * @param actions user actions during the release: votes, pauses, promotions, rollbacks
 * @param end empty if the release has not ended or its end was not recorded
 */
public record PastRelease(
        String release,
        AppKey key,
        Instant started,
        String by,
        Optional<ReleaseStartDetails> startDetails,
        Map<String, Stage> clusters,
        List<UserAction> actions,
        Optional<End> end,
        Optional<GroupDetails> group) {

    public PastRelease {
        clusters = Map.copyOf(clusters);
        actions = List.copyOf(actions);
    }

    /** Returns the time of the last event, or {@link Instant#MAX} while the release is in progress. */
    Instant last() {
        if (clusters.containsValue(Stage.UNDER_WAY)) {
            return Instant.MAX;
        }
        return Stream.of(
                        Stream.of(started),
                        actions.stream().map(UserAction::at),
                        end.stream().map(End::at))
                .flatMap(times -> times)
                .max(Instant::compareTo)
                .orElseThrow();
    }

    /** Returns the other Deployments that were released with the app in any cluster. */
    public List<String> workloads() {
        return startDetails.map(ReleaseStartDetails::workloads).orElse(List.of());
    }

    /** A user action. */
    public record UserAction(Instant at, Message message) {

        /** The English text. */
        public String text() {
            return message.text();
        }
    }

    /**
     * The end of a release.
     *
     * @param outcome such as {@code rolled-back}
     * @param message the reason; empty after a plain success
     */
    public record End(Instant at, String outcome, Message message) {

        /** The reason in English. */
        public String reason() {
            return message.text();
        }
    }

    /** One line of a release record, and the cluster that holds the record. */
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
                .sorted(Comparator.comparing(PastRelease::started))
                .toList();
    }

    private static PastRelease of(AppKey key, String release, List<Line> lines, Map<String, AppRecord> records) {
        List<RecordedEvent> events = lines.stream()
                .map(Line::event)
                .sorted(Comparator.comparing(RecordedEvent::at))
                .toList();
        Optional<ReleaseStartDetails> startDetails = ReleaseStartDetails.in(events)
                .map(details -> details.withWorkloads(ReleaseStartDetails.workloadsIn(
                        records.values().stream().map(each -> each.of(release)))));
        Optional<ReleaseOrigin> origin = records.values().stream()
                .flatMap(each -> each.origin(release).stream())
                .findFirst();
        Map<String, Stage> clusters = new TreeMap<>();
        // Ignore the final event. After a rollback it is also written to clusters that the release never changed, and
        // those clusters must not be listed.
        lines.stream()
                .filter(line -> !line.event().is(Kind.ENDED))
                .forEach(line ->
                        clusters.computeIfAbsent(line.cluster(), name -> ReleaseOverview.end(records.get(name), release)
                                .orElse(Stage.UNDER_WAY)));
        return new PastRelease(
                release,
                key,
                origin.map(ReleaseOrigin::since).orElseGet(() -> events.get(0).at()),
                Stream.concat(
                                startDetails.map(ReleaseStartDetails::by).stream(),
                                origin.map(ReleaseOrigin::by).stream())
                        .filter(Predicate.not(String::isEmpty))
                        .findFirst()
                        .orElse(""),
                startDetails,
                clusters,
                userActions(events),
                events.stream()
                        .filter(each -> each.is(Kind.ENDED))
                        .reduce((before, last) -> last)
                        .flatMap(PastRelease::end),
                GroupDetails.in(events));
    }

    /**
     * Returns the user actions. Duplicates are removed, because events that concern the whole release appear in the
     * record of every cluster. An approval request is included only while it is the newest event.
     */
    private static List<UserAction> userActions(List<RecordedEvent> events) {
        Optional<RecordedEvent> newest = events.stream().reduce((before, last) -> last);
        return events.stream()
                .filter(each -> !each.outcome().equals(ApprovalNote.REQUESTED) || newest.get() == each)
                .filter(each -> each.is(Kind.APPROVAL)
                        || each.is(Kind.PAUSED, Kind.RESUMED, Kind.PROMOTING, Kind.ROLLING_BACK)
                                && each.actor().isPresent())
                .map(each -> new UserAction(each.at(), withoutAdvice(each.message())))
                .distinct()
                .toList();
    }

    /**
     * Returns a pause message without its advice. The advice explains how to continue, so it is useful only while the
     * release is paused.
     */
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
