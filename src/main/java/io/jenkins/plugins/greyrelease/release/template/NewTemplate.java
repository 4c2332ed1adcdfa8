package io.jenkins.plugins.greyrelease.release.template;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.RollbackTarget;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.version.NamedVersion;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import java.util.List;
import java.util.Optional;

/**
 * Resolves the pod template that a {@link Change} specifies, without merging. {@link RequestedTemplate} merges the
 * result into the cluster's live template.
 */
public final class NewTemplate {
    private NewTemplate() {}

    /**
     * Returns the pod template that the change specifies.
     *
     * @param owned the workload's revisions, needed for a rollback to an earlier version
     * @param problems receives an error if the template cannot be determined, for example because the earlier version
     *     is not in the history
     * @return empty if problems were added
     */
    public static Optional<PodTemplateSpec> of(
            Change change, HasMetadata stable, List<WorkloadRevision> owned, Problems problems) {
        if (change instanceof Change.Image image) {
            return NewImage.in(WorkloadFields.template(stable), image, problems);
        }
        if (change instanceof Change.Manifest manifest) {
            return Optional.of(manifest.template());
        }
        return earlier((Change.Earlier) change, stable, owned, problems);
    }

    /** Finds the template of the rollback target that was chosen for all clusters. */
    private static Optional<PodTemplateSpec> earlier(
            Change.Earlier change, HasMetadata stable, List<WorkloadRevision> owned, Problems problems) {
        RevisionHistory history = RevisionHistory.of("", stable, owned);
        Optional<PodTemplateSpec> found = change.version().isPresent()
                ? history.template(change.version().get())
                : previousInCluster(change, history);
        if (found.isEmpty()) {
            String wanted = change.version()
                    .map(RollbackTarget::describe)
                    .or(change::to)
                    .orElse("the previous version");
            String known = history.describe();
            problems.bad(
                    "to",
                    wanted,
                    (known.isEmpty()
                                    ? "the " + stable.getKind() + "'s history has no earlier revision"
                                    : "not found in the " + stable.getKind() + "'s history, which has the revisions "
                                            + known)
                            + ". Start a new release of the requested image in this cluster, or exclude the cluster");
        }
        return found;
    }

    /**
     * Finds the newest revision in this cluster other than the current one. Older versions of this program (format 1)
     * chose the rollback target this way.
     */
    private static Optional<PodTemplateSpec> previousInCluster(Change.Earlier change, RevisionHistory history) {
        return history.before().stream()
                .filter(each -> change.to()
                        .filter(to -> !NamedVersion.isNamed(each, to))
                        .isEmpty())
                .findFirst()
                .map(RevisionHistory.Revision::template);
    }

    /** Returns a template that differs only by an annotation, which is derived from the template and the given hash. */
    public static PodTemplateSpec marked(PodTemplateSpec wanted, String hash) {
        String value = Hashes.sha256(TemplateHash.of(wanted) + hash).substring(0, 16);
        return wanted.edit()
                .editOrNewMetadata()
                .addToAnnotations(ReleaseLabels.MANIFESTS, value)
                .endMetadata()
                .build();
    }
}
