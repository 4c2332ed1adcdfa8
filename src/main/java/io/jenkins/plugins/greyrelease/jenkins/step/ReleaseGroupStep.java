package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.form.HelmSnippet;
import io.jenkins.plugins.greyrelease.step.release.ReleaseGroupArgs;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * The {@code releaseGroup} step, which releases several apps as one. {@link ReleaseGroupArgs#SPEC} documents its
 * parameters.
 */
public final class ReleaseGroupStep extends NamespaceStep {

    @DataBoundConstructor
    public ReleaseGroupStep() {
        // The arguments arrive through setters, and are validated together when the step starts.
    }

    @Override
    public StepExecution start(StepContext context) throws Exception {
        return ReleaseExecution.of(this, context);
    }

    public Object getName() {
        return given("name");
    }

    @DataBoundSetter
    public void setName(Object name) {
        set("name", name);
    }

    public Object getStages() {
        return HelmSnippet.ofStages(given("stages"));
    }

    @DataBoundSetter
    public void setStages(Object stages) {
        set("stages", stages);
    }

    public Object getBatches() {
        return given("batches");
    }

    @DataBoundSetter
    public void setBatches(Object batches) {
        set("batches", batches);
    }

    public Object getProgressDeadline() {
        return given("progressDeadline");
    }

    @DataBoundSetter
    public void setProgressDeadline(Object progressDeadline) {
        set("progressDeadline", progressDeadline);
    }

    public Object getSoak() {
        return given("soak");
    }

    @DataBoundSetter
    public void setSoak(Object soak) {
        set("soak", soak);
    }

    public Object getOnFailure() {
        return given("onFailure");
    }

    @DataBoundSetter
    public void setOnFailure(Object onFailure) {
        set("onFailure", onFailure);
    }

    public Object getNoCheck() {
        return given("noCheck");
    }

    @DataBoundSetter
    public void setNoCheck(Object noCheck) {
        set("noCheck", noCheck);
    }

    public Object getFailOnUnstable() {
        return given("failOnUnstable");
    }

    @DataBoundSetter
    public void setFailOnUnstable(Object failOnUnstable) {
        set("failOnUnstable", failOnUnstable);
    }

    public Object getOnAbort() {
        return given("onAbort");
    }

    @DataBoundSetter
    public void setOnAbort(Object onAbort) {
        set("onAbort", onAbort);
    }

    public Object getTraffic() {
        return given("traffic");
    }

    @DataBoundSetter
    public void setTraffic(Object traffic) {
        set("traffic", traffic);
    }

    public Object getWithout() {
        return given("without");
    }

    @DataBoundSetter
    public void setWithout(Object without) {
        set("without", without);
    }

    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
