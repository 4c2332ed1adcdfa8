package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.pod.IsolatePodArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code isolatePod}: a pod for analysis; what each argument means says {@link IsolatePodArgs#SPEC}. */
public final class IsolatePodStep extends AppStep {

    /** All arguments have setters. */
    @DataBoundConstructor
    public IsolatePodStep() {
        // wrong arguments are reported when the step starts
    }

    public Object getPod() {
        return given("pod");
    }

    @DataBoundSetter
    public void setPod(Object pod) {
        set("pod", pod);
    }

    public Object getPodSelector() {
        return given("podSelector");
    }

    @DataBoundSetter
    public void setPodSelector(Object podSelector) {
        set("podSelector", podSelector);
    }

    public Object getKeep() {
        return given("keep");
    }

    @DataBoundSetter
    public void setKeep(Object keep) {
        set("keep", keep);
    }

    public Object getForce() {
        return given("force");
    }

    @DataBoundSetter
    public void setForce(Object force) {
        set("force", force);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
