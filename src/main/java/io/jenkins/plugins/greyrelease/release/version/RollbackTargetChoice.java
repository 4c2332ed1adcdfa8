package io.jenkins.plugins.greyrelease.release.version;

import io.jenkins.plugins.greyrelease.release.RollbackTarget;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory.Revision;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Chooses a single rollback target for all clusters, based on their ReplicaSets and records. Pure.
 *
 * <p>Images identify versions. Each cluster either keeps its version or rolls back by one, and all end on the same
 * version. A version that was itself rolled back is never chosen. If two versions are possible, the rollback is
 * rejected with a message that lists both.
 */
public final class RollbackTargetChoice {
    private final List<RevisionHistory> fleet;
    private final RecordedRollbacks records;
    private final AppVersions editions;

    /** The chosen version, or the reason why none can be chosen. */
    public sealed interface Choice {
        /**
         * All clusters roll back to this version.
         *
         * @param nothing the reason why no cluster needs a change, or an empty string if at least one does
         */
        record Go(RollbackTarget version, String nothing) implements Choice {}

        /** No version is possible, or more than one. */
        record Refused(String problem) implements Choice {}
    }

    private RollbackTargetChoice(List<RevisionHistory> fleet, RecordedRollbacks records) {
        this.fleet = fleet;
        this.records = records;
        this.editions = new AppVersions(fleet);
    }

    /**
     * @param to a revision number or image, or empty for the previous version
     * @param fleet the clusters to roll back: at least one, and none with a release in progress
     * @param records the rollbacks in those clusters' records
     */
    public static Choice choose(Optional<String> to, List<RevisionHistory> fleet, RecordedRollbacks records) {
        RollbackTargetChoice way = new RollbackTargetChoice(fleet, records);
        return to.isPresent() ? new NamedVersion(to.get(), fleet, way.editions).choose() : way.before();
    }

    private Choice before() {
        List<RolledBackVersion> last =
                records.newest().stream().filter(this::isAsItWas).toList();
        if (last.isEmpty()) {
            return oneVersionBack();
        }
        if (last.size() == records.newestReleases()) {
            return new Choice.Go(stays(), nothing(last.get(0)));
        }
        // Another release ran in other clusters, and nothing shows which of the two came last.
        Choice choice = oneVersionBack();
        return last.stream()
                .filter(each -> choice instanceof Choice.Go go && changesClustersOf(each, go.version()))
                .findFirst()
                .<Choice>map(each -> new Choice.Refused("release " + each.release()
                        + " rolled back by itself, and another release ran in other clusters before or after it."
                        + " Select the clusters with 'clusters', or name the version"
                        + advice(fleet.stream()
                                .flatMap(past -> previous(past).stream())
                                .toList())))
                .orElse(choice);
    }

    private boolean changesClustersOf(RolledBackVersion rollback, RollbackTarget version) {
        return fleet.stream()
                .filter(past -> records.of(past.cluster(), rollback.release()).isPresent())
                .anyMatch(past ->
                        past.template(version).filter(past.now()::hasPodsOf).isEmpty());
    }

    private Choice oneVersionBack() {
        boolean mixed =
                fleet.stream().map(past -> editions.key(past.now())).distinct().count() > 1;
        Map<RevisionHistory, Revision> settings = mixed ? Map.of() : settings();
        if (!settings.isEmpty()) {
            return new Choice.Go(editions.version(settings), "");
        }
        Map<RevisionHistory, Revision> previous = new LinkedHashMap<>();
        fleet.forEach(past -> previous(past).ifPresent(each -> previous.put(past, each)));
        return mixed ? meeting(previous) : common(previous);
    }

    /**
     * Whether the last release rolled back automatically, and its clusters still run the version from before that
     * release.
     */
    private boolean isAsItWas(RolledBackVersion last) {
        return !last.asked()
                && fleet.stream().allMatch(past -> records.of(past.cluster(), last.release())
                        .map(line -> line.to().isEmpty()
                                ? !editions.same().has(past.now().template(), line.from())
                                : editions.same().has(past.now().template(), line.to()))
                        .orElse(true));
    }

    private RollbackTarget stays() {
        Map<RevisionHistory, Revision> now = new LinkedHashMap<>();
        fleet.forEach(past -> now.put(past, past.now()));
        RollbackTarget version = editions.version(now);
        boolean mixed =
                fleet.stream().anyMatch(past -> !editions.same().has(past.now().template(), version.images()));
        return mixed
                ? new RollbackTarget(
                        version.images(),
                        fleet.stream()
                                .map(past -> TemplateHash.of(past.now().template()))
                                .distinct()
                                .toList())
                : version;
    }

