package io.jenkins.plugins.greyrelease.jenkins.stage;

import hudson.Extension;
import hudson.model.Result;
import java.io.IOException;
import org.jenkinsci.plugins.workflow.actions.LabelAction;
import org.jenkinsci.plugins.workflow.actions.WarningAction;
import org.jenkinsci.plugins.workflow.graph.FlowNode;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;

/**
 * An internal step that shows the release's log. It returns true when a check is due, and false when the stage is
 * complete. It fails if the stage has failed.
 */
public final class ReleaseProgressStep extends Step {
    private static final String NAME = "greyReleaseProgress";

    @DataBoundConstructor
    public ReleaseProgressStep() {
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
        public boolean start() throws IOException, InterruptedException {
            return stages.show(new Nodes(getContext(), getContext().get(FlowNode.class)));
        }

        @Override
        public void onResume() {
            try {
                start();
            } catch (IOException | InterruptedException e) {
                getContext().onFailure(e);
            }
        }

        /** Jenkins interrupts only the innermost step. This step continues, and shows how the release stops. */
        @Override
        public void stop(Throwable cause) {
            stages.release().stop(cause);
        }

        @Override
        public String getStatus() {
            return stages.release().getStatus();
        }
    }

    private record Nodes(StepContext context, FlowNode step) implements ProgressLog {
        @Override
        public void label(String stageName, String stepName) {
            setLabel(step.getEnclosingBlocks().get(0), stageName);
            setLabel(step, stepName);
        }

        private static void setLabel(FlowNode node, String name) {
            LabelAction label = node.getAction(LabelAction.class);
            if (label == null || !name.equals(label.getDisplayName())) {
                node.addOrReplaceAction(new LabelAction(name));
            }
        }

        @Override
        public void mark(Result result) {
            step.addOrReplaceAction(new WarningAction(result));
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
            return "Progress of a release (internal)";
        }
    }
}
