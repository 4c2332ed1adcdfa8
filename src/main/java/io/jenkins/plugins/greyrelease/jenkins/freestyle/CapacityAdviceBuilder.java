package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.CapacityAdviceStep;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that recommends resource requests for apps. */
public final class CapacityAdviceBuilder extends TaskBuilder {
    private final CapacityAdviceStep step;

    @DataBoundConstructor
    public CapacityAdviceBuilder(CapacityAdviceStep step) {
        this.step = step;
    }

    public CapacityAdviceStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new CapacityAdviceStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyCapacityAdvice")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
