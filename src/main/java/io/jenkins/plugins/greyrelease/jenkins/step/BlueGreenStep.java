package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code blueGreen}: all requests are switched at once; see {@link CanaryBatchArgs#BLUE_GREEN}. */
public final class BlueGreenStep extends NewVersionStep {

    /** No argument is needed where the job has defaults. */
    @DataBoundConstructor
    public BlueGreenStep() {
        // missing arguments are reported when the step starts
    }

    public Object getHold() {
        return given("hold");
    }

    @DataBoundSetter
    public void setHold(Object hold) {
        set("hold", hold);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
