package io.jenkins.plugins.greyrelease.cli;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.FleetResponses;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease;
import io.jenkins.plugins.greyrelease.release.remote.ReleasesInProgress;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.version.ReleaseOrder;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.UnreachableException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the release that {@code grey undo} rolls back by default. */
final class LastRelease {
    private LastRelease() {}

    /**
     * Returns the ID of the app's newest release. Never skips to an older release, so that a repeated command cannot
     * roll back further.
     *
     * @param without the clusters that are not read
     * @throws RefusedException if that release is unknown, unfinished, or itself a rollback
     */
    static String find(LiveSession session, AppOption app, List<String> without) throws InterruptedException {
        String name = app.qualifiedName();
        Map<String, AppRecord> records = records(session, app.key(), without);
        List<String> newest = new ReleaseOrder(
                        records.values().stream().map(AppRecord::events).toList())
                .newest();
        if (newest.isEmpty()) {
            SimilarApp.requireKnown(session, app);
            throw new RefusedException("no selected cluster has a record of a release of " + name
                    + ". To restore an earlier version, add --to REVISION or --to IMAGE");
        }
        if (newest.size() > 1) {
            throw new RefusedException(
                    "the selected clusters have different last releases of " + name + ": " + String.join(", ", newest)
                            + ". Choose one with --release. Run 'grey history " + name + "' to compare them");
        }
        PastRelease last = PastRelease.of(app.key(), records).stream()
                .filter(each -> each.release().equals(newest.get(0)))
                .findFirst()
                .orElseThrow();
        ReleasesInProgress open = LiveSession.await(ReleasesInProgress.find(
                remaining(session, app.key(), without), app.namespace(), app.name(), app.kind(), session.scheduler()));
        if (!open.locked().isEmpty()) {
            throw new RefusedException("release " + open.releases().get(0) + " of " + name
                    + " has not finished. To roll it back, use 'grey rollback'. To continue it, use 'grey resume'");
        }
        if (last.startDetails().filter(ReleaseStartDetails::back).isPresent()) {
            throw new RefusedException("the last release of " + name + ", " + last.release()
                    + ", was itself a rollback. To change the version again, add --to REVISION or --to IMAGE");
        }
        return last.release();
    }

    private static Fleet remaining(LiveSession session, AppKey app, List<String> without) {
        return new Fleet(session.fleet().members().stream()
                .filter(each -> each.allows(app.namespace()) && !without.contains(each.name()))
                .toList());
    }

    private static Map<String, AppRecord> records(LiveSession session, AppKey app, List<String> without)
            throws InterruptedException {
        FleetResponses<Optional<ConfigMap>> found = LiveSession.await(FleetResponses.all(
                remaining(session, app, without),
                member -> KubeCalls.find(
                        member.cluster(), Kind.CONFIG_MAP, app.namespace(), ReleaseLabels.objectName(app.app()))));
        if (!found.errors().isEmpty()) {
            throw new UnreachableException("cannot determine the last release of " + app.describe() + ": "
                    + String.join("; ", found.errors().values()) + ". Nothing was changed. Try again, or add --without "
                    + String.join(",", found.errors().keySet()));
        }
        Map<String, AppRecord> records = new LinkedHashMap<>();
        found.answers().forEach((cluster, map) -> map.ifPresent(each -> records.put(cluster, AppRecord.of(each))));
        return records;
    }
}
