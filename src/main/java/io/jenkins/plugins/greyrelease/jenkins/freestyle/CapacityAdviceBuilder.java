package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.CapacityAdviceStep;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Says what apps should request. */
public final class CapacityAdviceBuilder extends TaskBuilder {
    private final CapacityAdviceStep step;

    /** @param step the arguments */
    @DataBoundConstructor
    public CapacityAdviceBuilder(CapacityAdviceStep step) {
        this.step = step;
    }

    /** The arguments. */
    public CapacityAdviceStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new CapacityAdviceStep() : step;
    }

    /** Its form. */
    @Extension
    @Symbol("greyCapacityAdvice")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
