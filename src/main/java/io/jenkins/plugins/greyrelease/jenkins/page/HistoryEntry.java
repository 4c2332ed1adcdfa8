package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease.End;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease.UserAction;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory.AppAction;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A row of the history: a release, or another operation on an app. A release group is one entry.
 *
 * @param release the release ID; empty for other operations
 * @param by the run or user that started it; empty if unknown
 * @param details the new version; empty if it was not recorded
 * @param clusters the stage that the release reached in each cluster that it changed
 * @param actions what users did during the release, or the operation itself
 */
record HistoryEntry(
        AppKey key,
        String release,
        Instant started,
        String by,
        Optional<Details> details,
        Map<String, Stage> clusters,
        List<UserAction> actions,
        Optional<End> end) {

    /**
     * The new version of a release.
     *
     * @param config the name of the new ConfigMap; empty if the configuration is unchanged
     * @param rollback whether the release restores an earlier version
     * @param workloads the members of a group, or the other Deployments that are released with the app
     */
    record Details(List<String> images, String config, boolean rollback, List<String> workloads) {}

    /** Identifies a release. Release IDs are short, so two apps can have the same one. */
    record Id(AppKey key, String release) {}

    /** Converts the history of one cluster. */
    static List<HistoryEntry> of(ReleaseHistory history) {
        return Stream.concat(
                        history.releases().stream().map(HistoryEntry::of),
                        history.actions().stream().map(HistoryEntry::of))
                .toList();
    }

    private static HistoryEntry of(PastRelease release) {
        // The entries stay in memory, and every cluster repeats the same strings.
        return new HistoryEntry(
                release.key(),
                release.release().intern(),
                release.started(),
                release.by().intern(),
                release.startDetails()
                        .map(start -> new Details(
                                start.to().stream().map(String::intern).toList(),
                                start.config(),
                                start.back(),
                                start.workloads())),
                release.clusters(),
                release.actions(),
                release.end());
    }

    private static HistoryEntry of(AppAction done) {
        return new HistoryEntry(
                done.key(),
                "",
                done.action().at(),
                done.action().by(),
                Optional.empty(),
                Map.of(done.cluster(), Stage.UNSEEN),
                List.of(new UserAction(done.action().at(), done.action().message())),
                Optional.empty());
    }

    /** Combines the entries that several clusters hold for the same release. Returns the newest entry first. */
    static List<HistoryEntry> combine(Stream<HistoryEntry> entries) {
        Map<Object, List<HistoryEntry>> parts = new LinkedHashMap<>();
        entries.forEach(each -> parts.computeIfAbsent(each.isRelease() ? each.id() : each, none -> new ArrayList<>())
                .add(each));
        return parts.values().stream()
                .map(HistoryEntry::combine)
                .sorted(Comparator.comparing(HistoryEntry::started).reversed())
                .toList();
    }

    private static HistoryEntry combine(List<HistoryEntry> parts) {
        HistoryEntry first = parts.get(0);
        Instant started = first.started;
        String by = "";
        List<Details> details = new ArrayList<>();
        Map<String, Stage> clusters = new HashMap<>();
        Set<UserAction> actions = new LinkedHashSet<>();
        List<End> ends = new ArrayList<>();
        for (HistoryEntry part : parts) {
            started = part.started.isBefore(started) ? part.started : started;
            by = by.isEmpty() ? part.by : by;
            part.details.ifPresent(details::add);
            clusters.putAll(part.clusters);
            actions.addAll(part.actions);
            part.end.ifPresent(ends::add);
        }
        return new HistoryEntry(
                first.key,
                first.release,
                started,
                by,
                // A group lists the images of only those members that have started in the cluster.
                details.stream()
                        .max(Comparator.comparingInt(each -> each.images().size())),
                clusters,
                actions.stream().sorted(Comparator.comparing(UserAction::at)).toList(),
                ends.stream().max(Comparator.comparing(End::at)));
    }

    Id id() {
        return new Id(key, release);
    }

    boolean isRelease() {
        return !release.isEmpty();
    }

    boolean isRollback() {
        return details.filter(Details::rollback).isPresent();
    }

    List<String> images() {
        return details.map(Details::images).orElse(List.of());
    }

    List<String> workloads() {
        return details.map(Details::workloads).orElse(List.of());
    }

    /** Returns the keys of {@link #workloads}. */
    Stream<AppKey> workloadKeys() {
        return workloads().stream().map(each -> new AppKey(key.namespace(), GroupLayout.app(each)));
    }

    /** Returns a copy without the actions and the reason that do not pass the filter. */
    HistoryEntry withMessages(Predicate<Message> filter) {
        if (actions.isEmpty() && (end.isEmpty() || end.get().message().isEmpty())) {
            return this;
        }
        return new HistoryEntry(
                key,
                release,
                started,
                by,
                details,
                clusters,
                actions.stream().filter(each -> filter.test(each.message())).toList(),
                end.map(each -> filter.test(each.message()) ? each : new End(each.at(), each.outcome(), Message.NONE)));
    }
}
