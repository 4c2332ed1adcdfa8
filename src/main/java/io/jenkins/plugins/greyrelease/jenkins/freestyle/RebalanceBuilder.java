package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.RebalanceStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that moves pods off overloaded nodes. */
public final class RebalanceBuilder extends TaskBuilder {
    private final RebalanceStep step;

    @DataBoundConstructor
    public RebalanceBuilder(RebalanceStep step) {
        this.step = step;
    }

    public RebalanceStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new RebalanceStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyRebalance")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
