package io.jenkins.plugins.greyrelease.jenkins.step;

import org.kohsuke.stapler.DataBoundSetter;

/** Base class of the steps that recommend a change and can apply it as a release. */
public abstract class AdviceStep extends NamespaceStep {

    public Object getApply() {
        return given("apply");
    }

    @DataBoundSetter
    public void setApply(Object apply) {
        set("apply", apply);
    }

    public Object getFailOnUnstable() {
        return given("failOnUnstable");
    }

    @DataBoundSetter
    public void setFailOnUnstable(Object failOnUnstable) {
        set("failOnUnstable", failOnUnstable);
    }

    public Object getBatches() {
        return given("batches");
    }

    @DataBoundSetter
    public void setBatches(Object batches) {
        set("batches", batches);
    }
}
