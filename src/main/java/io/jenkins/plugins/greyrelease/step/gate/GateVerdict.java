package io.jenkins.plugins.greyrelease.step.gate;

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
 * @param leads the resulting action
 * @param why a human-readable reason
 * @param advice a hint for whoever configures the gate; it is logged, but not shown to approvers
 */
record GateVerdict(String name, GateEnd leads, String why, String advice) {

    GateVerdict(String name, GateEnd leads, String why) {
        this(name, leads, why, "");
    }

    private static final String MISCONFIGURED = "misconfigured";

    static final GateVerdict NOT_COMPARED = new GateVerdict(
            "not compared",
            GateEnd.CONTINUE,
            "not compared: the old version gets no requests, and no earlier gate of this release measured it");

    /** No parameter lets this verdict pass, because the gate would then never check anything. */
    static GateVerdict misconfigured(String why) {
        return new GateVerdict(MISCONFIGURED, GateEnd.FAIL, "the gate is misconfigured: " + why);
    }

    /** The complete verdict, with the advice and what was counted. */
    String describe(String figures) {
        return why + (advice.isEmpty() ? "" : "; " + advice) + " (" + figures + ")";
    }

    boolean isMisconfigured() {
        return name.equals(MISCONFIGURED);
    }

    /**
     * Logs the verdict, then completes the step or requests approval.
     *
     * @param step the step's name
     * @param figures the counts in human-readable form
     * @param counted the counts for scripts
     * @param outcome the step's outcome, to be completed
     */
    void end(
            String step,
            GateTerms terms,
            String figures,
            Map<String, String> counted,
            StepEnvironment host,
            CompletableFuture<StepOutcome> outcome) {
        String words = describe(figures);
        GateEnd end = terms.dryRun() ? GateEnd.CONTINUE : leads;
        host.log(step + ": " + words + (end == leads ? "" : "; without dryRun: " + leads.words()));
        Map<String, String> result = new LinkedHashMap<>();
        result.put("verdict", name);
        result.putAll(counted);
        if (end == GateEnd.ASK) {
            new GateQuestion(why + " (" + figures + ")", result).ask(host, outcome);
        } else {
            outcome.complete(new StepOutcome(end.status(), end.status() == Status.SUCCESS ? "" : words, result));
        }
    }
}
