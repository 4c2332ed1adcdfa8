package io.jenkins.plugins.greyrelease.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.spi.AssumptionTally;
import io.jenkins.plugins.greyrelease.pipeline.spi.BuildResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallMistake;
import io.jenkins.plugins.greyrelease.pipeline.spi.PipelineBuild;
import io.jenkins.plugins.greyrelease.pipeline.spi.Position;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepFailure;
import io.jenkins.plugins.greyrelease.pipeline.spi.UsageError;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.util.Optional;

/**
 * How a run ended.
 *
 * @param failure what ended it early, with its place; a {@code UsageError} means that the Jenkinsfile is wrong
 * @param build what the build page would show
 * @param tally the steps that ran
 */
public record PipelineOutcome(
        BuildResult result, Optional<Failure> failure, PipelineBuild build, AssumptionTally tally) {

    /** Whether the run did not succeed because a step was left open, as when a cluster cannot be reached. */
    public boolean isOpen() {
        return failure.map(end -> end.cause() instanceof StepFailure step && step.status() == StepOutcome.Status.OPEN)
                .orElse(result == BuildResult.UNSTABLE && build.hasMissedCluster());
    }

    /**
     * What ended a run early.
     *
     * @param at where the Jenkinsfile was
     */
    public record Failure(Throwable cause, Optional<Position> at) {

        /** Whether the Jenkinsfile or the input of a step was rejected. */
        public boolean isRejection() {
            StepOutcome.Status status =
                    cause instanceof StepFailure step ? step.status() : StepOutcome.Status.of(cause);
            return status == StepOutcome.Status.REFUSED || cause instanceof UsageError || cause instanceof CallMistake;
        }

        /** One line for people: place and message. */
        public String message() {
            String text = Causes.words(cause);
            boolean told = at.isEmpty() || cause instanceof UsageError;
            return told ? text : at.get() + ": " + text;
        }
    }
}
