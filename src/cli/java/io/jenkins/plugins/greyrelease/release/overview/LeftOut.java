package io.jenkins.plugins.greyrelease.release.overview;

import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists the clusters that were excluded from a release and have not been updated since. Performs no I/O. */
public final class LeftOut {
    private LeftOut() {}

    /** Returns one line per excluded cluster and app. */
    public static List<String> of(List<ClusterReading> clusters) {
        Map<String, String> lines = new TreeMap<>();
        for (ClusterReading reading : clusters) {
            for (AppReading app : reading.apps()) {
                app.record().excluded().stream()
                        .filter(each -> isStillExcluded(each, app, clusters))
                        .forEach(each -> lines.put(
                                each.cluster() + " " + app.key().describe(),
                                each.cluster() + ": excluded from a release since "
                                        + each.at().truncatedTo(ChronoUnit.SECONDS) + ": " + each.reason()
                                        + ". The next release of " + app.key().describe()
                                        + " will update this cluster"));
            }
        }
        return List.copyOf(lines.values());
    }

    /** Whether the excluded cluster is unreachable, or runs a different version of the app than the other clusters. */
    private static boolean isStillExcluded(ExcludedCluster excluded, AppReading app, List<ClusterReading> clusters) {
        return clusters.stream()
                .filter(other -> other.cluster().equals(excluded.cluster()))
                .anyMatch(other -> other.outage().isPresent()
                        || other.apps().stream()
                                .filter(otherApp -> otherApp.key().equals(app.key()))
                                .anyMatch(appInCluster -> appInCluster.release().equals(excluded.release())
                                        || !appInCluster.images().equals(app.images())));
    }
}
