package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.jenkins.page.FleetSnapshot.ClusterData;
import io.jenkins.plugins.greyrelease.jenkins.page.HistoryEntry.Id;
import io.jenkins.plugins.greyrelease.jenkins.release.VersionsInService;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The apps that some jobs have released, each in the clusters to which they released it. Not thread-safe. */
final class FleetScope {
    private static final Pattern NAME = Pattern.compile("[\\w-]+(?:\\.[\\w-]+)*+");

    private final Map<String, Set<AppKey>> appsByCluster = new HashMap<>();
    private final Set<Id> releases = new HashSet<>();
    private final Set<String> releasedApps = new HashSet<>();

    /** Adds the finished releases of a job. */
    FleetScope add(VersionsInService job) {
        job.places().forEach(each -> add(each.namespace(), each.app(), each.cluster(), each.release()));
        releasedApps.addAll(job.released());
        return this;
    }

    /** Adds a release in progress. Before its preflight has passed, a release can name any app, and adds nothing. */
    FleetScope add(ReleaseStatus status) {
        if (!status.release().isEmpty()) {
            status.clusters().forEach(each -> add(status.namespace(), status.app(), each.cluster(), status.release()));
        }
        return this;
    }

    private void add(String namespace, String app, String cluster, String release) {
        AppKey key = new AppKey(namespace, GroupLayout.app(app));
        appsByCluster.computeIfAbsent(cluster, none -> new HashSet<>()).add(key);
        releases.add(new Id(key, release));
    }

    /** Returns only the clusters and apps in this scope. */
    FleetSnapshot select(FleetSnapshot fleet) {
        return new FleetSnapshot(fleet.clusters().stream()
                .filter(each -> appsByCluster.containsKey(each.name()))
                .map(this::select)
                .toList());
    }

    private ClusterData select(ClusterData cluster) {
        Set<AppKey> released = appsByCluster.get(cluster.name());
        Set<AppKey> apps = new HashSet<>(released);
        // A job stores only the name of a group. The cluster's records list the members.
        for (HistoryEntry entry : cluster.history().report().orElse(List.of())) {
            if (!entry.workloads().isEmpty() && released.contains(entry.key())) {
                entry.workloadKeys()
                        .filter(member -> releases.contains(entry.id()) || releasedApps.contains(member.describe()))
                        .forEach(apps::add);
            }
        }
        return new ClusterData(
                cluster.name(),
                cluster.apps().map(all -> all.stream()
                        .filter(each -> apps.contains(each.key()))
                        .toList()),
                cluster.history().map(all -> all.stream()
                        .filter(each -> apps.contains(each.key())
                                && (each.workloads().isEmpty()
                                        || each.workloadKeys().allMatch(apps::contains)))
                        .toList()));
    }

    /**
     * Like {@link #select}, for a viewer without Overall/SystemRead. Also removes what hidden jobs did to the apps, and
     * the messages that name a hidden run or cluster.
     */
    FleetSnapshot restrict(FleetSnapshot fleet, RunVisibility runs) {
        Set<String> hiddenClusters = new HashSet<>(fleet.names());
        hiddenClusters.removeAll(appsByCluster.keySet());
        Predicate<Message> visible = message -> message.isEmpty()
                || runs.allows(message.text())
                        && NAME.matcher(message.text())
                                .results()
                                .noneMatch(name -> hiddenClusters.contains(name.group()));
        // Only the clusters in which a release started record who started it.
        Map<Id, Boolean> visibleReleases = new HashMap<>();
        fleet.clusters().stream()
                .flatMap(each -> each.history().report().orElse(List.of()).stream())
                .filter(each -> each.isRelease() && !each.by().isEmpty())
                .forEach(each -> visibleReleases.computeIfAbsent(each.id(), id -> runs.allows(each.by())));
        Predicate<HistoryEntry> shown = entry -> entry.isRelease()
                ? releases.contains(entry.id()) || visibleReleases.getOrDefault(entry.id(), false)
                : runs.allows(entry.by());
        return new FleetSnapshot(select(fleet).clusters().stream()
                .map(cluster -> new ClusterData(
                        cluster.name(), cluster.apps(), cluster.history().map(all -> all.stream()
                                .filter(shown)
                                .map(each -> each.withMessages(visible))
                                .toList())))
                .toList());
    }
}
