package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.form.HelmSnippet;
import io.jenkins.plugins.greyrelease.step.environment.TestEnvironmentArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** The {@code testEnvironment} step. {@link TestEnvironmentArgs#SPEC} documents its parameters. */
public final class TestEnvironmentStep extends GreyStep {

    @DataBoundConstructor
    public TestEnvironmentStep() {
        // The arguments arrive through setters, and are validated together when the step starts.
    }

    public Object getCluster() {
        return given("cluster");
    }

    @DataBoundSetter
    public void setCluster(Object cluster) {
        set("cluster", cluster);
    }

    public Object getBase() {
        return given("base");
    }

    @DataBoundSetter
    public void setBase(Object base) {
        set("base", base);
    }

    public Object getBranch() {
        return given("branch");
    }

    @DataBoundSetter
    public void setBranch(Object branch) {
        set("branch", branch);
    }

    public Object getImages() {
        return given("images");
    }

    @DataBoundSetter
    public void setImages(Object images) {
        set("images", images);
    }

    public Object getManifests() {
        return given("manifests");
    }

    @DataBoundSetter
    public void setManifests(Object manifests) {
        set("manifests", manifests);
    }

    public Object getHelm() {
        return HelmSnippet.of(given("helm"));
    }

    @DataBoundSetter
    public void setHelm(Object helm) {
        set("helm", helm);
    }

    public Object getDependencies() {
        return given("dependencies");
    }

    @DataBoundSetter
    public void setDependencies(Object dependencies) {
        set("dependencies", dependencies);
    }

    public Object getCopy() {
        return given("copy");
    }

    @DataBoundSetter
    public void setCopy(Object copy) {
        set("copy", copy);
    }

    public Object getShare() {
        return given("share");
    }

    @DataBoundSetter
    public void setShare(Object share) {
        set("share", share);
    }

    public Object getKeep() {
        return given("keep");
    }

    @DataBoundSetter
    public void setKeep(Object keep) {
        set("keep", keep);
    }

    public Object getTimeout() {
        return given("timeout");
    }

    @DataBoundSetter
    public void setTimeout(Object timeout) {
        set("timeout", timeout);
    }

    /** Registers the step. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
