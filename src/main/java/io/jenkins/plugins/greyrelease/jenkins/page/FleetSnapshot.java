package io.jenkins.plugins.greyrelease.jenkins.page;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.AppVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.Version;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory.AppAction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A snapshot of the apps in the fleet: running versions, past releases and other operations.
 *
 * @param versions one entry per app
 * @param releases past releases, newest first
 * @param actions all other operations on apps, newest first
 * @param errors the error for each unreachable cluster. The snapshot has no data from those clusters
 */
record FleetSnapshot(
        List<AppVersions> versions, List<PastRelease> releases, List<AppAction> actions, Map<String, String> errors) {

    /** Queries all clusters. The future never fails; errors are recorded in the result. */
    static CompletableFuture<FleetSnapshot> of(Fleet fleet) {
        return FleetVersions.of(fleet).thenCombine(ReleaseHistory.of(fleet, Optional.empty()), (versions, history) -> {
            Map<String, String> errors = new TreeMap<>(versions.errors());
            errors.putAll(history.errors());
            return new FleetSnapshot(
                    versions.apps(), reversed(history.releases()), reversed(history.actions()), errors);
        });
    }

    private static <T> List<T> reversed(List<T> oldestFirst) {
        List<T> all = new ArrayList<>(oldestFirst);
        Collections.reverse(all);
        return all;
    }

    /**
     * Filters the snapshot.
     *
     * @param clustersByApp the clusters to keep, by app
     */
    FleetSnapshot only(Map<AppKey, Set<String>> clustersByApp) {
        Set<String> all = clustersByApp.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        Map<String, String> unreachable = new TreeMap<>(errors);
        unreachable.keySet().retainAll(all);
        return new FleetSnapshot(
                versions.stream()
                        .map(app -> only(app, clustersByApp.getOrDefault(app.key(), Set.of())))
                        .filter(app -> !app.versions().isEmpty())
                        .toList(),
                releases.stream()
                        .map(each -> only(each, clustersByApp.getOrDefault(each.key(), Set.of())))
                        .filter(each -> !each.clusters().isEmpty())
                        .toList(),
                actions.stream()
                        .filter(each ->
                                clustersByApp.getOrDefault(each.key(), Set.of()).contains(each.cluster()))
                        .toList(),
                unreachable);
    }

    private static AppVersions only(AppVersions app, Set<String> clusters) {
        return new AppVersions(
                app.key(),
                app.kind(),
                app.versions().stream()
                        .map(each -> new Version(
                                each.images(), retain(each.clusters(), clusters), retain(each.releasing(), clusters)))
                        .filter(each -> !each.clusters().isEmpty())
                        .toList());
    }

    private static List<String> retain(List<String> names, Set<String> clusters) {
        return names.stream().filter(clusters::contains).toList();
    }

    private static PastRelease only(PastRelease release, Set<String> clusters) {
        Map<String, Stage> stages = new TreeMap<>(release.clusters());
        stages.keySet().retainAll(clusters);
        return new PastRelease(
                release.release(),
                release.key(),
                release.started(),
                release.by(),
                release.startDetails(),
                stages,
                release.actions(),
                release.end(),
                release.group());
    }
}
