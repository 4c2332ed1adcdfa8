package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.JiraChangeStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that links a build to a Jira change ticket. */
public final class JiraChangeBuilder extends TaskBuilder {
    private final JiraChangeStep step;

    @DataBoundConstructor
    public JiraChangeBuilder(JiraChangeStep step) {
        this.step = step;
    }

    public JiraChangeStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new JiraChangeStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greyJiraChange")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
