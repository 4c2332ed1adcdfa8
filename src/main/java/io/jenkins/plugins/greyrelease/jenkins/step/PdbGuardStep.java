package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.disruption.PdbGuardArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code pdbGuard}: disruption budgets; what each argument means says {@link PdbGuardArgs#SPEC}. */
public final class PdbGuardStep extends AppStep {

    /** No argument is needed. */
    @DataBoundConstructor
    public PdbGuardStep() {
        // wrong arguments are reported when the step starts
    }

    public Object getMaxUnavailable() {
        return given("maxUnavailable");
    }

    @DataBoundSetter
    public void setMaxUnavailable(Object maxUnavailable) {
        set("maxUnavailable", maxUnavailable);
    }

    public Object getFix() {
        return given("fix");
    }

    @DataBoundSetter
    public void setFix(Object fix) {
        set("fix", fix);
    }

    public Object getFailOn() {
        return given("failOn");
    }

    @DataBoundSetter
    public void setFailOn(Object failOn) {
        set("failOn", failOn);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
