package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.RollbackStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that rolls back to an earlier version. */
public final class RollbackBuilder extends ReleaseBuilder {
    private final RollbackStep step;

    @DataBoundConstructor
    public RollbackBuilder(RollbackStep step) {
        this.step = step;
    }

    public RollbackStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new RollbackStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyRollback")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
