package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.IsolatePodStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** A pod is isolated for analysis. */
public final class IsolatePodBuilder extends TaskBuilder {
    private final IsolatePodStep step;

    /** @param step the arguments */
    @DataBoundConstructor
    public IsolatePodBuilder(IsolatePodStep step) {
        this.step = step;
    }

    /** The arguments. */
    public IsolatePodStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new IsolatePodStep() : step;
    }

    /** Its form. */
    @Extension
    @Symbol("greyIsolatePod")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
