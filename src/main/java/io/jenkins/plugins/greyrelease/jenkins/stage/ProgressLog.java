package io.jenkins.plugins.greyrelease.jenkins.stage;

import hudson.model.Result;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/** A running step that shows the log of a stage. */
interface ProgressLog {

    StepContext context();

    /** Sets the step's label, unless the step got one before a restart. */
    void label(String label);

    /** Renames the enclosing stage. The clusters and the number of batches are not all known when a stage opens. */
    void nameStage(String name);

    /** Sets the result that viewers show for the step and its stage. The build result does not change. */
    void mark(Result result);
}
