package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The history of releases and other actions on apps. It goes back only as far as the release records in the clusters.
 *
 * @param releases the releases, oldest first
 * @param actions actions outside of releases, oldest first
 * @param errors the error for each cluster that did not respond. The data of these clusters is missing
 */
public record ReleaseHistory(List<PastRelease> releases, List<AppAction> actions, Map<String, String> errors) {
    private static final String PREFIX = ReleaseLabels.objectName("");
    private static final Map<String, String> MANAGED_BY_LABELS =
            Map.of("app.kubernetes.io/managed-by", ReleaseLabels.MANAGER);

    public ReleaseHistory {
        releases = List.copyOf(releases);
        actions = List.copyOf(actions);
    }

    /** An action on an app in one cluster. */
    public record AppAction(AppKey key, String cluster, AppActionLog.Entry action) {}

    /**
     * Returns the part of the history that starts at the given time. A release is included in full if any of its events
     * is in that period.
     */
    public ReleaseHistory since(Instant from) {
        return new ReleaseHistory(
                releases.stream().filter(each -> !each.last().isBefore(from)).toList(),
                actions.stream()
                        .filter(each -> !each.action().at().isBefore(from))
                        .toList(),
                errors);
    }

    /**
     * Reads the history. Never fails.
     *
     * @param only the app whose history to read; if empty, the history of all apps is read
     */
    public static CompletableFuture<ReleaseHistory> of(Fleet fleet, Optional<AppKey> only) {
        return FleetResponses.all(fleet, member -> records(member, only)).thenApply(responses -> {
            Map<AppKey, Map<String, AppRecord>> apps = new TreeMap<>();
            List<AppAction> actions = new ArrayList<>();
            responses
                    .answers()
                    .forEach((cluster, records) -> records.forEach((key, record) -> {
                        apps.computeIfAbsent(key, none -> new LinkedHashMap<>()).put(cluster, AppRecord.of(record));
                        AppActionLog.in(record).forEach(action -> actions.add(new AppAction(key, cluster, action)));
                    }));
            actions.sort(Comparator.comparing(each -> each.action().at()));
            List<PastRelease> releases = apps.entrySet().stream()
                    .flatMap(app -> PastRelease.of(app.getKey(), app.getValue()).stream())
                    .sorted(Comparator.comparing(PastRelease::started))
                    .toList();
            return new ReleaseHistory(
                    only.isPresent() ? releases : PastGroups.combined(releases), actions, responses.errors());
        });
    }

    private static CompletableFuture<Map<AppKey, ConfigMap>> records(FleetMember member, Optional<AppKey> only) {
        CompletableFuture<List<ConfigMap>> found = only.map(key -> member.allows(key.namespace())
                        ? KubeCalls.find(
                                        member.cluster(),
                                        Kind.CONFIG_MAP,
                                        key.namespace(),
                                        ReleaseLabels.objectName(key.app()))
                                .thenApply(map -> map.stream().toList())
                        : CompletableFuture.completedFuture(List.<ConfigMap>of()))
                .orElseGet(() -> FleetResponses.list(member, Kind.CONFIG_MAP, Selector.of(MANAGED_BY_LABELS)));
        return found.thenApply(maps -> maps.stream()
                .filter(map -> map.getMetadata().getName().startsWith(PREFIX))
                .collect(Collectors.toMap(
                        map -> new AppKey(
                                map.getMetadata().getNamespace(),
                                map.getMetadata().getName().substring(PREFIX.length())),
                        Function.identity())));
    }
}
