package io.jenkins.plugins.greyrelease.jenkins.stage;

import hudson.model.Result;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/** A running step that shows the log of a stage. */
interface ProgressLog {

    StepContext context();

    /** Names the stage and this step. The names change, because not all details are known when a stage opens. */
    void label(String stageName, String stepName);

    /** Sets the result that viewers show for the step and its stage. The build result does not change. */
    void mark(Result result);
}
