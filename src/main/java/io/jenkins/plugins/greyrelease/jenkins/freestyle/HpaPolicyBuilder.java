package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.HpaPolicyStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that writes and checks an app's HorizontalPodAutoscaler. */
public final class HpaPolicyBuilder extends TaskBuilder {
    private final HpaPolicyStep step;

    @DataBoundConstructor
    public HpaPolicyBuilder(HpaPolicyStep step) {
        this.step = step;
    }

    public HpaPolicyStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new HpaPolicyStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyHpaPolicy")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
