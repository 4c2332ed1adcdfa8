package io.jenkins.plugins.greyrelease.pipeline.spi;

/** The final status of a step. */
public enum StepStatus {
    SUCCESS,
    UNSTABLE,
    FAILURE,
    ABORTED,
    SKIPPED
}
