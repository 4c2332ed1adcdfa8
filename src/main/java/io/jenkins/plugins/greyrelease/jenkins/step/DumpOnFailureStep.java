package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * The {@code dumpOnFailure} step, which releases a hook that saves diagnostics before a container restarts. {@link
 * DumpOnFailureArgs#SPEC} documents its parameters.
 */
public final class DumpOnFailureStep extends AppStep {
    @DataBoundConstructor
    public DumpOnFailureStep() {
        // The arguments arrive through setters, and are validated together when the step starts.
    }

    public Object getContainer() {
        return given("container");
    }

    @DataBoundSetter
    public void setContainer(Object container) {
        set("container", container);
    }

    public Object getCommand() {
        return given("command");
    }

    @DataBoundSetter
    public void setCommand(Object command) {
        set("command", command);
    }

    public Object getProcess() {
        return given("process");
    }

    @DataBoundSetter
    public void setProcess(Object process) {
        set("process", process);
    }

    public Object getHealthCheck() {
        return given("healthCheck");
    }

    @DataBoundSetter
    public void setHealthCheck(Object healthCheck) {
        set("healthCheck", healthCheck);
    }

    public Object getTimeout() {
        return given("timeout");
    }

    @DataBoundSetter
    public void setTimeout(Object timeout) {
        set("timeout", timeout);
    }

    public Object getMaxSize() {
        return given("maxSize");
    }

    @DataBoundSetter
    public void setMaxSize(Object maxSize) {
        set("maxSize", maxSize);
    }

    public Object getKeep() {
        return given("keep");
    }

    @DataBoundSetter
    public void setKeep(Object keep) {
        set("keep", keep);
    }

    public Object getMountPath() {
        return given("mountPath");
    }

    @DataBoundSetter
    public void setMountPath(Object mountPath) {
        set("mountPath", mountPath);
    }

    public Object getRemove() {
        return given("remove");
    }

    @DataBoundSetter
    public void setRemove(Object remove) {
        set("remove", remove);
    }

    public Object getBatches() {
        return given("batches");
    }

    @DataBoundSetter
    public void setBatches(Object batches) {
        set("batches", batches);
    }

    public Object getFailOnUnstable() {
        return given("failOnUnstable");
    }

    @DataBoundSetter
    public void setFailOnUnstable(Object failOnUnstable) {
        set("failOnUnstable", failOnUnstable);
    }

    /** Registers the step. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
