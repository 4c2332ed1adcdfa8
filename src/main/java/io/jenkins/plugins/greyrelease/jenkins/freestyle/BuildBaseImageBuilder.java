package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.BuildBaseImageStep;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that builds the base image for an application type. */
public final class BuildBaseImageBuilder extends TaskBuilder {
    private final BuildBaseImageStep step;

    @DataBoundConstructor
    public BuildBaseImageBuilder(BuildBaseImageStep step) {
        this.step = step;
    }

    public BuildBaseImageStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new BuildBaseImageStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyBuildBaseImage")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
