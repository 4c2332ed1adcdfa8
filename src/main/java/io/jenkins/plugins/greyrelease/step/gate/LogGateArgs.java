package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.metric.LinePattern;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The arguments of {@code logGate}. The gate uses the clusters of the enclosing batch, and {@link LogGateRun} checks
 * whether the run is allowed to use them.
 *
 * @param pattern matches the log lines that count as errors
 * @param container the container whose log is read, or empty for the default of {@code kubectl logs}
 * @param settings the comparison settings
 */
public record LogGateArgs(LinePattern pattern, Optional<String> container, GateSettings settings)
        implements ClusterlessTask {
    static final Parameter<LinePattern> PATTERN = Parameter.text("pattern", "Error pattern")
            .required()
            .help("Regular expression for the log lines that count as errors, such as 'ERROR|FATAL'.")
            .parsedBy(LogGateArgs::pattern);
    static final Parameter<String> CONTAINER = Parameter.text("container", "Container")
            .ifAbsent("the default container of 'kubectl logs'")
            .help("Name of the container whose log is read, if the pods have several containers.");
    static final Parameter<GateEnd> ON_UNAVAILABLE = GateSettings.ON_UNAVAILABLE.help(
            "Action if the logs cannot be read: 'fail', 'unstable' (mark the run as unstable and continue), 'continue' (only report the problem in the step's result), or 'ask' (request approval).");

    public static final StepSpec SPEC = StepSpec.of("logGate", "compare the logs of two versions")
            .help(
                    "Compares how often the new version and the old version log errors, and how often their containers restart. Call this step inside the block of a release.")
            .parameters(
                    PATTERN,
                    CONTAINER,
                    GateSettings.MEASURE,
                    GateSettings.EVERY,
                    GateSettings.TOLERANCE,
                    GateSettings.FALSE_ALARMS,
                    GateSettings.ON_WORSE,
                    ON_UNAVAILABLE,
                    GateSettings.DRY_RUN)
            .first(GateSettings.MEASURE, GateSettings.ON_WORSE)
            .sole(PATTERN);

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static LogGateArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        LogGateArgs args = new LogGateArgs(reader.get(PATTERN), reader.find(CONTAINER), GateSettings.from(reader));
        reader.end();
        return args;
    }

    private static LinePattern pattern(Argument argument) {
        String expression = argument.text().orElse("");
        Pattern pattern = Pattern.compile("");
        try {
            pattern = Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            argument.bad("is not a valid regular expression: " + e.getDescription());
        }
        if (!expression.isEmpty() && pattern.matcher("").find()) {
            argument.bad("must not match an empty line. Such a pattern would match every line");
        }
        return new LinePattern(pattern);
    }

    @Override
    public boolean isCheck() {
        return settings.decides();
    }

    @Override
    public boolean isUnrestricted() {
        return true;
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return MemberGates.of(host, each -> new LogGateRun(each, this, rules));
    }
}
