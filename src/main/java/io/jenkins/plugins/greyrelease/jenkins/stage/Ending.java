package io.jenkins.plugins.greyrelease.jenkins.stage;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import java.io.Serializable;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/**
 * The end of a step.
 *
 * @param returned the step's return value
 * @param failure the exception with which the step fails, or null
 * @param warning the reason why the run is unstable, or null
 */
public record Ending(
        @CheckForNull Object returned,
        @CheckForNull Throwable failure,
        @CheckForNull String warning) implements Serializable {

    public static Ending failed(Throwable failure) {
        return new Ending(null, failure, null);
    }

    /** Ends a step with the return value or the exception. */
    public void complete(StepContext step) {
        if (failure == null) {
            step.onSuccess(returned);
        } else {
            step.onFailure(failure);
        }
    }
}
