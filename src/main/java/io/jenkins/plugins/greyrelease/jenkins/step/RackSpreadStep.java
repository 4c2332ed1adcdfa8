package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.node.RackSpreadArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code rackSpread}: apps by rack; what each argument means says {@link RackSpreadArgs#SPEC}. */
public final class RackSpreadStep extends AdviceStep {

    /** All arguments have setters. */
    @DataBoundConstructor
    public RackSpreadStep() {
        // wrong arguments are reported when the step starts
    }

    public Object getLabel() {
        return given("label");
    }

    @DataBoundSetter
    public void setLabel(Object label) {
        set("label", label);
    }

    public Object getShare() {
        return given("share");
    }

    @DataBoundSetter
    public void setShare(Object share) {
        set("share", share);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
