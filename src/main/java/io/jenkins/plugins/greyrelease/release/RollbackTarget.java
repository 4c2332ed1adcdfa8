package io.jenkins.plugins.greyrelease.release;

import java.util.List;

/**
 * The target version of a rollback, chosen once for all clusters before anything is changed. Each cluster takes the pod
 * template from its own ReplicaSet of that version.
 *
 * @param images as referenced in one of the clusters; a template with all of these images matches
 * @param templates template hashes that disambiguate if several templates have these images; usually empty
 */
public record RollbackTarget(List<String> images, List<String> templates) {
    public RollbackTarget {
        images = List.copyOf(images);
        templates = List.copyOf(templates);
    }

    /** Returns a target that is identified by its images alone. */
    public static RollbackTarget of(List<String> images) {
        return new RollbackTarget(images, List.of());
    }

    /** Returns the comma-separated images. */
    public String describe() {
        return String.join(", ", images);
    }
}
