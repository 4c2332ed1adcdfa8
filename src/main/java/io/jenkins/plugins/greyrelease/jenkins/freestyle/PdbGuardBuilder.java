package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.PdbGuardStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that checks PodDisruptionBudgets. */
public final class PdbGuardBuilder extends TaskBuilder {
    private final PdbGuardStep step;

    @DataBoundConstructor
    public PdbGuardBuilder(PdbGuardStep step) {
        this.step = step;
    }

    public PdbGuardStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new PdbGuardStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyPdbGuard")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
