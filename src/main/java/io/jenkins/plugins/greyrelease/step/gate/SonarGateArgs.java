package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The arguments of {@code sonarGate}.
 *
 * @param project the project key, or empty to use the task's project
 * @param branch empty for the main branch
 * @param task the task ID, if given
 * @param report the path of the scanner's file that contains the task ID, if given
 * @param timeout must be positive
 * @param onFailure the action if the gate fails
 */
public record SonarGateArgs(
        Optional<String> project,
        Optional<String> branch,
        Optional<String> pullRequest,
        Optional<String> task,
        Optional<String> report,
        Duration timeout,
        GateEnd onFailure)
        implements ClusterlessTask {
    /** The project keys that SonarQube allows. */
    private static final Pattern KEY = Pattern.compile("(?=.*[^\\d])[\\w.:-]{1,400}");

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    static final Parameter<String> PROJECT = Parameter.text("project", "SonarQube project")
            .ifAbsent("the task's; without a task, what the scanner left in the workspace")
            .help("Key of the project.")
            .matching(KEY, "must be a project's key: letters, digits, '-', '_', '.' and ':', not digits alone");
    static final Parameter<String> BRANCH =
            Parameter.text("branch", "Branch").ifAbsent("the main one").help("Name of a branch of the project.");
    static final Parameter<String> PULL_REQUEST = Parameter.text("pullRequest", "Pull request")
            .ifAbsent("none")
            .help("Key of a pull request of the project.");
    static final Parameter<String> TASK = Parameter.text("task", "Analysis task")
            .ifAbsent("whatever is queued for the project")
            .help("Id of the task that analyses, or the scanner's file that names it, such as"
                    + " 'target/sonar/report-task.txt'.");
    static final Parameter<Duration> TIMEOUT =
            Parameter.duration("timeout", "Timeout").byDefault("30m").help("How long to wait for the gate.");
    static final Parameter<GateEnd> ON_FAILURE = Parameter.choice("onFailure", "On failure", GateEnd.WITHOUT_APPROVAL)
            .help("What a gate that is not passed leads to: fail, unstable (the run goes on, marked so), continue"
                    + " (only the result says so). An analysis that failed always fails.");

    public static final StepSpec SPEC = StepSpec.of("sonarGate", "wait for a quality gate")
            .help("Waits for a quality gate of SonarQube.")
            .parameters(PROJECT, BRANCH, PULL_REQUEST, TASK, TIMEOUT, ON_FAILURE)
            .first(PROJECT, BRANCH, ON_FAILURE);

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static SonarGateArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        Optional<String> named = reader.find(TASK);
        Optional<String> project = reader.find(PROJECT);
        SonarGateArgs args = new SonarGateArgs(
                project,
                reader.find(BRANCH),
                reader.find(PULL_REQUEST),
                named.filter(text -> ID.matcher(text).matches()),
                named.filter(text -> !ID.matcher(text).matches()),
                reader.get(TIMEOUT),
                reader.get(ON_FAILURE));
        args.validate(reader);
        reader.end();
        return args;
    }

    private void validate(ArgumentReader reader) {
        if (timeout.isZero()) {
            reader.bad(TIMEOUT, "must be more than 0");
        }
        if (report.filter(path -> !path.matches("[^\\s].*\\.\\w+")).isPresent()) {
            reader.bad(TASK, "must be a task's id, or the path of a report-task.txt");
        }
        if (branch.isPresent() && pullRequest.isPresent()) {
            reader.bad(PULL_REQUEST, "is of a branch of its own, so that 'branch' cannot be given too");
        }
        for (Parameter<?> parameter : List.of(BRANCH, PULL_REQUEST)) {
            if (reader.has(parameter) && reader.has(TASK)) {
                reader.misplaced(parameter, "is only for a project without 'task': the task knows what it analyses");
            } else if (reader.has(parameter) && project.isEmpty()) {
                reader.misplaced(parameter, "is only for a 'project', which is missing");
            }
        }
    }

    @Override
    public boolean isCheck() {
        return onFailure != GateEnd.CONTINUE;
    }

    @Override
    public boolean isUnrestricted() {
        return true;
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new SonarGateRun(host, this);
    }
}
