package io.jenkins.plugins.greyrelease.deploy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Amends the stored manifest of the newest revision, so that {@code helm rollback} restores everything.
 *
 * <p>Helm assumes that this manifest describes the cluster. Helm 3 fails if an object of the target revision exists
 * although the manifest lacks it (helm/helm#8228). A second rollback then compares the target with itself, and so
 * removes neither the fields nor the objects of the new version. Deleting the object first is not an option, because
 * running pods use it.
 */
public final class RollbackBaseline {
    private static final String SEPARATOR = "\n---\n";
    private static final String START = SEPARATOR + "# Added by Grey Release for 'helm rollback'" + SEPARATOR;
    private static final String END = SEPARATOR + "# End of the addition by Grey Release" + SEPARATOR;
    private static final Pattern ADDITION =
            Pattern.compile(Pattern.quote(START) + ".*?" + Pattern.quote(END), Pattern.DOTALL);

    private RollbackBaseline() {}

    /**
     * Returns the amended Secret of the newest revision, or empty if it needs no change.
     *
     * @param wasKept whether the release has protected an object from deletion
     */
    public static Optional<Secret> amended(HelmHistory history, int target, Predicate<HasMetadata> wasKept) {
        Optional<HelmRevision> wanted = history.revision(target).map(HelmHistory.Entry::content);
        Optional<HelmHistory.Entry> applied = history.newest(entry -> !entry.isIncompleteRollback());
        if (wanted.isEmpty() || applied.isEmpty()) {
            return Optional.empty();
        }
        HelmHistory.Entry latest = history.latest().orElseThrow();
        HelmRevision current = original(latest.content());
        // If a manifest lists an object twice, Helm compares the target with the first occurrence.
        String before = latest.isIncompleteRollback()
                ? original(applied.get().content()).manifest()
                : "";
        Set<String> listed =
                current.objects().stream().map(RollbackBaseline::identity).collect(Collectors.toSet());
        // Helm deletes objects last, so any old object can still exist after a failed upgrade.
        String after = Stream.of(wanted.get().manifest().split("(?m)^---.*\n"))
                .filter(document -> wanted.get().withManifest(document).objects().stream()
                        .anyMatch(object ->
                                !listed.contains(identity(object)) && (!latest.isDeployed() || wasKept.test(object))))
                .collect(Collectors.joining(SEPARATOR));
        return changed(latest, current.withManifest(addition(before) + current.manifest() + addition(after)));
    }

    /** Returns the Secret with the manifest that Helm had stored, or empty if it was not amended. */
    public static Optional<Secret> restored(HelmHistory.Entry entry) {
        return changed(entry, original(entry.content()));
    }

    private static Optional<Secret> changed(HelmHistory.Entry entry, HelmRevision wanted) {
        return wanted.equals(entry.content()) ? Optional.empty() : Optional.of(wanted.storedIn(entry.secret()));
    }

    private static HelmRevision original(HelmRevision revision) {
        return revision.withManifest(ADDITION.matcher(revision.manifest()).replaceAll(""));
    }

    private static String addition(String documents) {
        return documents.isEmpty() ? "" : START + documents + END;
    }

    private static String identity(HasMetadata object) {
        return object.getKind() + "/" + object.getMetadata().getNamespace() + "/"
                + object.getMetadata().getName();
    }
}
