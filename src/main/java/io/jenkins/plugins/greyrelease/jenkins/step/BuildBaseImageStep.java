package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * {@code buildBaseImage}: a base image of an application type; what each argument means says
 * {@link StepCatalog#BUILD_BASE_IMAGE}.
 */
public final class BuildBaseImageStep extends ImageStep {

    /** Missing arguments are reported when the step starts. */
    @DataBoundConstructor
    public BuildBaseImageStep() {
        // all arguments have setters, so that one error names all that are missing
    }

    public Object getDefinition() {
        return given("definition");
    }

    @DataBoundSetter
    public void setDefinition(Object definition) {
        set("definition", definition);
    }

    public Object getRelease() {
        return given("release");
    }

    @DataBoundSetter
    public void setRelease(Object release) {
        set("release", release);
    }

    public Object getCluster() {
        return given("cluster");
    }

    @DataBoundSetter
    public void setCluster(Object cluster) {
        set("cluster", cluster);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
