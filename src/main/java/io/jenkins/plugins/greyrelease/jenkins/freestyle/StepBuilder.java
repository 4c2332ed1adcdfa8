package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.model.AbstractProject;
import hudson.tasks.BuildStepDescriptor;
import hudson.tasks.Builder;
import io.jenkins.plugins.greyrelease.jenkins.config.StepTexts;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.step.StepSpec;

/**
 * A build step of freestyle jobs with the arguments of a Pipeline step. Each has a class of its own, since jobs store
 * its name; the form is the same for all.
 */
public abstract class StepBuilder extends Builder {

    /** The step whose arguments it has. */
    protected abstract GreyStep greyStep();

    /** What the forms of these build steps have in common. */
    public abstract static class StepBuilderDescriptor extends BuildStepDescriptor<Builder> {
        private final StepSpec spec = GreyStep.specOf(getClass().getEnclosingClass());

        @Override
        public String getDisplayName() {
            Language language = Language.current();
            return language.say("page.builder", "Grey Release: {0}", new StepTexts(spec, language).title());
        }

        @Override
        @SuppressWarnings("rawtypes")
        public boolean isApplicable(Class<? extends AbstractProject> jobType) {
            return true;
        }
    }
}
