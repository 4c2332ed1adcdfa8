package io.jenkins.plugins.greyrelease.step.approval;

import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the plain-text summary for voters: the progress of the release, the result of the batch, the result of the
 * previous check, the changes to the pods, and the commits.
 */
public final class ApprovalSummary {
    private static final int MAX_CLUSTERS = 10;
    private static final int MAX_COMMITS = 5;
    private static final int MAX_CHANGES = 8;
    private static final int MAX_CONFIG_LINES = 40;
    private static final int MAX_WARNINGS = 3;
    private static final int MAX_LINE_LENGTH = 200;
    private static final Set<ClusterPhase> ACTIVE_PARTS = EnumSet.of(ClusterPhase.UNDER_WAY, ClusterPhase.GOING_BACK);

    private static final Set<String> IN_OVERVIEW = Stream.of(
                    "cluster",
                    "share",
                    "more-clusters",
                    "batch",
                    "batch-elsewhere",
                    "took",
                    "last-check",
                    "changes",
                    "config",
                    "patched",
                    "objects",
                    "release-page")
            .map(name -> "briefing." + name)
            .collect(Collectors.toUnmodifiableSet());

    private ApprovalSummary() {}

    /** A commit in this release. The message is only the subject line. */
    public record Commit(String id, String author, String message) {}

    /**
     * Returns the lines of the summary.
     *
     * @param release the release whose batch needs approval; empty if the approval is not part of a release, or if the
     *     release is not running in this process
     * @param warning see {@link ApprovalHost#warning}
     * @param commits the commits, newest first
     */
    public static List<Message> of(
            Optional<Release> release, VoteSubject ballot, Optional<Message> warning, List<Commit> commits) {
        List<Message> lines = new ArrayList<>();
        warning.ifPresent(lines::add);
        release.ifPresent(running -> {
            lines.addAll(progressLines(running.picture().clusters(), ballot));
            lines.addAll(historyLines(running.soFar(), ballot));
            lines.addAll(Message.plain(running.overloads()));
            lines.addAll(Message.plain(running.downtime()));
            lines.addAll(changes(running.changes()));
            lines.addAll(section(
                    Message.of("briefing.config", "configuration changes:"),
                    running.configChanges().stream()
                            .map(ApprovalSummary::truncated)
                            .toList(),
                    MAX_CONFIG_LINES));
            lines.addAll(section(
                    Message.of("briefing.patched", "changed lines of the pod template:"),
                    running.patchedLines().stream()
                            .map(ApprovalSummary::truncated)
                            .toList(),
                    MAX_CONFIG_LINES));
            lines.addAll(section(
                    Message.of("briefing.objects", "changes to other objects:"),
                    running.objectChanges().stream()
                            .map(ApprovalSummary::truncated)
                            .toList(),
                    MAX_CONFIG_LINES));
            lines.addAll(Message.plain(running.notApplied()));
        });
        lines.addAll(commits(commits));
        return lines;
    }

    /**
     * Returns the lines that the pages do not show in their overview of the release, such as warnings and commits.
     */
    public static List<Message> remarks(List<Message> summary) {
        List<Message> remarks = new ArrayList<>();
        boolean isKept = true;
        for (Message line : summary) {
            // An indented line belongs to the title above it.
            isKept = line.code().equals("briefing.indented") ? isKept : !IN_OVERVIEW.contains(line.code());
            if (isKept) {
                remarks.add(line);
            }
        }
        return remarks;
    }

    /**
     * Describes the progress of each cluster. In a large fleet, the clusters of the batch that needs approval are
     * listed first, then paused clusters, then clusters that are being updated or rolled back.
     */
    static List<Message> progressLines(List<ClusterStatus> clusters, VoteSubject ballot) {
        Set<String> votedClusters = Set.copyOf(clusters(ballot));
        List<ClusterStatus> shown = clusters.size() <= MAX_CLUSTERS
                ? clusters
                : clusters.stream()
                        .sorted(Comparator.comparing((ClusterStatus each) -> !votedClusters.contains(each.cluster()))
                                .thenComparing(each -> !each.paused())
                                .thenComparing(each -> !ACTIVE_PARTS.contains(each.part())))
                        .limit(MAX_CLUSTERS)
                        .toList();
        List<Message> lines = new ArrayList<>(
                shown.stream().map(ApprovalSummary::progressLine).toList());
        Map<ClusterPhase, Integer> rest = new EnumMap<>(ClusterPhase.class);
        clusters.forEach(each -> rest.merge(each.part(), 1, Integer::sum));
        shown.forEach(each -> rest.merge(each.part(), -1, Integer::sum));
        if (shown.size() < clusters.size()) {
            lines.add(Message.of(
                    "briefing.more-clusters",
                    "and {0} more clusters: {1}",
                    clusters.size() - shown.size(),
                    rest.entrySet().stream()
                            .filter(each -> each.getValue() > 0)
                            .map(each -> each.getValue() + " " + describe(each.getKey()))
                            .collect(Collectors.joining(", "))));
        }
        return lines;
    }

    private static String describe(ClusterPhase part) {
        return switch (part) {
            case NOT_BEGUN -> "not started";
            case UNDER_WAY -> "in progress";
            case NEW -> "on the new version";
            case GOING_BACK -> "rolling back";
            case OLD -> "rolled back";
        };
    }

    private static List<String> clusters(VoteSubject ballot) {
        return Stream.of(ballot.cluster().split(" ")).distinct().toList();
    }

