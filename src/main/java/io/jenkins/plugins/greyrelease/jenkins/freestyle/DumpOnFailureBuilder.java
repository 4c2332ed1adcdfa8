package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.DumpOnFailureStep;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that releases a hook that saves diagnostics before a container restarts. */
public final class DumpOnFailureBuilder extends TaskBuilder {
    private final DumpOnFailureStep step;

    @DataBoundConstructor
    public DumpOnFailureBuilder(DumpOnFailureStep step) {
        this.step = step;
    }

    public DumpOnFailureStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new DumpOnFailureStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyDumpOnFailure")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
