package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GitlabReportStep;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Tells GitLab about the releases of a build. */
public final class GitlabReportBuilder extends TaskBuilder {
    private final GitlabReportStep step;

    /** @param step the arguments */
    @DataBoundConstructor
    public GitlabReportBuilder(GitlabReportStep step) {
        this.step = step;
    }

    /** The arguments. */
    public GitlabReportStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new GitlabReportStep() : step;
    }

    /** Its form. */
    @Extension
    @Symbol("greyGitlabReport")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
