package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.BuildImageStep;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that builds an application image. */
public final class BuildImageBuilder extends TaskBuilder {
    private final BuildImageStep step;

    @DataBoundConstructor
    public BuildImageBuilder(BuildImageStep step) {
        this.step = step;
    }

    public BuildImageStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new BuildImageStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyBuildImage")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
