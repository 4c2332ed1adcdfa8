package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.metric.Measurement;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.StepSpec.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.time.Duration;

/**
 * How a gate compares two versions, whatever it counts.
 *
 * @param measure how long, more than zero
 * @param every how often to look, more than zero
 * @param tolerance by how much the new version's rate may be higher, as a factor of 1 or more
 * @param falseAlarms probability that an equal version fails
 * @param worse what a worse version leads to
 * @param unavailable what it leads to that nothing can be read
 * @param dryRun whether it only says what it would do
 */
public record GateTerms(
        Duration measure,
        Duration every,
        double tolerance,
        double falseAlarms,
        GateEnd worse,
        GateEnd unavailable,
        boolean dryRun) {

    static final Parameter MEASURE = Parameter.optional(
            "measure", Type.DURATION, "5m", "How long to measure, after a minute for the new pods to warm up.");
    static final Parameter EVERY = Parameter.optional(
            "every", Type.DURATION, "30s", "How often to look. A version that is worse fails the gate at once.");
    static final Parameter TOLERANCE = Parameter.optional(
            "tolerance", Type.INTEGER, "0", "By how many percent the new version's rate may be higher.");
    static final Parameter FALSE_ALARMS = Parameter.optional(
            "falseAlarms",
            Type.INTEGER,
            "1",
            "In how many of 100 releases an equal version may fail the gate, from 1 to 20.");
    static final Parameter ON_WORSE = Parameter.choice(
            "onWorse",
            GateEnd.WORDS,
            "What a worse version leads to: fail, unstable (the run goes on, marked so), continue (only the result says"
                    + " so), ask (people decide, as with manualApproval).");
    static final Parameter DRY_RUN = Parameter.optional(
            "dryRun",
            Type.BOOLEAN,
            "false",
            "Says what it would do, and always passes: to try it before it decides anything.");

    /** What it does now, for a log. */
    String words() {
        return "measures for " + measure.toSeconds() + " s, after " + Measurement.WARM_UP.toSeconds()
                + " s for the new pods to warm up";
    }

    static GateTerms from(ArgumentReader reader) {
        GateTerms terms = new GateTerms(
                reader.duration(MEASURE.name()).orElse(Duration.ofMinutes(5)),
                reader.duration(EVERY.name()).orElse(Duration.ofSeconds(30)),
                1 + reader.integer(TOLERANCE.name(), 0, 0, 1000) / 100.0,
                reader.integer(FALSE_ALARMS.name(), 1, 1, 20) / 100.0,
                GateEnd.read(reader, ON_WORSE.name()),
                GateEnd.read(reader, "onUnavailable"),
                reader.flag(DRY_RUN.name()));
        if (terms.every.compareTo(Duration.ofSeconds(1)) < 0) {
            reader.bad(EVERY.name(), "must be a second or more");
        }
        if (terms.measure.compareTo(terms.every) < 0) {
            reader.bad(MEASURE.name(), "must not be shorter than 'every', which is " + terms.every.toSeconds() + " s");
        }
        return terms;
    }

    /** Whether a worse version has any consequence. */
    boolean decides() {
        return !dryRun && worse != GateEnd.CONTINUE;
    }
}
