package io.jenkins.plugins.greyrelease.step.disruption;

import io.jenkins.plugins.greyrelease.disruption.budget.BudgetFinding.Severity;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetTerms;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.CommonParameters;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The arguments of {@code pdbGuard}.
 *
 * @param clusters cluster names or {@code label:value} selectors, in order. An empty list means all clusters that run
 *     the app or, if no app is given, all clusters that allow the namespace
 * @param app the only app to check, such as {@code cart} or {@code statefulset/db}, or empty for all Deployments
 * @param terms the settings for new PodDisruptionBudgets
 * @param fix whether to repair PodDisruptionBudgets
 * @param failOn the types of finding that fail the step; may be empty
 */
public record PdbGuardArgs(
        List<String> clusters,
        String namespace,
        Optional<String> app,
        BudgetTerms terms,
        boolean fix,
        Set<Severity> failOn)
        implements StepTask {
    static final Parameter<List<String>> CLUSTERS = CommonParameters.CLUSTERS.ifAbsent(
            "all clusters that run the app; if no app is set, all clusters that allow the namespace");
    static final Parameter<String> NAMESPACE = CommonParameters.NAMESPACE.help("Namespace to check in every cluster.");
    static final Parameter<String> APP = AppName.PARAMETER
            .ifAbsent("all Deployments")
            .help("Name of a single Deployment to check. For a StatefulSet, write statefulset/NAME.")
            .check(
                    text -> AppName.of(text).kind() != WorkloadKind.DAEMON_SET,
                    "must be a Deployment or a StatefulSet. A PodDisruptionBudget does not protect a DaemonSet, because"
                            + " neither a drain nor a release evicts its pods");
    static final Parameter<String> MAX_UNAVAILABLE = Parameter.amount("maxUnavailable", "Max unavailable")
            .ifAbsent("50%; for a StatefulSet, 1")
            .help(
                    "If 'fix' is set, the step creates PodDisruptionBudgets with this maxUnavailable value: a number of pods or a percentage. Must be greater than 0. Percentages are rounded up.")
            .check(
                    amount -> !amount.matches("0+%?"),
                    "must be greater than 0. A PodDisruptionBudget that allows no evictions blocks every drain")
            .check(
                    amount -> !amount.endsWith("%") || Integer.parseInt(amount.replace("%", "")) <= 100,
                    "must be at most 100%");
    static final Parameter<Boolean> FIX = Parameter.flag("fix", "Create missing PodDisruptionBudgets")
            .help("Whether to create missing PodDisruptionBudgets. If set, the step also repairs"
                    + " PodDisruptionBudgets that it created earlier. Other PodDisruptionBudgets are never changed.");
    static final Parameter<Set<Severity>> FAIL_ON = Parameter.texts("failOn", "Findings that fail the step")
            .byDefault(List.of("missing", "blocking"))
            .help(
                    "Types of finding that fail the step: 'missing' (a Deployment, or the StatefulSet in 'app', has no PodDisruptionBudget), 'blocking' (a PodDisruptionBudget never allows an eviction), 'doubtful' (any other finding, such as a selector that matches no pods or several apps), or 'none' (only report the findings).")
            .parsedBy(PdbGuardArgs::failOn);

    public static final StepSpec SPEC = StepSpec.of("pdbGuard", "check PodDisruptionBudgets")
            .help("Checks that every Deployment has a PodDisruptionBudget and"
                    + " that no PodDisruptionBudget blocks node drains.")
            .parameters(CLUSTERS, NAMESPACE, APP, MAX_UNAVAILABLE, FIX, FAIL_ON)
            .first(CLUSTERS, NAMESPACE, APP, FIX);

    /** The allowed values of {@code failOn}. */
    private enum FailOn {
        MISSING,
        BLOCKING,
        DOUBTFUL,
        NONE
    }

    public PdbGuardArgs {
        clusters = List.copyOf(clusters);
        failOn = Set.copyOf(failOn);
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static PdbGuardArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        List<String> clusters = reader.get(CLUSTERS);
        String namespace = reader.get(NAMESPACE);
        Optional<String> app = reader.find(APP).map(text -> AppName.of(text).toString());
        // 50% is rounded up, so it would cost a StatefulSet with three pods its quorum.
        String byDefault = kind(app) == WorkloadKind.STATEFUL_SET ? "1" : "50%";
        PdbGuardArgs args = new PdbGuardArgs(
                clusters,
                namespace,
                app,
                BudgetTerms.maxUnavailable(reader.find(MAX_UNAVAILABLE).orElse(byDefault)),
                reader.get(FIX),
                reader.get(FAIL_ON));
        reader.end();
        return args;
    }

    /** The kind of the apps that must have a PodDisruptionBudget. */
    WorkloadKind kind() {
        return kind(app);
    }

    private static WorkloadKind kind(Optional<String> app) {
        return app.map(text -> AppName.of(text).kind()).orElse(WorkloadKind.DEPLOYMENT);
    }

    private static Set<Severity> failOn(Argument argument) {
        List<FailOn> choices = argument.choices(List.of(FailOn.values()));
        if (choices.contains(FailOn.NONE) && choices.size() > 1) {
            argument.bad("'none' cannot be combined with other values");
        }
        Set<Severity> flaws = EnumSet.noneOf(Severity.class);
        Arrays.stream(Severity.values())
                .filter(severity ->
                        choices.stream().anyMatch(choice -> choice.name().equals(severity.name())))
                .forEach(flaws::add);
        return flaws;
    }

    @Override
    public boolean isCheck() {
        return !failOn.isEmpty();
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        // The step's role can list StatefulSets, but cannot get one. The run checks that the StatefulSet exists.
        if (app.isEmpty() || kind() == WorkloadKind.STATEFUL_SET) {
            return CompletableFuture.completedFuture(ClusterChoice.open(fleet, clusters, namespace));
        }
        return ClusterChoice.running(fleet, clusters, namespace, AppName.of(app.get()))
                .thenApply(members -> ClusterChoice.allowing(members, namespace));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new PdbGuardRun(host, this, members);
    }
}
