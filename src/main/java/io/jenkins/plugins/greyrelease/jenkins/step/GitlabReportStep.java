package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.gitlab.GitlabReportArgs;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code gitlabReport}; what each argument means says {@link GitlabReportArgs#SPEC}. */
public final class GitlabReportStep extends GreyStep {

    /** No argument is needed. */
    @DataBoundConstructor
    public GitlabReportStep() {
        // wrong arguments are reported when the step starts
    }

    public Object getProject() {
        return given("project");
    }

    @DataBoundSetter
    public void setProject(Object project) {
        set("project", project);
    }

    public Object getCommit() {
        return given("commit");
    }

    @DataBoundSetter
    public void setCommit(Object commit) {
        set("commit", commit);
    }

    public Object getApps() {
        return given("apps");
    }

    @DataBoundSetter
    public void setApps(Object apps) {
        set("apps", apps);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {}
}