    private static Message progressLine(ClusterStatus cluster) {
        Message pods = podsLine(cluster);
        return cluster.routed() == null
                ? pods
                : Message.of(
                        "briefing.share",
                        "{0}; the new version gets {1} of the requests",
                        pods,
                        TrafficPolicy.fractionAsPercent(cluster.routed()));
    }

    private static Message podsLine(ClusterStatus cluster) {
        return Message.of(
                "briefing.cluster",
                "{0}: batch {1}/{2}, {3} of {4} pods updated and ready; {5}",
                cluster.cluster(),
                cluster.batch(),
                cluster.batches(),
                cluster.newReady(),
                cluster.desired(),
                cluster.message());
    }

    /**
     * Describes the result of the batch that needs approval, the result of the previous check, and the latest warnings
     * of the release.
     */
    static List<Message> historyLines(List<ReleaseEvent> events, VoteSubject ballot) {
        List<String> clusters = clusters(ballot);
        List<Message> lines = new ArrayList<>();
        for (String cluster : clusters.subList(0, Math.min(MAX_CLUSTERS, clusters.size()))) {
            last(events, Kind.BATCH_REACHED, Optional.of(cluster))
                    .map(event -> withDuration(
                            events,
                            Kind.BATCH_STARTED,
                            event,
                            Message.of(
                                    "briefing.batch",
                                    "latest batch in {1}: {2}",
                                    event.batch(),
                                    cluster,
                                    truncated(event.message()))))
                    .ifPresent(lines::add);
        }
        if (clusters.size() > MAX_CLUSTERS) {
            lines.add(Message.of(
                    "briefing.batch-elsewhere",
                    "the batch includes {0} other clusters, which are not shown",
                    clusters.size() - MAX_CLUSTERS));
        }
        events.stream()
                .filter(event -> event.kind() == Kind.CHECK_PASSED || event.kind() == Kind.UNCHECKED)
                .reduce((before, next) -> next)
                .map(event -> event.kind() == Kind.UNCHECKED
                        ? Message.plain(event.cluster().orElse("")).with(event.message())
                        : withDuration(
                                events,
                                Kind.BATCH_REACHED,
                                event,
                                Message.of(
                                        "briefing.last-check",
                                        "last check: batch {0} in {1} passed",
                                        event.batch(),
                                        event.cluster().orElse(""))))
                .ifPresent(lines::add);
        List<ReleaseEvent> warnings = events.stream()
                .filter(event -> event.kind() == Kind.WARNING
                        || event.kind() == Kind.CHECK_FAILED
                        || event.kind() == Kind.UNREACHABLE)
                .toList();
        warnings.stream()
                .skip(Math.max(0, warnings.size() - MAX_WARNINGS))
                .map(event -> Message.of(
                        "briefing.warning",
                        "warning in {0}: {1}",
                        event.cluster().orElse(""),
                        truncated(event.message())))
                .forEach(lines::add);
        return lines;
    }

    private static Optional<ReleaseEvent> last(List<ReleaseEvent> events, Kind kind, Optional<String> cluster) {
        return events.stream()
                .filter(event -> event.kind() == kind
                        && (cluster.isEmpty() || event.cluster().equals(cluster)))
                .reduce((before, next) -> next);
    }

    /**
     * Appends a duration to the line: the time from the {@code begin} event to the {@code end} event. Nothing is
     * appended if that duration is unknown.
     */
    private static Message withDuration(List<ReleaseEvent> events, Kind begin, ReleaseEvent end, Message line) {
        return events.stream()
                .filter(event -> event.kind() == begin
                        && event.cluster().equals(end.cluster())
                        && event.batch() == end.batch()
                        && !event.at().isAfter(end.at()))
                .reduce((before, next) -> next)
                .map(event -> Duration.ofSeconds(
                        Duration.between(event.at(), end.at()).toSeconds()))
                .map(took -> Message.of("briefing.took", "{0} (took {1})", line, Durations.shown(took)))
                .orElse(line);
    }

    private static Message truncated(Object value) {
        String text = value.toString();
        return text.length() <= MAX_LINE_LENGTH
                ? Message.from(value)
                : Message.plain(text.substring(0, MAX_LINE_LENGTH) + "…");
    }

    private static Message indented(Object line) {
        return Message.of("briefing.indented", "  {0}", line);
    }

    /** The changes in the pod template. */
    static List<Message> changes(List<Message> changes) {
        return section(Message.of("briefing.changes", "pod changes:"), changes, MAX_CHANGES);
    }

    private static List<Message> section(Message title, List<Message> changes, int limit) {
        List<Message> lines = new ArrayList<>();
        if (!changes.isEmpty()) {
            lines.add(title);
            changes.stream().limit(limit).forEach(change -> lines.add(indented(change)));
        }
        if (changes.size() > limit) {
            lines.add(indented(Message.of("briefing.more", "and {0} more", changes.size() - limit)));
        }
        return lines;
    }

    /** The commits since the last successful run. */
    static List<Message> commits(List<Commit> commits) {
        if (commits.isEmpty()) {
            return List.of();
        }
        String authors = commits.stream().map(Commit::author).distinct().collect(Collectors.joining(", "));
        return section(
                commits.size() == 1
                        ? Message.of(
                                "briefing.commit",
                                "1 commit since the last successful run, by {0}:",
                                truncated(authors))
                        : Message.of(
                                "briefing.commits",
                                "{0} commits since the last successful run, by {1}:",
                                commits.size(),
                                truncated(authors)),
                commits.stream()
                        .map(commit ->
                                Message.plain(commit.id() + " " + commit.author() + ": " + truncated(commit.message())))
                        .toList(),
                MAX_COMMITS);
    }
}
