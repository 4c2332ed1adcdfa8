package io.jenkins.plugins.greyrelease.rehearsal.trace;

import io.jenkins.plugins.greyrelease.pipeline.spi.Position;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepStatus;
import java.time.Duration;

/**
 * One step of the pipeline from start to end.
 *
 * @param id unique in the trace
 * @param parent the id of the enclosing step, or null
 * @param name the step, such as {@code stage}
 * @param label a summary of the arguments; may be empty
 * @param end null while the step runs
 * @param position the position in the Jenkinsfile, such as {@code Jenkinsfile:12:5}; may be empty
 */
public record StepSpan(
        String id,
        String parent,
        String name,
        String label,
        Duration start,
        Duration end,
        Status status,
        String position) {

    /** The status of a step. */
    public enum Status {
        RUNNING,
        SUCCESS,
        SKIPPED,
        UNSTABLE,
        FAILED,
        ABORTED;

        /** Converts the status that the pipeline reports. */
        public static Status of(StepStatus status) {
            return switch (status) {
                case SUCCESS -> SUCCESS;
                case SKIPPED -> SKIPPED;
                case UNSTABLE -> UNSTABLE;
                case FAILURE -> FAILED;
                case ABORTED -> ABORTED;
            };
        }
    }

    /** Creates the span of a step that the pipeline has reported as started. */
    public static StepSpan started(
            String id, String parentId, String name, String label, Duration start, Position position) {
        return new StepSpan(
                id,
                parentId.isEmpty() ? null : parentId,
                name,
                label,
                start,
                null,
                Status.RUNNING,
                position.toString());
    }

    /** The duration of the step; zero while it runs. */
    public Duration took() {
        return end == null ? Duration.ZERO : end.minus(start);
    }
}
