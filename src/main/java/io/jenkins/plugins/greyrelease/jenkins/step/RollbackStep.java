package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code rollback}: rolls back to an earlier version; what each argument means says {@link StepCatalog#ROLLBACK}. */
public final class RollbackStep extends ReleaseStep {

    /** No argument is needed where the job has defaults. */
    @DataBoundConstructor
    public RollbackStep() {
        // missing arguments are reported when the step starts
    }

    public Object getTo() {
        return given("to");
    }

    @DataBoundSetter
    public void setTo(Object to) {
        set("to", to);
    }

    public Object getRelease() {
        return given("release");
    }

    /** Null means that nothing was released, so it must not turn the call into a rollback to the version before. */
    @DataBoundSetter
    public void setRelease(Object release) {
        setEvenIfBlank("release", release);
    }

    public Object getBatches() {
        return given("batches");
    }

    @DataBoundSetter
    public void setBatches(Object batches) {
        set("batches", batches);
    }

    public Object getSpread() {
        return given("spread");
    }

    @DataBoundSetter
    public void setSpread(Object spread) {
        set("spread", spread);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
