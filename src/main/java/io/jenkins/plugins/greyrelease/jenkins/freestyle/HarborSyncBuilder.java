package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.HarborSyncStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that copies an image to other registries. */
public final class HarborSyncBuilder extends TaskBuilder {
    private final HarborSyncStep step;

    @DataBoundConstructor
    public HarborSyncBuilder(HarborSyncStep step) {
        this.step = step;
    }

    public HarborSyncStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new HarborSyncStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyHarborSync")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
