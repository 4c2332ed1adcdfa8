package io.jenkins.plugins.greyrelease.gitlab;

import java.util.Locale;

/** The state of a release. GitLab uses these values for both deployments and commit statuses. */
enum DeployState {
    RUNNING,
    SUCCESS,
    FAILED,
    CANCELED;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
