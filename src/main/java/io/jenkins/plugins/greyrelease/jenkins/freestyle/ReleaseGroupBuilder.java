package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.ReleaseGroupStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that releases several apps as one. Pod health is the only check of each batch. */
public final class ReleaseGroupBuilder extends ReleaseBuilder {
    private final ReleaseGroupStep step;

    @DataBoundConstructor
    public ReleaseGroupBuilder(ReleaseGroupStep step) {
        this.step = step;
    }

    public ReleaseGroupStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new ReleaseGroupStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyReleaseGroup")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
