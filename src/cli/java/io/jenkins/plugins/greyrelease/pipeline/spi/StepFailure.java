package io.jenkins.plugins.greyrelease.pipeline.spi;

import io.jenkins.plugins.greyrelease.step.StepOutcome;

/** A step that failed for a reason that its message says in full; Jenkins' {@code hudson.AbortException}. */
public final class StepFailure extends RuntimeException {

    /** The class that Jenkins throws in its place. */
    public static final String JENKINS = "hudson.AbortException";

    private final StepOutcome.Status status;

    /** A failure with a message for people. */
    public StepFailure(String message) {
        this(message, StepOutcome.Status.FAILURE);
    }

    /**
     * The failure of one of the plugin's steps, whose status decides the exit code if the pipeline does not catch it.
     */
    public StepFailure(String message, StepOutcome.Status status) {
        super(message);
        this.status = status;
    }

    /** A failure that has another one behind it. */
    public StepFailure(String message, Throwable cause) {
        super(message, cause);
        this.status = StepOutcome.Status.FAILURE;
    }

    /** How the step ended. */
    public StepOutcome.Status status() {
        return status;
    }

    /** As scripts print it in Jenkins. */
    @Override
    public String toString() {
        return JENKINS + ": " + getMessage();
    }
}
