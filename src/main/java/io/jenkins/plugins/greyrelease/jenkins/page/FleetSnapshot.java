package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.jenkins.page.Surveys.CachedResult;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.AppVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.DeployedApp;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The cached data of the fleet. The clusters stay separate until a page is rendered, so that nothing from a hidden
 * cluster can affect what a viewer sees; see {@link FleetScope}.
 *
 * @param clusters in fleet order
 */
record FleetSnapshot(List<ClusterData> clusters) {

    /** The cached data of one cluster. After a failed query, it is the data of the last successful query. */
    record ClusterData(String name, CachedResult<List<DeployedApp>> apps, CachedResult<List<HistoryEntry>> history) {}

    List<String> names() {
        return clusters.stream().map(ClusterData::name).toList();
    }

    /** Whether any cluster is being queried. */
    boolean running() {
        return clusters.stream()
                .anyMatch(each -> each.apps().running() || each.history().running());
    }

    /** Returns one entry per app, sorted by name. */
    List<AppVersions> versions() {
        Map<String, List<DeployedApp>> apps = new LinkedHashMap<>();
        clusters.forEach(each -> apps.put(each.name(), each.apps().report().orElse(List.of())));
        return FleetVersions.compare(apps);
    }

    /** Returns the releases and other operations, newest first. */
    List<HistoryEntry> history() {
        return HistoryEntry.combine(
                clusters.stream().flatMap(each -> each.history().report().orElse(List.of()).stream()));
    }
}
