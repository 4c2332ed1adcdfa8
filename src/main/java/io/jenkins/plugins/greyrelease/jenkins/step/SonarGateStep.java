package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code sonarGate}: a quality gate of SonarQube; what each argument means says {@link StepCatalog#SONAR_GATE}. */
public final class SonarGateStep extends GreyStep {

    /** No argument is needed. */
    @DataBoundConstructor
    public SonarGateStep() {
        // wrong arguments are reported when the step starts
    }

    public Object getProject() {
        return given("project");
    }

    @DataBoundSetter
    public void setProject(Object project) {
        set("project", project);
    }

    public Object getBranch() {
        return given("branch");
    }

    @DataBoundSetter
    public void setBranch(Object branch) {
        set("branch", branch);
    }

    public Object getPullRequest() {
        return given("pullRequest");
    }

    @DataBoundSetter
    public void setPullRequest(Object pullRequest) {
        set("pullRequest", pullRequest);
    }

    public Object getTask() {
        return given("task");
    }

    @DataBoundSetter
    public void setTask(Object task) {
        set("task", task);
    }

    public Object getTimeout() {
        return given("timeout");
    }

    @DataBoundSetter
    public void setTimeout(Object timeout) {
        set("timeout", timeout);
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
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
