package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.node.RackSpreadArgs;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code rackSpread}: apps by rack; what each argument means says {@link RackSpreadArgs#SPEC}. */
public final class RackSpreadStep extends GreyStep {

    /** All arguments have setters. */
    @DataBoundConstructor
    public RackSpreadStep() {
        // wrong arguments are reported when the step starts
    }

    @Override
    public StepSpec spec() {
        return RackSpreadArgs.SPEC;
    }

    @Override
    public StepExecution start(StepContext context) throws Exception {
        return ErrandExecution.of(this, context);
    }

    public Object getNamespace() {
        return given("namespace");
    }

    @DataBoundSetter
    public void setNamespace(Object namespace) {
        set("namespace", namespace);
    }

    public Object getClusters() {
        return given("clusters");
    }

    @DataBoundSetter
    public void setClusters(Object clusters) {
        set("clusters", clusters);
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

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {
        /** Made by Jenkins. */
        public DescriptorImpl() {
            super(RackSpreadArgs.SPEC);
        }

        @Override
        protected Step step(Map<String, Object> arguments) {
            RackSpreadStep step = new RackSpreadStep();
            arguments.forEach(step::set);
            return step;
        }
    }
}
