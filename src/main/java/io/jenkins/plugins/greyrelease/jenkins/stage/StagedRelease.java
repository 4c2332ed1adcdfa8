package io.jenkins.plugins.greyrelease.jenkins.stage;

import java.io.Serializable;
import org.jenkinsci.plugins.workflow.steps.BodyExecutionCallback;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/** The execution of a release step, as {@link ReleaseStages} uses it. */
public interface StagedRelease extends Serializable {

    StepContext getContext();

    String getStatus();

    /** Aborts the release. The step ends when the release has ended. */
    void stop(Throwable cause);

    /** Lets the viewers show that the stage around the release step has failed. The build result does not change. */
    void markFailed(Throwable failure);

    /** Writes a line to the log of a step. */
    void log(StepContext step, String line);

    /**
     * Starts the user's block as the body of another step.
     *
     * @param first a callback that is notified before the release receives the verdict
     * @return false if the block did not start, for example because the release no longer needs the check
     */
    boolean startCheck(StepContext step, BodyExecutionCallback first);
}
