package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options of {@code grey failover}, one for each parameter of {@code clusterFailover}. */
public final class FailoverOptions {
    private static final String NAMESPACES = "namespaces";
    private static final String APPS = "apps";

    private final TaskOptions options =
            new TaskOptions(ClusterFailoverArgs.SPEC, Set.of(ClusterFailoverArgs.DRY_RUN.name(), NAMESPACES));
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = AppOption.LABEL,
            description = "Apps to move, in addition to those in --apps.")
    private List<String> arguments = List.of();

    @Option(
            names = {"-n", "--namespace", "--namespaces"},
            split = ",",
            paramLabel = "NAMESPACE",
            description = "Namespaces whose apps are moved. Required unless every app is given as NAMESPACE/APP.")
    private List<String> namespaces = List.of();

    @Option(names = "--plan", description = "Same as --dry-run.")
    private boolean plan;

    @Option(
            names = "--traffic",
            paramLabel = "COMMAND",
            description = "Command that switches traffic to the target clusters. It is run with 'sh -c' after"
                    + " the pods are ready in the target clusters and before the source clusters are scaled"
                    + " down. Its environment includes GREY_APPS, GREY_FROM and GREY_TO.")
    private String traffic;

    @Option(
            names = "--off",
            split = ",",
            completionCandidates = CompletionCandidates.Clusters.class,
            paramLabel = "CLUSTER",
            description =
                    "Confirms that these clusters are shut down and no longer run any pods. Every unreachable cluster in --from must be listed here. No other option can skip this confirmation.")
    private List<String> off = List.of();

    @Option(
            names = "--begin",
            description = "Skips the confirmation prompt that appears when fleet.yaml sets 'confirm: true'.")
    private boolean begin;

    /** Called by picocli with the command that includes these options. */
    @Spec(Spec.Target.MIXEE)
    void setSpec(CommandSpec command) {
        spec = command;
        options.addTo(command);
    }

    /** Returns the command that switches traffic to the new pods, or empty if this process does not switch traffic. */
    public Optional<CheckOptions> traffic() {
        return Optional.ofNullable(traffic).map(CheckOptions::of);
    }

    /** Returns the clusters that, according to the user, are shut down. */
    public List<String> off() {
        return List.copyOf(off);
    }

    /** Whether to skip the fleet's confirmation prompt. */
    public boolean skipsConfirmation() {
        return begin;
    }

    /** @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing every invalid argument */
    public ClusterFailoverArgs args(DryRunOption dryRun) throws IOException {
        if (traffic != null) {
            CheckOptions.requireCommandExists(spec, "--traffic", traffic);
        }
        Map<String, Object> given = options.given();
        if (plan) {
            dryRun.set();
        }
        given.put(ClusterFailoverArgs.DRY_RUN.name(), dryRun.isSet());
        List<String> apps = new ArrayList<>(arguments);
        if (given.get(APPS) instanceof List<?> more) {
            more.forEach(app -> apps.add(String.valueOf(app)));
        }
        if (!apps.isEmpty()) {
            given.put(APPS, apps);
        }
        Optional.of(namespaces(apps)).filter(all -> !all.isEmpty()).ifPresent(all -> given.put(NAMESPACES, all));
        return ClusterFailoverArgs.from(given);
    }

    /** Returns the value of {@code -n}, or the namespaces of the apps if each app names its own. */
    private List<String> namespaces(List<String> apps) {
        List<String> own = apps.stream()
                .filter(app -> app.contains("/"))
                .map(app -> app.substring(0, app.indexOf('/')))
                .toList();
        if (namespaces.isEmpty()) {
            return own.size() == apps.size() ? own.stream().distinct().toList() : List.of();
        }
        for (String each : own) {
            if (!namespaces.contains(each)) {
                throw new ParameterException(
                        spec.commandLine(),
                        "an app is in namespace " + each + ", but --namespace is " + String.join(",", namespaces)
                                + ". Add " + each + " to --namespace, or remove the app");
            }
        }
        return namespaces;
    }
}
