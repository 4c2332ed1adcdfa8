package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.util.Map;

/**
 * Recognises the writes with which a release applies or restores the objects of a user's manifests. Their content is
 * the user's choice, so the other invariants treat them as the user's own edits.
 */
final class ManifestWrites {
    static final String WHO = "manifests";

    private ManifestWrites() {}

    /** Returns the change, attributed to the manifests if it applies or restores one of their objects. */
    static <T extends HasMetadata> StoredChange<T> attributed(StoredChange<T> change) {
        return isOne(change)
                ? new StoredChange<>(
                        change.version(), WHO, change.verb(), change.kind(), change.before(), change.after())
                : change;
    }

    static boolean isOne(StoredChange<?> change) {
        // The Deployment controller copies a Deployment's annotations to its ReplicaSet.
        if (!ReleaseLabels.MANAGER.equals(change.who()) || change.object() instanceof ReplicaSet) {
            return false;
        }
        boolean deletes = change.after() != null && change.after().getMetadata().getDeletionTimestamp() != null;
        return !appliedBy(change.before()).equals(deletes ? "" : appliedBy(change.after()));
    }

    /** Returns the annotation that names the release that applied the object, or an empty string. */
    static String appliedBy(@CheckForNull HasMetadata object) {
        Map<String, String> annotations =
                object == null ? null : object.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(ReleaseLabels.APPLIED_BY, "");
    }
}
