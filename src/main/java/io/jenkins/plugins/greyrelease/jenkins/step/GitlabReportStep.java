package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.gitlab.GitlabReportArgs;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code gitlabReport}; what each argument means says {@link GitlabReportArgs#SPEC}. */
public final class GitlabReportStep extends GreyStep {

    /** No argument is needed. */
    @DataBoundConstructor
    public GitlabReportStep() {
        // wrong arguments are reported when the step starts
    }

    @Override
    public StepSpec spec() {
        return GitlabReportArgs.SPEC;
    }

    @Override
    public StepExecution start(StepContext context) throws Exception {
        return ErrandExecution.of(this, context);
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
    public static final class DescriptorImpl extends GreyStepDescriptor {
        /** Made by Jenkins. */
        public DescriptorImpl() {
            super(GitlabReportArgs.SPEC);
        }

        @Override
        protected Step step(Map<String, Object> arguments) {
            GitlabReportStep step = new GitlabReportStep();
            arguments.forEach(step::set);
            return step;
        }
    }
}
