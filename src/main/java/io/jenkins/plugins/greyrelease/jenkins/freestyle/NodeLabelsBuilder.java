package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.NodeLabelsStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that labels nodes according to a table. */
public final class NodeLabelsBuilder extends TaskBuilder {
    private final NodeLabelsStep step;

    @DataBoundConstructor
    public NodeLabelsBuilder(NodeLabelsStep step) {
        this.step = step;
    }

    public NodeLabelsStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new NodeLabelsStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyNodeLabels")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
