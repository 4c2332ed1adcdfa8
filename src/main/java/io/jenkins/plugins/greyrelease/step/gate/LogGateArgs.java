package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.metric.LinePattern;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The arguments of {@code logGate}. Its clusters are those of the batch in whose block it is: {@link LogGateRun} checks
 * whether the run may use them.
 *
 * @param pattern of the lines that count against a version
 * @param container whose log it is; empty: the one that {@code kubectl logs} shows
 * @param terms how the versions are compared
 */
public record LogGateArgs(LinePattern pattern, Optional<String> container, GateTerms terms) implements ClusterlessTask {

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static LogGateArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(LogGateSpec.LOG_GATE, given);
        LogGateArgs args = new LogGateArgs(pattern(reader), reader.text("container"), GateTerms.from(reader));
        reader.end();
        return args;
    }

    private static LinePattern pattern(ArgumentReader reader) {
        String expression = reader.text("pattern").orElse("");
        Pattern pattern = Pattern.compile("");
        try {
            pattern = Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            reader.bad("pattern", "must be a regular expression: " + e.getDescription());
        }
        if (!expression.isEmpty() && pattern.matcher("").find()) {
            reader.bad("pattern", "must not match an empty line: it would match every line");
        }
        return new LinePattern(pattern);
    }

    @Override
    public boolean isCheck() {
        return terms.decides();
    }

    @Override
    public boolean onlyAsks() {
        return true;
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new LogGateRun(host, this, rules);
    }
}
