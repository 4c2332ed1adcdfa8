package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code canaryBatch}: a release in batches; what each argument means says {@link StepCatalog#CANARY_BATCH}. */
public final class CanaryBatchStep extends NewVersionStep {

    /** No argument is needed where the job has defaults. */
    @DataBoundConstructor
    public CanaryBatchStep() {
        // missing arguments are reported when the step starts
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

    public Object getCapacity() {
        return given("capacity");
    }

    @DataBoundSetter
    public void setCapacity(Object capacity) {
        set("capacity", capacity);
    }

    public Object getMaxUnavailable() {
        return given("maxUnavailable");
    }

    @DataBoundSetter
    public void setMaxUnavailable(Object maxUnavailable) {
        set("maxUnavailable", maxUnavailable);
    }

    public Object getPlan() {
        return given("plan");
    }

    @DataBoundSetter
    public void setPlan(Object plan) {
        set("plan", plan);
    }

    public Object getSoak() {
        return given("soak");
    }

    @DataBoundSetter
    public void setSoak(Object soak) {
        set("soak", soak);
    }

    public Object getStrict() {
        return given("strict");
    }

    @DataBoundSetter
    public void setStrict(Object strict) {
        set("strict", strict);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
