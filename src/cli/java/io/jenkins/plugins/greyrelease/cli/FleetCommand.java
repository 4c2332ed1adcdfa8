package io.jenkins.plugins.greyrelease.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.cli.live.CommandTask;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.OutputOption;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepTask;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;

/** A subcommand that works with the clusters of a fleet, and ends with a result. */
abstract class FleetCommand extends BaseCommand {
    @Mixin
    FleetOptions clusters;

    @Mixin
    OutputOption output;

    /** Runs a step that is not a release, and returns its exit code. */
    int run(StepTask task) throws IOException {
        try (LiveSession session = LiveSession.open(clusters, err())) {
            StepOutcome outcome = CommandTask.run(session, task, out());
            if (!outcome.message().isEmpty()) {
                err().println("grey: " + session.withOptions(outcome.message()));
            }
            if (!outcome.result().isEmpty()) {
                output.setResult(outcome.result());
            }
            return ExitCodes.of(outcome);
        }
    }

    /**
     * Prints an error for each cluster that could not be read, and returns the exit code. Call this method after
     * printing a listing.
     */
    int reportMissing(Map<String, String> errors) {
        out().flush();
        errors.forEach((cluster, reason) ->
                err().println("grey: cluster " + cluster + " is missing from the output: " + reason));
        return errors.isEmpty() ? ExitCodes.OK : ExitCodes.OPEN;
    }

    /** Returns the JSON for the clusters that could not be read or changed. */
    static List<ObjectNode> silent(Map<String, String> errors) {
        return errors.entrySet().stream()
                .map(each ->
                        Json.createObjectNode().put("cluster", each.getKey()).put("error", each.getValue()))
                .toList();
    }
}
