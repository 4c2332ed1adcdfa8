package io.jenkins.plugins.greyrelease.release.version;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory.Revision;
import java.util.Optional;

/** The release history of an app in one cluster, derived from the app's Deployment, ReplicaSets and release record. */
public record ClusterHistory(
        HasMetadata stable, RevisionHistory revisions, AppRecord record, Optional<ReleaseSpec> request) {

    /** Creates the history of an app whose release in progress, if any, does not matter. */
    public ClusterHistory(HasMetadata stable, RevisionHistory revisions, AppRecord record) {
        this(stable, revisions, record, Optional.empty());
    }

    /** Describes whether the changes of one release are still in effect in a cluster. */
    sealed interface Remains {
        /** The release is deployed or in progress. Undoing it restores the given revision. */
        record InPlace(Revision before) implements Remains {}

        /** There is nothing to undo, for the given reason. */
        record Gone(String reason) implements Remains {}

        /** The release might still be deployed, but the previous version cannot be determined. */
        record Unknown(String reason) implements Remains {}
    }

    public String cluster() {
        return revisions.cluster();
    }

    /** The ID of the release in progress in this cluster, or an empty string if there is none. */
    String inProgress() {
        return Workloads.label(stable, ReleaseLabels.RELEASE);
    }

    /** Whether the record contains the final line of the given release. */
    boolean hasEnded(String release) {
        return record.of(release).stream().anyMatch(line -> line.is(Kind.ENDED));
    }

    /**
     * Returns whether the changes of a release are still in effect, or empty if the release never changed this cluster.
     */
    Optional<Remains> remainsOf(String release) {
        if (inProgress().equals(release)) {
            // If the release had finished in this cluster and is now being rolled back, the TARGET label holds the hash
            // of the old version.
            boolean reverts = ReleaseLabels.MODE_REVERT.equals(Workloads.label(stable, ReleaseLabels.MODE));
            return Optional.of(restoring(
                    withHash(Workloads.label(stable, reverts ? ReleaseLabels.TARGET : ReleaseLabels.ORIGIN))));
        }
        if (rolledBack(release)) {
            return Optional.of(new Remains.Gone("has already been rolled back"));
        }
        Optional<ReleaseStartDetails> start = ReleaseStartDetails.in(record.of(release));
        if (start.isEmpty()) {
            return firstRevisionOf(release)
                    .map(created -> created.hasPodsOf(revisions.now().template())
                            ? new Remains.Unknown(
                                    "the release record does not show which version was running before that release")
                            : replaced());
        }
        return Optional.of(successor(release).orElseGet(() -> remains(release, start.get())));
    }

    /**
     * Returns why this release is neither still deployed nor rolled back. It is empty if the release was never here.
     */
    public Optional<String> changeSince(String release) {
        if (!inProgress().isEmpty()) {
            return Optional.of("release " + inProgress() + " is in progress");
        }
        return remainsOf(release)
                .flatMap(remains -> remains instanceof Remains.Gone gone
                        ? Optional.of("release " + release + " " + gone.reason())
                        : Optional.empty())
                .filter(reason -> ReleaseStartDetails.in(record.of(release))
                                .filter(start -> TemplateHash.matches(
                                        start.fromTemplate(), revisions.now().template()))
                                .isEmpty()
                        && !rolledBack(release));
    }

    private Remains remains(String release, ReleaseStartDetails start) {
        // Older release records have no template hashes. In that case, find the release's revision by the release ID in
        // the ReplicaSet's name.
        boolean hasHashes = !start.fromTemplate().isEmpty();
        Optional<Revision> releasedRevision = hasHashes ? withHash(start.toTemplate()) : firstRevisionOf(release);
        if (releasedRevision
                .filter(each -> each.hasPodsOf(revisions.now().template()))
                .isEmpty()) {
            return replaced();
        }
        Optional<Revision> before = hasHashes
                ? withHash(start.fromTemplate())
                : revisions.before().stream()
                        .filter(each -> each.number() < releasedRevision.get().number())
                        .findFirst()
                        .filter(each -> PodImages.of(each.template()).containsAll(start.from()));
        return before.filter(revisions.now()::equals).isPresent() ? replaced() : restoring(before);
    }

    private Remains replaced() {
        return new Remains.Gone("is no longer deployed: the cluster is running "
                + String.join(", ", PodImages.of(revisions.now().template())));
    }

    private static Remains restoring(Optional<Revision> before) {
        return before.<Remains>map(Remains.InPlace::new)
                .orElseGet(() ->
                        new Remains.Unknown("the previous version is no longer in the workload's revision history"));
    }

    /**
     * Finds the next release after the given one that changed this cluster and was not rolled back automatically. If
     * there is such a release, the given release is no longer in effect.
     */
    private Optional<Remains> successor(String release) {
        return record.events().stream()
                .dropWhile(line -> !line.release().equals(release))
                .filter(line -> !line.release().equals(release))
                .flatMap(line -> ReleaseStartDetails.in(line).stream()
                        .filter(start -> !rolledBack(line.release()))
                        .<Remains>map(start ->
                                new Remains.Gone((start.back() ? "has already been rolled back" : "has been replaced")
                                        + " by release " + line.release())))
                .findFirst();
    }

    private boolean rolledBack(String release) {
        return record.of(release).stream()
                .anyMatch(line -> line.is(Kind.ENDED) && line.outcome().equals(Outcome.ROLLED_BACK.id()));
    }

    private Optional<Revision> firstRevisionOf(String release) {
        return revisions.all().filter(each -> each.release().equals(release)).reduce((newer, older) -> older);
    }

    private Optional<Revision> withHash(String hash) {
        return revisions
                .all()
                .filter(each -> TemplateHash.matches(hash, each.template()))
                .findFirst();
    }
}
