package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.IsolatePodStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that isolates a pod for analysis. */
public final class IsolatePodBuilder extends TaskBuilder {
    private final IsolatePodStep step;

    @DataBoundConstructor
    public IsolatePodBuilder(IsolatePodStep step) {
        this.step = step;
    }

    public IsolatePodStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new IsolatePodStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyIsolatePod")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
