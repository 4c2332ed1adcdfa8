package io.jenkins.plugins.greyrelease.jenkins.stage;

import hudson.model.Result;
import hudson.model.Run;
import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jenkinsci.plugins.workflow.actions.WarningAction;
import org.jenkinsci.plugins.workflow.graph.FlowNode;
import org.jenkinsci.plugins.workflow.steps.FlowInterruptedException;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/** The user's stage around a release step. */
public final class EnclosingStage {
    private static final Logger LOGGER = Logger.getLogger(EnclosingStage.class.getName());
    private static final String DECLARATIVE =
            "org.jenkinsci.plugins.pipeline.modeldefinition.actions.ExecutionModelAction";

    private EnclosingStage() {}

    /**
     * Marks the stage as failed. In a scripted pipeline, Blue Ocean hides nested stages and judges the enclosing stage
     * only by the flow nodes before them. Without this mark, it would show a failed release as green. A Declarative
     * pipeline is not marked, because Blue Ocean shows its nested stages, and the mark would affect {@code post}.
     */
    public static void markFailed(StepContext release, Throwable failure) {
        try {
            Run<?, ?> run = release.get(Run.class);
            if (run.getAllActions().stream()
                    .noneMatch(action -> action.getClass().getName().equals(DECLARATIVE))) {
                Result result = failure instanceof FlowInterruptedException stop ? stop.getResult() : Result.FAILURE;
                release.get(FlowNode.class).addOrReplaceAction(new WarningAction(result));
            }
        } catch (IOException | InterruptedException e) {
            LOGGER.log(Level.WARNING, "Could not mark the stage of a failed release", e);
        }
    }
}
