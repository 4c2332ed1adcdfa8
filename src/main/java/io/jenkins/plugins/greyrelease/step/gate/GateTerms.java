package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.metric.Measurement;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.Parameter;
import java.time.Duration;

/**
 * The settings shared by all gates that compare two versions.
 *
 * @param measure the measurement duration; must be positive
 * @param every the polling interval; must be positive
 * @param tolerance the factor by which the new version's rate may be higher; at least 1
 * @param falseAlarms the probability that an equally good version fails
 * @param worse the action if the new version is worse
 * @param unavailable the action if no data can be read
 * @param dryRun whether the gate only logs its verdict
 */
public record GateTerms(
        Duration measure,
        Duration every,
        double tolerance,
        double falseAlarms,
        GateEnd worse,
        GateEnd unavailable,
        boolean dryRun) {
    static final Parameter<Duration> MEASURE = Parameter.duration("measure", "Measure for")
            .byDefault("5m")
            .help("How long to measure, after a minute for the new pods to warm up.");
    static final Parameter<Duration> EVERY = Parameter.duration("every", "Interval")
            .byDefault("30s")
            .help("How often to look. A version that is worse fails the gate at once.");
    static final Parameter<Integer> TOLERANCE = Parameter.integer("tolerance", "Tolerance", 0, 1000)
            .byDefault(0)
            .help("By how many percent the new version's rate may be higher.");
    static final Parameter<Integer> FALSE_ALARMS = Parameter.integer(
                    "falseAlarms", "False alarms in 100 releases", 1, 20)
            .byDefault(1)
            .help("In how many of 100 releases an equal version may fail the gate, from 1 to 20.");
    static final Parameter<GateEnd> ON_WORSE = Parameter.choice("onWorse", "If the new version is worse", GateEnd.class)
            .help("What a worse version leads to: fail, unstable (the run goes on, marked so), continue (only the"
                    + " result says so), ask (people decide, as with manualApproval).");
    static final Parameter<GateEnd> ON_UNAVAILABLE = Parameter.choice("onUnavailable", "On missing data", GateEnd.class)
            .help("The same where the metrics cannot be read.");
    static final Parameter<Boolean> DRY_RUN = Parameter.flag("dryRun", "Dry run")
            .help("Says what it would do, and always passes: to try it before it decides anything.");

    /** Describes the measurement for the log. */
    String describe() {
        return "measures for " + measure.toSeconds() + " s, after " + Measurement.WARM_UP.toSeconds()
                + " s for the new pods to warm up";
    }

    static GateTerms from(ArgumentReader reader) {
        GateTerms terms = new GateTerms(
                reader.get(MEASURE),
                reader.get(EVERY),
                1 + reader.get(TOLERANCE) / 100.0,
                reader.get(FALSE_ALARMS) / 100.0,
                reader.get(ON_WORSE),
                reader.get(ON_UNAVAILABLE),
                reader.get(DRY_RUN));
        if (terms.every.compareTo(Duration.ofSeconds(1)) < 0) {
            reader.bad(EVERY, "must be a second or more");
        }
        if (terms.measure.compareTo(terms.every) < 0) {
            reader.bad(MEASURE, "must not be shorter than {0}, which is " + terms.every.toSeconds() + " s", EVERY);
        }
        return terms;
    }

    /** Whether a worse version has any consequence. */
    boolean decides() {
        return !dryRun && worse != GateEnd.CONTINUE;
    }
}
