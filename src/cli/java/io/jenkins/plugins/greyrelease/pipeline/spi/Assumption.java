package io.jenkins.plugins.greyrelease.pipeline.spi;

/**
 * An external effect that was replaced by an answer instead of being executed.
 *
 * @param stepId the step's id as in {@link PipelineListener#stepStarted}
 * @param step the step's name
 * @param text the command, or a summary of the arguments
 * @param answer the outcome that was used, and its source
 */
public record Assumption(String stepId, String step, String text, Position position, StepAnswer answer) {

    /** A key that is stable across runs of the same Jenkinsfile. */
    public String key() {
        return position + " " + step + " " + text;
    }
}
