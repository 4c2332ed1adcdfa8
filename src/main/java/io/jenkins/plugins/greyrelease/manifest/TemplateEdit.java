package io.jenkins.plugins.greyrelease.manifest;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;

/**
 * A change that is computed from the pod template of each cluster, because no single patch fits all templates. An edit
 * must be idempotent, so that a resumed release computes the same template.
 */
public interface TemplateEdit {
    /**
     * Returns the changed template, without modifying the given one.
     *
     * @param mainContainer the name of the app's main container
     * @throws ManifestException if the template does not allow the change
     */
    PodTemplateSpec applied(String mainContainer, PodTemplateSpec template);

    /** Returns a text that identifies the change. It becomes part of the plan hash. */
    String key();
}
