package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.form.HelmSnippet;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * The {@code canaryBatch} step, which releases an app in batches. {@link StepCatalog#CANARY_BATCH} documents its
 * parameters.
 */
public final class CanaryBatchStep extends NewVersionStep {

    @DataBoundConstructor
    public CanaryBatchStep() {
        // The arguments arrive through setters, and are validated together when the step starts.
    }

    public Object getManifests() {
        return given("manifests");
    }

    @DataBoundSetter
    public void setManifests(Object manifests) {
        set("manifests", manifests);
    }

    public Object getKustomize() {
        return given("kustomize");
    }

    @DataBoundSetter
    public void setKustomize(Object kustomize) {
        set("kustomize", kustomize);
    }

    public Object getHelm() {
        return HelmSnippet.of(given("helm"));
    }

    @DataBoundSetter
    public void setHelm(Object helm) {
        set("helm", helm);
    }

    public Object getDeploy() {
        return given("deploy");
    }

    @DataBoundSetter
    public void setDeploy(Object deploy) {
        set("deploy", deploy);
    }

    public Object getSharedConfig() {
        return given("sharedConfig");
    }

    @DataBoundSetter
    public void setSharedConfig(Object sharedConfig) {
        set("sharedConfig", sharedConfig);
    }

    public Object getInstall() {
        return given("install");
    }

    @DataBoundSetter
    public void setInstall(Object install) {
        set("install", install);
    }

    public Object getFirstNodes() {
        return given("firstNodes");
    }

    @DataBoundSetter
    public void setFirstNodes(Object firstNodes) {
        set("firstNodes", firstNodes);
    }

    public Object getTopologyKey() {
        return given("topologyKey");
    }

    @DataBoundSetter
    public void setTopologyKey(Object topologyKey) {
        set("topologyKey", topologyKey);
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

    /** Registers the step. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
