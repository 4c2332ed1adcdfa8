package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.gate.LogGateArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * The {@code logGate} step, which compares two versions by their logs. {@link LogGateArgs#SPEC} documents its
 * parameters.
 */
public final class LogGateStep extends VersionGateStep {

    @DataBoundConstructor
    public LogGateStep(Object pattern) {
        set("pattern", pattern);
    }

    public Object getPattern() {
        return given("pattern");
    }

    public Object getContainer() {
        return given("container");
    }

    @DataBoundSetter
    public void setContainer(Object container) {
        set("container", container);
    }

    /** Registers the step. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
