package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.deploy.ToolParameters;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The release options, which are generated from the parameters of the {@code canaryBatch} step. If {@code --earlier} is
 * specified, the {@code rollback} step runs instead, and receives only the options that it supports.
 */
public final class ReleaseOptions {
    /**
     * The step parameters that get no generated option, because {@link AppOption}, {@link FleetOptions},
     * {@link CheckOptions} or {@code grey run} already has an option for them.
     */
    private static final Set<String> PROVIDED_ELSEWHERE = Set.of("app", "namespace", "clusters", "plan", "noCheck");

    private static final String NEWEST = "";

    private final Map<String, OptionSpec> options = new LinkedHashMap<>();

    private CommandSpec spec;

    @Mixin
    private AppOption app;

    @Option(
            names = "--earlier",
            arity = "0..1",
            fallbackValue = NEWEST,
            paramLabel = "REVISION|IMAGE",
            description = "Rolls back to an earlier revision or image instead of releasing a new"
                    + " version. Without a value, rolls back to the previous version.")
    private String earlier;

    @Option(
            names = "--blue-green",
            description = "Runs a blue-green release: starts all new pods alongside the old pods,"
                    + " and switches all traffic at once after the check has passed.")
    private boolean blueGreen;

    /** Called by picocli with the command that includes these options. */
    @Spec(Spec.Target.MIXEE)
    void setSpec(CommandSpec command) {
        spec = command;
        for (StepSpec step : List.of(StepCatalog.CANARY_BATCH, CanaryBatchArgs.BLUE_GREEN)) {
            step.parameters().stream()
                    .filter(parameter -> !PROVIDED_ELSEWHERE.contains(parameter.name()))
                    .filter(parameter -> !options.containsKey(parameter.name()))
                    .forEach(parameter -> options.put(parameter.name(), ParameterOption.of(parameter, step)));
        }
        options.values().forEach(command::addOption);
    }

    public AppOption app() {
        return app;
    }

    /**
     * Builds the release request.
     *
     * @param clusters names or {@code label:value} selectors; if empty, all clusters that run the app
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing every invalid argument
     */
    public ReleaseRequest request(List<String> clusters) {
        StepSpec step = step();
        return ReleaseRequest.of(step, arguments(step, clusters));
    }

    /** Whether any release option was specified. */
    public boolean given() {
        return app.given()
                || app.givenNamespace().isPresent()
                || earlier != null
                || blueGreen
                || options.keySet().stream().anyMatch(name -> given(name) != null);
    }

    /** Whether an option has chart values or commands, which can contain secrets. */
    public boolean hasToolArguments() {
        return options.keySet().stream().anyMatch(name -> ToolParameters.isConfidential(name, given(name)));
    }

    /** Returns the step that performs the release. */
    public StepSpec step() {
        boolean rollsBack = earlier != null;
        if (rollsBack && Stream.of("image", "manifest", "config", "patch").anyMatch(name -> given(name) != null)) {
            throw new ParameterException(
                    spec.commandLine(), "--earlier cannot be combined with --image, --manifest, --config or --patch");
        }
        if ((rollsBack || blueGreen)
                && Stream.of("manifests", "kustomize", "sharedConfig", "install")
                        .anyMatch(name -> given(name) != null)) {
            throw new ParameterException(
                    spec.commandLine(),
                    (rollsBack ? "--earlier" : "--blue-green")
                            + " cannot be combined with --manifests, --kustomize, --shared-config or --install");
        }
        if ((rollsBack || blueGreen) && hasToolArguments()) {
            throw new ParameterException(
                    spec.commandLine(),
                    (rollsBack ? "--earlier" : "--blue-green")
                            + " cannot be combined with --helm, --deploy or the commands of --gitops");
        }
        StepSpec chosen =
                rollsBack ? StepCatalog.ROLLBACK : blueGreen ? CanaryBatchArgs.BLUE_GREEN : StepCatalog.CANARY_BATCH;
        if (blueGreen && (rollsBack || given("batches") != null)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--blue-green always uses a single batch, and cannot be combined with --batches or --earlier");
        }
        return chosen;
    }

    /** Returns the specified options as arguments of the step. */
    public Map<String, Object> arguments(StepSpec step, List<String> clusters) {
        Map<String, Object> arguments = new LinkedHashMap<>();
        arguments.put("app", app.argument());
        arguments.put("namespace", app.namespace());
        // The session's fleet has only the selected clusters. The step skips those without the app, unless it installs.
        if (!clusters.isEmpty() && Boolean.parseBoolean(String.valueOf(given("install")))) {
            arguments.put("clusters", clusters);
        }
        if (earlier != null && !earlier.isEmpty()) {
            arguments.put("to", earlier);
        }
        options.keySet().stream()
                .filter(name -> step.names().contains(name) && given(name) != null)
                .forEach(name -> arguments.put(name, given(name)));
        return arguments;
    }

    /** Returns null if the option was not specified. */
    private Object given(String parameter) {
        Object value = options.get(parameter).getValue();
        // A single path stays a string, so that earlier versions can read the saved plan.
        return parameter.equals("manifests") && value instanceof List<?> paths && paths.size() == 1
                ? paths.get(0)
                : value;
    }
}
