package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.TestEnvironmentStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that creates or updates a test environment, and keeps it for a stated time. */
public final class TestEnvironmentBuilder extends TaskBuilder {
    private final TestEnvironmentStep step;

    @DataBoundConstructor
    public TestEnvironmentBuilder(TestEnvironmentStep step) {
        this.step = step;
    }

    public TestEnvironmentStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new TestEnvironmentStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyTestEnvironment")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
