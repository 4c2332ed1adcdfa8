package io.jenkins.plugins.greyrelease.jenkins.page;

import hudson.model.Run;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jenkinsci.plugins.workflow.support.steps.input.InputAction;

/** Lists the pending input steps of a run. */
final class PendingInputs {
    private static final Logger LOGGER = Logger.getLogger(PendingInputs.class.getName());

    private PendingInputs() {}

    /** Returns the run's pending inputs, including those from other plugins. */
    static List<PageLink> of(Run<?, ?> run) {
        return except(run, Set.of());
    }

    /** Like {@link #of}, without the inputs that have these IDs. */
    static List<PageLink> except(Run<?, ?> run, Set<String> ids) {
        InputAction inputs = run.getAction(InputAction.class);
        // After a hard kill, a run sometimes still lists input steps, but they can no longer be answered.
        if (inputs == null || !run.isBuilding()) {
            return List.of();
        }
        try {
            return inputs.getExecutions().stream()
                    .filter(each -> !ids.contains(each.getId()))
                    .map(each -> new PageLink(
                            each.getInput().getMessage(),
                            Language.current().say("status.answer", "Respond"),
                            "../input/"))
                    .toList();
        } catch (TimeoutException e) {
            LOGGER.log(
                    Level.FINE,
                    e,
                    () -> "Cannot list the pending inputs of " + run + " because the Pipeline is still loading");
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
