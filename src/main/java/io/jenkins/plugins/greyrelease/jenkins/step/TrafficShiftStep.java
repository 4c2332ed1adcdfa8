package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.release.TrafficShiftArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * {@code trafficShift}: another share of requests during a check; what each argument means says
 * {@link TrafficShiftArgs#SPEC}.
 */
public final class TrafficShiftStep extends GreyStep {

    /** @param weight see {@link TrafficShiftArgs#SPEC} */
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

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
