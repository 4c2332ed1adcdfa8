package io.jenkins.plugins.greyrelease.jenkins.step;

import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundSetter;

/** Base class of the steps that release an app or roll it back. It declares their shared arguments. */
public abstract class ReleaseStep extends AppStep {

    @Override
    public final StepExecution start(StepContext context) throws Exception {
        return ReleaseExecution.of(this, context);
    }

    public Object getMaxParallel() {
        return given("maxParallel");
    }

    @DataBoundSetter
    public void setMaxParallel(Object maxParallel) {
        set("maxParallel", maxParallel);
    }

    public Object getSupersede() {
        return given("supersede");
    }

    @DataBoundSetter
    public void setSupersede(Object supersede) {
        set("supersede", supersede);
    }

    public Object getWithout() {
        return given("without");
    }

    @DataBoundSetter
    public void setWithout(Object without) {
        set("without", without);
    }
}
