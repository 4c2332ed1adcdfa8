package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.NodeLabelsStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Nodes are labelled by a table. */
public final class NodeLabelsBuilder extends TaskBuilder {
    private final NodeLabelsStep step;

    /** @param step the arguments */
    @DataBoundConstructor
    public NodeLabelsBuilder(NodeLabelsStep step) {
        this.step = step;
    }

    /** The arguments. */
    public NodeLabelsStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new NodeLabelsStep() : step;
    }

    /** Its form. */
    @Extension
    @Symbol("greyNodeLabels")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
