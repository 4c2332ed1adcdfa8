package io.jenkins.plugins.greyrelease.jenkins.stage;

import hudson.model.TaskListener;
import java.util.Set;
import org.jenkinsci.plugins.workflow.graph.FlowNode;
import org.jenkinsci.plugins.workflow.steps.StepDescriptor;

/** Base class for the descriptors of the steps that only {@code ReleaseScript.groovy} calls. */
abstract class InternalStepDescriptor extends StepDescriptor {

    @Override
    public Set<? extends Class<?>> getRequiredContext() {
        return Set.of(FlowNode.class, TaskListener.class);
    }

    /** Removes the step from the main list of the snippet generator. */
    @Override
    public boolean isAdvanced() {
        return true;
    }
}
