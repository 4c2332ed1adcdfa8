package io.jenkins.plugins.greyrelease.step.environment;

import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;

/** Ends the step with a status. The caller adds the names of the environment and its cluster to the message. */
final class EnvironmentException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Status status;

    EnvironmentException(Status status, String message) {
        super(message);
        this.status = status;
    }

    Status status() {
        return status;
    }
}
