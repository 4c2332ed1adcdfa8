package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.pod.PodExecArgs;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code podExec}: a command in pods; what each argument means says {@link PodExecArgs#SPEC}. */
public final class PodExecStep extends GreyStep {

    /** All arguments have setters. */
    @DataBoundConstructor
    public PodExecStep() {
        // wrong arguments are reported when the step starts
    }

    @Override
    public StepSpec spec() {
        return PodExecArgs.SPEC;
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

    public Object getCommand() {
        return given("command");
    }

    @DataBoundSetter
    public void setCommand(Object command) {
        set("command", command);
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

    public Object getImage() {
        return given("image");
    }

    @DataBoundSetter
    public void setImage(Object image) {
        set("image", image);
    }

    public Object getPodSelector() {
        return given("podSelector");
    }

    @DataBoundSetter
    public void setPodSelector(Object podSelector) {
        set("podSelector", podSelector);
    }

    public Object getContainer() {
        return given("container");
    }

    @DataBoundSetter
    public void setContainer(Object container) {
        set("container", container);
    }

    public Object getAsUser() {
        return given("asUser");
    }

    @DataBoundSetter
    public void setAsUser(Object asUser) {
        set("asUser", asUser);
    }

    public Object getTimeout() {
        return given("timeout");
    }

    @DataBoundSetter
    public void setTimeout(Object timeout) {
        set("timeout", timeout);
    }

    public Object getMaxParallel() {
        return given("maxParallel");
    }

    @DataBoundSetter
    public void setMaxParallel(Object maxParallel) {
        set("maxParallel", maxParallel);
    }

    public Object getMaxOutput() {
        return given("maxOutput");
    }

    @DataBoundSetter
    public void setMaxOutput(Object maxOutput) {
        set("maxOutput", maxOutput);
    }

    public Object getOnFailure() {
        return given("onFailure");
    }

    @DataBoundSetter
    public void setOnFailure(Object onFailure) {
        set("onFailure", onFailure);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {
        /** Made by Jenkins. */
        public DescriptorImpl() {
            super(PodExecArgs.SPEC);
        }

        @Override
        protected Step step(Map<String, Object> arguments) {
            PodExecStep step = new PodExecStep();
            arguments.forEach(step::set);
            return step;
        }
    }
}
