package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.gate.LogGateArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code logGate}: compares two versions by their logs; what each argument means says {@link LogGateArgs#SPEC}. */
public final class LogGateStep extends VersionGateStep {

    /** @param pattern see {@link LogGateArgs#SPEC} */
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

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
