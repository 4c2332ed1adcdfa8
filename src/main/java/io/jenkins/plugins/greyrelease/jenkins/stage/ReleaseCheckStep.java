package io.jenkins.plugins.greyrelease.jenkins.stage;

import hudson.Extension;
import java.io.IOException;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;

/** An internal step that runs the user's block inside the stage of a batch. */
public final class ReleaseCheckStep extends Step {
    private static final String NAME = "greyReleaseCheck";

    @DataBoundConstructor
    public ReleaseCheckStep() {
        // The step finds its release in the context.
    }

    @Override
    public StepExecution start(StepContext context) throws IOException, InterruptedException {
        return new Execution(context, ReleaseStages.around(context, NAME));
    }

    private static final class Execution extends StepExecution {
        private static final long serialVersionUID = 1L;

        private final ReleaseStages stages;

        Execution(StepContext context, ReleaseStages stages) {
            super(context);
            this.stages = stages;
        }

        @Override
        public boolean start() {
            return stages.check(getContext());
        }

        @Override
        public void stop(Throwable cause) {
            stages.release().stop(cause);
        }
    }

    /** Registers the step. */
    @Extension
    public static final class DescriptorImpl extends InternalStepDescriptor {
        @Override
        public String getFunctionName() {
            return NAME;
        }

        @Override
        public String getDisplayName() {
            return "Check of a batch (internal)";
        }

        @Override
        public boolean takesImplicitBlockArgument() {
            return true;
        }
    }
}
