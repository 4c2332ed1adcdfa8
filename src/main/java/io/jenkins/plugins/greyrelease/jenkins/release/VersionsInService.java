package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The version of each app in each cluster, according to the finished releases of one job. Other jobs may have released
 * newer versions in the meantime.
 *
 * @param places one entry per app and cluster, ordered by when the app was first released to the cluster
 * @param released the apps that the job has released, as {@code namespace/app}, excluding rollbacks
 */
public record VersionsInService(List<AppInCluster> places, List<String> released) {
    /** The maximum number of entries. Above this limit, the entries with the oldest releases are dropped. */
    private static final int MAX_PLACES = 1000;

    public VersionsInService {
        places = places == null ? List.of() : List.copyOf(places);
        // Files saved by earlier plugin versions do not contain 'released', so derive that list from 'places'. An app
        // counts as released by this job if one of its entries has an empty remark, which indicates a successful
        // release.
        released = released != null
                ? List.copyOf(released)
                : places.stream()
                        .filter(appInCluster -> "".equals(appInCluster.remark()))
                        .map(place -> place.namespace() + "/" + place.app())
                        .distinct()
                        .toList();
    }

    public VersionsInService(List<AppInCluster> places) {
        this(places, null);
    }

    /**
     * One app in one cluster.
     *
     * @param image the running image; empty if this job never completed a release in the cluster
     * @param release the ID of the last release that ended in the cluster
     * @param run the {@code Run.getExternalizableId()} of the run that started that release
     * @param at the end time in ISO 8601
     * @param remark a note, for example that the release was rolled back; empty if the last release deployed its new
     *     version successfully
     * @param revisions the commits that the image was built from; empty if unknown
     * @param message the remark with its message code; plain text in files from earlier plugin versions
     */
    public record AppInCluster(
            String app,
            String namespace,
            String cluster,
            String image,
            String release,
            String run,
            String at,
            String remark,
            List<Revision> revisions,
            Message message) {
        public AppInCluster {
            message = message == null ? Message.plain(remark) : message;
            revisions = revisions == null ? List.of() : List.copyOf(revisions);
        }

        boolean sameAs(AppInCluster other) {
            return app.equals(other.app) && namespace.equals(other.namespace) && cluster.equals(other.cluster);
        }
    }

    /** A checked-out commit and its source repository. */
    public record Revision(String source, String commit) {}

    /**
     * Returns a copy that is updated with the result of a finished release.
     *
     * @param result the step's return value
     * @param revisions the commits that the release's run checked out; empty if those commits do not identify the
     *     image's source
     */
    VersionsInService after(SavedUndertaking ended, Map<String, Object> result, List<Revision> revisions) {
        VersionsInService updated = this;
        if (result.get("clusters") instanceof List<?> clusters) {
            for (Object each : clusters) {
                if (each instanceof Map<?, ?> cluster) {
                    updated = updated.after(ended, result, cluster, revisions);
                }
            }
        }
        if (ended.isRollback() || updated.equals(this)) {
            return updated;
        }
        Stream<String> apps = Stream.concat(
                released.stream(),
                ended.group()
                        .map(group -> group.members().stream().map(GroupLayout::app))
                        .orElseGet(() -> Stream.of(ended.app))
                        .map(app -> ended.namespace + "/" + app));
        return new VersionsInService(updated.places, apps.distinct().toList());
    }

    private VersionsInService after(
            SavedUndertaking ended, Map<String, Object> result, Map<?, ?> cluster, List<Revision> revisions) {
        String name = text(cluster.get("cluster"));
        String release = text(result.get("release"));
        AppInCluster newEntry = new AppInCluster(
                ended.app, ended.namespace, name, "", release, ended.run, ended.ended, "", List.of(), Message.NONE);
        AppInCluster before =
                places.stream().filter(newEntry::sameAs).findFirst().orElse(null);
        if (before != null && before.at().compareTo(ended.ended) > 0) {
            return this;
        }
        String old = before == null ? "" : before.image();
        List<Revision> oldRevisions = before == null ? List.of() : before.revisions();
        boolean skipped = text(cluster.get("ended")).equals("unreachable")
                && List.of("refused", "released").contains(text(result.get("outcome")));
        if (skipped) {
            // The release never started in this cluster, so the existing entry is still valid.
            return this;
        }
        return switch (text(cluster.get("ended"))) {
            case "new" ->
                ended.isRollback()
                        ? with(
                                newEntry,
                                text(result.get("image")),
                                Message.of("status.version-restored", "rolled back to an earlier version"),
                                List.of())
                        : with(newEntry, text(result.get("image")), Message.NONE, merge(oldRevisions, revisions));
            case "old" ->
                with(
                        newEntry,
                        old,
                        old.isEmpty()
                                ? Message.of(
                                        "status.version-as-before",
                                        "release {0} was rolled back to the previous version",
                                        release)
                                : Message.of("status.version-rolled-back", "release {0} was rolled back", release),
                        oldRevisions);
            case "paused", "unreachable" ->
                with(
                        newEntry,
                        old,
                        Message.of(
                                "status.version-open",
                                "release {0} is unfinished in this cluster, and some pods may run a different version",
                                release),
                        oldRevisions);
            default -> this;
        };
    }

    /**
     * Merges the revisions that a run checked out with the previously recorded revisions. If the run did not check out
     * a repository, the previous revision of that repository is kept. For example, a run does not check out a shared
     * library that Jenkins has cached.
     */
    private static List<Revision> merge(List<Revision> before, List<Revision> now) {
        if (now.isEmpty()) {
            return now;
        }
        List<Revision> all = new ArrayList<>(now);
        before.stream()
                .filter(old -> now.stream().noneMatch(each -> each.source().equals(old.source())))
                .forEach(all::add);
        return all;
    }

    private VersionsInService with(AppInCluster appInCluster, String image, Message remark, List<Revision> revisions) {
        List<AppInCluster> all = new ArrayList<>(places);
        AppInCluster now = new AppInCluster(
                appInCluster.app(),
                appInCluster.namespace(),
                appInCluster.cluster(),
                image,
                appInCluster.release(),
                appInCluster.run(),
                appInCluster.at(),
                remark.text(),
                revisions,
                remark);
        int at = 0;
        while (at < all.size() && !all.get(at).sameAs(now)) {
            at++;
        }
        if (at < all.size()) {
            all.set(at, now);
        } else {
            all.add(now);
        }
        if (all.size() > MAX_PLACES) {
            all.stream().min((a, b) -> a.at().compareTo(b.at())).ifPresent(all::remove);
        }
        return new VersionsInService(all, released);
    }

    private static String text(Object value) {
        return Objects.toString(value, "");
    }
}
