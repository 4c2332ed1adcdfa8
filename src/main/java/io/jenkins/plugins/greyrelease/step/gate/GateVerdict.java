package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.runtime.HasAdvice;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The final verdict of a gate that compares versions.
 *
 * @param name the identifier for scripts
 * @param action the resulting action
 * @param reason a human-readable reason
 * @param advice a hint for the user who configures the gate. The hint is logged, but not shown to approvers
 */
record GateVerdict(String name, GateEnd action, String reason, String advice) {

    GateVerdict(String name, GateEnd action, String reason) {
        this(name, action, reason, "");
    }

    private static final String MISCONFIGURED = "misconfigured";

    static final GateVerdict NOT_COMPARED = new GateVerdict(
            "not compared",
            GateEnd.CONTINUE,
            "comparison skipped: the old version receives no requests, and no earlier gate of this release measured the old version");

    /**
     * Creates the verdict for a misconfigured gate. This verdict always fails, regardless of the step's parameters.
     * Otherwise a misconfigured gate could pass every time without checking anything.
     */
    static GateVerdict misconfigured(String reason) {
        return new GateVerdict(MISCONFIGURED, GateEnd.FAIL, "the gate is misconfigured: " + reason);
    }

    /** Returns the full message: the reason, the measurements and the advice. */
    String describe(String measurements) {
        return HasAdvice.join(reason + " (" + measurements + ")", advice);
    }

    /** The verdict as the release's page shows it. */
    GateResult.State state() {
        return switch (name) {
            case "good" -> GateResult.State.PASSED;
            case "worse" -> GateResult.State.FAILED;
            default -> GateResult.State.INCONCLUSIVE;
        };
    }

    boolean isMisconfigured() {
        return name.equals(MISCONFIGURED);
    }

    /**
     * Logs the verdict, then completes the step or requests approval.
     *
     * @param step the step's name
     * @param measurements the counts in human-readable form
     * @param counted the counts for scripts
     * @param outcome the step's outcome, to be completed
     */
    void end(
            String step,
            GateSettings settings,
            String measurements,
            Map<String, String> counted,
            StepEnvironment host,
            CompletableFuture<StepOutcome> outcome) {
        String description = describe(measurements);
        GateEnd end = settings.dryRun() ? GateEnd.CONTINUE : action;
        host.log(step + ": " + description
                + (end == action ? "" : ". Without 'dryRun', the action would be: " + action.describe()));
        Map<String, String> result = new LinkedHashMap<>();
        result.put("verdict", name);
        result.putAll(counted);
        if (end == GateEnd.ASK) {
            new GateApproval(reason + " (" + measurements + ")", result).ask(host, outcome);
        } else {
            outcome.complete(new StepOutcome(end.status(), end.status() == Status.SUCCESS ? "" : description, result));
        }
    }
}
