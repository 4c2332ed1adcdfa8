package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.freeze.FreezeOverrideArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** The {@code freezeOverride} step. {@link FreezeOverrideArgs#SPEC} documents its parameters. */
public final class FreezeOverrideStep extends AppStep {

    @DataBoundConstructor
    public FreezeOverrideStep() {
        // The arguments arrive through setters, and are validated together when the step starts.
    }

    public Object getReason() {
        return given("reason");
    }

    @DataBoundSetter
    public void setReason(Object reason) {
        set("reason", reason);
    }

    public Object getDuration() {
        return given("duration");
    }

    @DataBoundSetter
    public void setDuration(Object duration) {
        set("duration", duration);
    }

    /** Registers the step. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
