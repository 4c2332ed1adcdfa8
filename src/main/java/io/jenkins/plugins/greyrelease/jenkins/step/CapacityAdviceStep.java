package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * {@code capacityAdvice}: what apps should request; what each argument means says
 * {@link CapacityAdviceArgs#SPEC}.
 */
public final class CapacityAdviceStep extends GreyStep {

    /** All arguments have setters. */
    @DataBoundConstructor
    public CapacityAdviceStep() {
        // wrong arguments are reported when the step starts
    }

    @Override
    public StepSpec spec() {
        return CapacityAdviceArgs.SPEC;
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

    public Object getClusters() {
        return given("clusters");
    }

    @DataBoundSetter
    public void setClusters(Object clusters) {
        set("clusters", clusters);
    }

    public Object getReport() {
        return given("report");
    }

    @DataBoundSetter
    public void setReport(Object report) {
        set("report", report);
    }

    public Object getSource() {
        return given("source");
    }

    @DataBoundSetter
    public void setSource(Object source) {
        set("source", source);
    }

    public Object getClusterLabel() {
        return given("clusterLabel");
    }

    @DataBoundSetter
    public void setClusterLabel(Object clusterLabel) {
        set("clusterLabel", clusterLabel);
    }

    public Object getZone() {
        return given("zone");
    }

    @DataBoundSetter
    public void setZone(Object zone) {
        set("zone", zone);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {
        /** Made by Jenkins. */
        public DescriptorImpl() {
            super(CapacityAdviceArgs.SPEC);
        }

        @Override
        protected Step step(Map<String, Object> arguments) {
            CapacityAdviceStep step = new CapacityAdviceStep();
            arguments.forEach(step::set);
            return step;
        }
    }
}
