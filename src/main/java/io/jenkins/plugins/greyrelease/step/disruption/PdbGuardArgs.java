package io.jenkins.plugins.greyrelease.step.disruption;

import io.jenkins.plugins.greyrelease.disruption.budget.BudgetFinding.Flaw;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetTerms;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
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
 * @param clusters names or {@code label:value}, in order; if empty, all clusters that run the app or, without an app,
 *     all that allow the namespace
 * @param app the only Deployment to check, or empty for all
 * @param terms the settings for new budgets
 * @param fix whether to repair budgets
 * @param failOn the findings that fail the step; may be empty
 */
public record PdbGuardArgs(
        List<String> clusters, String namespace, Optional<String> app, BudgetTerms terms, boolean fix, Set<Flaw> failOn)
        implements StepTask {
    static final Parameter<List<String>> CLUSTERS = CommonParameters.CLUSTERS.ifAbsent(
            "all that run the app; without an app all that are open to the namespace");
    static final Parameter<String> NAMESPACE =
            CommonParameters.NAMESPACE.help("The namespace that is looked at, in every cluster.");
    static final Parameter<String> APP =
            CommonParameters.APP.ifAbsent("all Deployments").help("Name of the one Deployment that is looked at.");
    static final Parameter<String> MAX_UNAVAILABLE = Parameter.amount("maxUnavailable", "Max unavailable")
            .byDefault("50%")
            .help("What a budget that 'fix' makes lets be missing: more than 0; a percentage rounds up.")
            .check(
                    amount -> !amount.matches("0+%?"),
                    "must be more than 0: a budget that lets no pod go blocks every drain")
            .check(
                    amount -> !amount.endsWith("%") || Integer.parseInt(amount.replace("%", "")) <= 100,
                    "must be at most 100%");
    static final Parameter<Boolean> FIX = Parameter.flag("fix", "Create missing budgets")
            .help("Whether missing budgets are made and those it made before are put right; other people's are never"
                    + " changed.");
    static final Parameter<Set<Flaw>> FAIL_ON = Parameter.texts("failOn", "Findings that fail the step")
            .byDefault(List.of("missing", "blocking"))
            .help("What fails the step: missing (a Deployment has no budget), blocking (a budget lets no pod go,"
                    + " ever), doubtful (anything else that was found, such as a selector that matches nothing or"
                    + " several apps), or none (it only reports).")
            .parsedBy(PdbGuardArgs::failOn);

    public static final StepSpec SPEC = StepSpec.of("pdbGuard", "check disruption budgets")
            .help("Makes sure that every Deployment has a disruption budget and that none blocks the drain of a node.")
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
        PdbGuardArgs args = new PdbGuardArgs(
                reader.get(CLUSTERS),
                reader.get(NAMESPACE),
                reader.find(APP),
                BudgetTerms.maxUnavailable(reader.get(MAX_UNAVAILABLE)),
                reader.get(FIX),
                reader.get(FAIL_ON));
        reader.end();
        return args;
    }

    private static Set<Flaw> failOn(Argument argument) {
        List<FailOn> choices = argument.choices(List.of(FailOn.values()));
        if (choices.contains(FailOn.NONE) && choices.size() > 1) {
            argument.bad("'none' goes with no other word");
        }
        Set<Flaw> flaws = EnumSet.noneOf(Flaw.class);
        Arrays.stream(Flaw.values())
                .filter(flaw ->
                        choices.stream().anyMatch(choice -> choice.name().equals(flaw.name())))
                .forEach(flaws::add);
        return flaws;
    }

    @Override
    public boolean isCheck() {
        return !failOn.isEmpty();
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        if (app.isEmpty()) {
            return CompletableFuture.completedFuture(ClusterChoice.open(fleet, clusters, namespace));
        }
        return ClusterChoice.running(fleet, clusters, namespace, app.get())
                .thenApply(members -> ClusterChoice.allowing(members, namespace));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new PdbGuardRun(host, this, members);
    }
}
