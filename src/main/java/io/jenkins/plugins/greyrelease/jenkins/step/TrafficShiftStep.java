package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.release.TrafficShiftArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * The {@code trafficShift} step, which changes the traffic weight during a check. {@link TrafficShiftArgs#SPEC}
 * documents its parameters.
 */
public final class TrafficShiftStep extends GreyStep {

    @DataBoundConstructor
    public TrafficShiftStep(Object weight) {
        set("weight", weight);
    }

    public Object getWeight() {
        return given("weight");
    }

    public Object getAllowDecrease() {
        return given("allowDecrease");
    }

    @DataBoundSetter
    public void setAllowDecrease(Object allowDecrease) {
        set("allowDecrease", allowDecrease);
    }

    /** Registers the step. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
