package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.pod.IsolatePodArgs;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code isolatePod}: a pod for analysis; what each argument means says {@link IsolatePodArgs#SPEC}. */
public final class IsolatePodStep extends GreyStep {

    /** All arguments have setters. */
    @DataBoundConstructor
    public IsolatePodStep() {
        // wrong arguments are reported when the step starts
    }

    @Override
    public StepSpec spec() {
        return IsolatePodArgs.SPEC;
    }

    @Override
    public StepExecution start(StepContext context) throws Exception {
        return ErrandExecution.of(this, context);
    }

    public Object getApp() {
        return given("app");
    }

    @DataBoundSetter
    public void setApp(Object app) {
        set("app", app);
    }

    public Object getPod() {
        return given("pod");
    }

    @DataBoundSetter
    public void setPod(Object pod) {
        set("pod", pod);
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
    public static final class DescriptorImpl extends GreyStepDescriptor {
        /** Made by Jenkins. */
        public DescriptorImpl() {
            super(IsolatePodArgs.SPEC);
        }

        @Override
        protected Step step(Map<String, Object> arguments) {
            IsolatePodStep step = new IsolatePodStep();
            arguments.forEach(step::set);
            return step;
        }
    }
}
