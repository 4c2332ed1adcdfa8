package io.jenkins.plugins.greyrelease.release.version;

import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The versions of an app that were rolled back, according to the release records in its clusters. */
public final class RecordedRollbacks {
    private final Map<String, List<RolledBackVersion>> byCluster = new TreeMap<>();
    private final List<RolledBackVersion> effectiveRollbacks = new ArrayList<>();
    private final ReleaseOrder order;

    /** @param events the lines of each cluster's record, see {@code ReleaseRecord.EVENTS} */
    public RecordedRollbacks(Map<String, String> events) {
        events.forEach((cluster, lines) -> byCluster.put(cluster, RolledBackVersion.read(lines)));
        List<List<RecordedEvent>> records =
                events.values().stream().map(RecordedEvent::all).toList();
        order = new ReleaseOrder(records);
        for (String release : order.oldestFirst()) {
            Set<String> installed = installedBy(release, records);
            effectiveRollbacks.removeIf(before -> installed.contains(before.template()));
            apply(lines(release).toList());
        }
    }

    /**
     * Returns the templates with which a release installed the app. A repeated installation reuses the ReplicaSet of
     * the failed attempt, so only the record shows that the version was deployed again.
     */
    private static Set<String> installedBy(String release, List<List<RecordedEvent>> records) {
        return records.stream()
                .flatMap(List::stream)
                .filter(event -> event.release().equals(release))
                .flatMap(event -> ReleaseStartDetails.in(event).stream())
                .filter(ReleaseStartDetails::installs)
                .map(ReleaseStartDetails::toTemplate)
                .collect(Collectors.toSet());
    }

    private Stream<RolledBackVersion> lines(String release) {
        return byCluster.values().stream().flatMap(List::stream).filter(each -> each.release()
                .equals(release));
    }

    /**
     * Adds one release's rollbacks to the list of rejected versions. If a user explicitly rolled back to a version that
     * had been rejected earlier, that version is removed from the list instead.
     */
    private void apply(List<RolledBackVersion> release) {
        boolean isReinstated = effectiveRollbacks.removeIf(before -> release.stream()
                .anyMatch(each -> each.isRequested()
                        && order.precedes(before.release(), each.release())
                        && !before.isOfSettings()
                        && before.from().equals(each.to())));
        if (!isReinstated) {
            effectiveRollbacks.addAll(release);
        }
    }

    /** Returns the rollbacks of those releases that have no known successor. */
    List<RolledBackVersion> newest() {
        return order.newest().stream()
                .flatMap(release -> lines(release).limit(1))
                .toList();
    }

    /**
     * Returns the number of releases that have no known successor. There can be several if the releases have no cluster
     * in common.
     */
    int newestReleases() {
        return order.newest().size();
    }

    /** The version that the given release rolled back in the given cluster. */
    Optional<RolledBackVersion> of(String cluster, String release) {
        return byCluster.getOrDefault(cluster, List.of()).stream()
                .filter(each -> each.release().equals(release))
                .findFirst();
    }

    /** Whether a revision in this cluster was rolled back and has not been released again since that rollback. */
    boolean isRolledBack(RevisionHistory history, Revision revision, ImageKeys imageKeys) {
        return effectiveRollbacks.stream()
                .filter(each -> each.isOfSettings()
                        ? each.template().equals(TemplateHash.of(revision.template()))
                        : imageKeys.has(revision.template(), each.from()))
                .anyMatch(each -> !ranAfter(each, history, revision, imageKeys));
    }

    /**
     * Whether the revision was deployed after the rollback. If a release created the revision, the order of the two
     * releases decides. If another client created it, the revision counts as later if it is newer than the revision
     * that the rollback restored.
     */
    private boolean ranAfter(
            RolledBackVersion rollback, RevisionHistory history, Revision revision, ImageKeys imageKeys) {
        if (revision.released()) {
            return order.precedes(rollback.release(), revision.release());
        }
        return of(history.cluster(), rollback.release())
                .filter(line -> !line.to().isEmpty())
                .flatMap(line -> history.all()
                        .filter(each -> imageKeys.has(each.template(), line.to()))
                        .findFirst())
                .filter(restored -> !restored.equals(history.now()) && revision.number() > restored.number())
                .isPresent();
    }
}