    private String nothing(RolledBackVersion last) {
        String further = previous(fleet.get(0))
                .map(each -> ". To go further back, name the version" + advice(List.of(each)))
                .orElse("");
        return "nothing to roll back: release " + last.release() + ", which brought " + String.join(", ", last.from())
                + ", rolled back by itself, and every cluster runs what it had before" + further;
    }

    /**
     * The revisions to roll back to if the last release changed only fields other than images. Clusters that it did not
     * change are omitted.
     */
    private Map<RevisionHistory, Revision> settings() {
        Map<RevisionHistory, Revision> found = new LinkedHashMap<>();
        for (RevisionHistory past : fleet) {
            boolean released = past.now().released();
            for (Revision each : past.before()) {
                if (!editions.key(each).equals(editions.key(past.now()))) {
                    break;
                }
                if (each.hasPodsOf(past.now().template())) {
                    released |= each.released();
                } else if (released && !records.isTakenBack(past, each, editions.same())) {
                    found.put(past, each);
                    break;
                }
            }
        }
        return found;
    }

    private Optional<Revision> previous(RevisionHistory past) {
        return past.before().stream()
                .filter(each -> !editions.key(each).equals(editions.key(past.now())))
                .filter(each -> !records.isTakenBack(past, each, editions.same()))
                .findFirst();
    }

    /**
     * For clusters that all run the same version, chooses the previous version. All clusters with a history must agree
     * on it.
     */
    private Choice common(Map<RevisionHistory, Revision> previous) {
        Map<Set<String>, Revision> readings = readings(previous.values());
        if (readings.size() == 1) {
            return new Choice.Go(editions.version(previous), "");
        }
        if (readings.isEmpty()) {
            return new Choice.Refused(none());
        }
        return refused(readings);
    }

    private String none() {
        List<Revision> others = fleet.stream()
                .flatMap(past -> past.before().stream()
                        .filter(each -> !editions.key(each).equals(editions.key(past.now()))))
                .toList();
        String now = editions.words(fleet.get(0).now());
        return others.isEmpty()
                ? "the history of no cluster has a version before " + now
                : "every version that ran beside " + now + " was rolled back. To run one of them again, name it"
                        + advice(others);
    }

    /** For clusters that run different versions, chooses the version that is current or previous in every cluster. */
    private Choice meeting(Map<RevisionHistory, Revision> previous) {
        Map<Set<String>, Revision> readings = new LinkedHashMap<>();
        for (RevisionHistory past : fleet) {
            List<Revision> near = new ArrayList<>(List.of(past.now()));
            Optional.ofNullable(previous.get(past)).ifPresent(near::add);
            readings.putAll(readings(near));
        }
        List<Set<String>> met = readings.keySet().stream()
                .filter(key -> fleet.stream()
                        .allMatch(past -> editions.key(past.now()).equals(key)
                                || previous.containsKey(past)
                                        && editions.key(previous.get(past)).equals(key)))
                .toList();
        if (met.size() != 1) {
            return refused(readings);
        }
        Map<RevisionHistory, Revision> meant = new LinkedHashMap<>();
        fleet.forEach(
                past -> meant.put(past, editions.key(past.now()).equals(met.get(0)) ? past.now() : previous.get(past)));
        return new Choice.Go(editions.version(meant), "");
    }

    private Map<Set<String>, Revision> readings(Collection<Revision> revisions) {
        Map<Set<String>, Revision> readings = new LinkedHashMap<>();
        revisions.forEach(each -> readings.putIfAbsent(editions.key(each), each));
        return readings;
    }

    private Choice refused(Map<Set<String>, Revision> readings) {
        String table = fleet.stream()
                .map(past -> past.cluster() + ": runs " + editions.words(past.now())
                        + previous(past)
                                .map(each -> ", before it " + editions.words(each))
                                .orElse(", and remembers no version before it"))
                .collect(Collectors.joining("\n  ", "\n  ", "\n"));
        return new Choice.Refused("the version before is not the same in all clusters:" + table
                + "Name the one that all shall run" + advice(readings.values()));
    }

    private String advice(Collection<Revision> choices) {
        Set<String> images = choices.stream()
                .map(each -> editions.images(each).get(0))
                .collect(Collectors.toCollection(TreeSet::new));
        return images.isEmpty() ? "" : ": to: '" + String.join("' or to: '", images) + "' (grey run: --earlier IMAGE)";
    }
}
