package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * What a gate that compares versions says in the end.
 *
 * @param name for scripts
 * @param leads what it leads to
 * @param why for people
 * @param advice for those who configure the gate; it is logged, but not shown to approvers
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
     * Ends the step, or asks people how it ends; says it in the log.
     *
     * @param step its name
     * @param figures what was counted, for people
     * @param counted the same for scripts
     * @param outcome of the step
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
