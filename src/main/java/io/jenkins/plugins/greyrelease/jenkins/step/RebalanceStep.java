package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.rebalance.RebalanceArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** The {@code rebalance} step. {@link RebalanceArgs#SPEC} documents its parameters. */
public final class RebalanceStep extends GreyStep {
    @DataBoundConstructor
    public RebalanceStep() {
        // The arguments arrive through setters, and are validated together when the step starts.
    }

    public Object getCluster() {
        return given("cluster");
    }

    @DataBoundSetter
    public void setCluster(Object cluster) {
        set("cluster", cluster);
    }

    public Object getNodes() {
        return given("nodes");
    }

    @DataBoundSetter
    public void setNodes(Object nodes) {
        set("nodes", nodes);
    }

    public Object getCpuThreshold() {
        return given("cpuThreshold");
    }

    @DataBoundSetter
    public void setCpuThreshold(Object cpuThreshold) {
        set("cpuThreshold", cpuThreshold);
    }

    public Object getMemoryThreshold() {
        return given("memoryThreshold");
    }

    @DataBoundSetter
    public void setMemoryThreshold(Object memoryThreshold) {
        set("memoryThreshold", memoryThreshold);
    }

    public Object getMaxMoves() {
        return given("maxMoves");
    }

    @DataBoundSetter
    public void setMaxMoves(Object maxMoves) {
        set("maxMoves", maxMoves);
    }

    public Object getCoolDown() {
        return given("coolDown");
    }

    @DataBoundSetter
    public void setCoolDown(Object coolDown) {
        set("coolDown", coolDown);
    }

    public Object getPodSelector() {
        return given("podSelector");
    }

    @DataBoundSetter
    public void setPodSelector(Object podSelector) {
        set("podSelector", podSelector);
    }

    public Object getReadyTimeout() {
        return given("readyTimeout");
    }

    @DataBoundSetter
    public void setReadyTimeout(Object readyTimeout) {
        set("readyTimeout", readyTimeout);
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

    public Object getRestore() {
        return given("restore");
    }

    @DataBoundSetter
    public void setRestore(Object restore) {
        set("restore", restore);
    }

    public Object getDryRun() {
        return given("dryRun");
    }

    @DataBoundSetter
    public void setDryRun(Object dryRun) {
        set("dryRun", dryRun);
    }

    /** Registers the step. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
