package io.jenkins.plugins.greyrelease.release.overview;

/**
 * A pod that is not ready for a reason other than normal startup.
 *
 * @param pod the pod name
 * @param isNew whether the pod runs the new version
 * @param reason the reason that Kubernetes reports
 */
public record FailingPod(String pod, boolean isNew, String reason) {}
