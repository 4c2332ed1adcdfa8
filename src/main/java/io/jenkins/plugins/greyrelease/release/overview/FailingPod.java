package io.jenkins.plugins.greyrelease.release.overview;

/**
 * A pod that is not ready for a reason other than normal startup.
 *
 * @param pod the pod name
 * @param fresh whether the pod runs the new version
 * @param why the reason that Kubernetes reports
 */
public record FailingPod(String pod, boolean isNew, String reason) {}
