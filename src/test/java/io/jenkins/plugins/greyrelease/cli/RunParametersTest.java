package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.cli.option.ReleaseOptions;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Tests that {@code grey run} offers every parameter of {@code canaryBatch} with the same meaning. */
class RunParametersTest {
    /** Maps a parameter to the other arguments that must be given together with it. */
    private static final Map<String, Map<String, String>> REQUIRED_WITH = Map.of(
            "sharedConfig",
            Map.of("manifests", "deploy"),
            "install",
            Map.of("manifests", "deploy"),
            "maxFailedClusters",
            Map.of("onFailure", "continue"),
            "manifest",
            Map.of("image", ""),
            "firstNodes",
            Map.of("app", "daemonset/cart"),
            "topologyKey",
            Map.of("app", "daemonset/cart"));

    /** The clusters for {@code install}, which requires them. */
    private static final List<String> CLUSTERS = List.of("gd9-a");

    @Command
    private static final class Request {
        @Mixin
        private ReleaseOptions release;
    }

    static Stream<Parameter<?>> parameters() {
        return StepCatalog.CANARY_BATCH.parameters().stream();
    }

    /**
     * Returns the parameters that describe the release itself. The parameters that select the app and the clusters are
     * excluded, because their command-line options are shared with other commands. {@code plan} is also excluded,
     * because a plan file contains all other parameters. {@code noCheck} concerns the check, not the release.
     */
    static Stream<Parameter<?>> thoseAboutTheRelease() {
        return parameters().filter(each -> !List.of("app", "namespace", "clusters", "plan", "noCheck")
                .contains(each.name()));
    }

    private static String option(String parameter) {
        return "--" + parameter.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** Returns a value that differs from the default. */
    private static String nonDefaultValue(Parameter<?> parameter) {
        if (parameter.name().equals("patch")) {
            return "{spec: {template: {spec: {priorityClassName: high}}}}";
        }
        if (parameter.name().equals("firstNodes")) {
            return "pool=canary";
        }
        return switch (parameter.type()) {
            case BOOLEAN -> "true";
            case INTEGER -> "2";
            case DURATION -> "45s";
            case AMOUNT -> "30%";
            case BATCHES -> "2,25%,rest";
            case ANY ->
                switch (parameter.name()) {
                    case "helm" -> "chart=charts/cart; set.image.tag={tag}";
                    case "deploy", "gitops" -> "apply=./apply.sh; undo=./undo.sh";
                    default -> "weights=5 100; match=header X-Canary: yes";
                };
            default ->
                parameter.choices().isEmpty() ? "other" : parameter.choices().get(1);
        };
    }

    private static ReleaseRequest parse(Map<String, String> arguments) {
        List<String> args = new ArrayList<>();
        arguments.forEach((name, value) -> {
            args.add(option(name));
            if (!value.equals("true")) {
                args.add(name.equals("app") ? "shop/" + value : value);
            }
        });
        Request parsed = new Request();
        new CommandLine(parsed).parseArgs(args.toArray(String[]::new));
        return parsed.release.request(arguments.containsKey("install") ? CLUSTERS : List.of());
    }

    @ParameterizedTest
    @MethodSource("parameters")
    void eachParameterIsAnOption(Parameter<?> parameter) {
        // The namespace is part of --app.
        String name = parameter.name().equals("namespace") ? "app" : parameter.name();
        assertThat(new CommandLine(new RunCommand()).getCommandSpec().optionsMap())
                .containsKey(option(name));
    }

    @ParameterizedTest
    @MethodSource("thoseAboutTheRelease")
    void eachOptionMeansWhatItsParameterMeans(Parameter<?> parameter) {
        Map<String, String> defaults = new HashMap<>(Map.of("app", "cart", "image", "cart:2", "batches", "1,rest"));
        Map<String, String> given = new HashMap<>(defaults);
        given.putAll(REQUIRED_WITH.getOrDefault(parameter.name(), Map.of()));
        given.put(parameter.name(), nonDefaultValue(parameter));
        given.values().removeIf(String::isEmpty);
        defaults.put("app", given.get("app"));

        Map<String, Object> step = new HashMap<>(given);
        step.put("namespace", "shop");
        if (given.containsKey("install")) {
            step.put("clusters", CLUSTERS);
        }
        assertThat(parse(given))
                .isEqualTo(ReleaseRequest.of(StepCatalog.CANARY_BATCH, step))
                .isNotEqualTo(parse(defaults));
    }

    @Test
    void excludedClustersAreCommaSeparated() {
        Map<String, Object> step = Map.of(
                "app", "cart", "namespace", "shop", "image", "cart:2", "batches", "rest", "without", List.of("a", "b"));
        assertThat(parse(Map.of("app", "cart", "image", "cart:2", "batches", "rest", "without", "a,b")))
                .isEqualTo(ReleaseRequest.of(StepCatalog.CANARY_BATCH, step));
    }

    @Test
    void earlierUsesOnlyTheParametersOfRollback() {
        Map<String, Object> step = Map.of(
                "app",
                "cart",
                "namespace",
                "shop",
                "to",
                "cart:1",
                "batches",
                "1,rest",
                "supersede",
                true,
                "spread",
                "even");
        // soak is not a parameter of rollback.
        assertThat(parse(Map.of(
                        "app",
                        "cart",
                        "earlier",
                        "cart:1",
                        "batches",
                        "1,rest",
                        "supersede",
                        "true",
                        "spread",
                        "even",
                        "soak",
                        "5m")))
                .isEqualTo(ReleaseRequest.of(StepCatalog.ROLLBACK, step));
    }

    @Test
    void resumeHintOmitsCommandsAndChartValues() {
        CommandLine run = new CommandLine(new RunCommand());
        run.parseArgs("--helm=set.a=horse", "--deploy", "login horse", "--gitops", "handled");
        ReleaseSpec release = CanaryBatchArgs.from(Map.of("app", "cart", "deploy", "x", "batches", "rest"))
                .spec(
                        CLUSTERS,
                        new ReleaseSpec.Change.Delegated(
                                new DeployScripts(
                                        DeployTool.Type.DEPLOY, "x", "", List.of(), DeployTool.DEFAULT_TIMEOUT),
                                "",
                                "",
                                Optional.empty(),
                                false,
                                false));

        assertThat(ResumeHint.resumeCommand(run.getCommandSpec(), "shop/cart", release))
                .endsWith("--helm <the same value> --deploy <the same value> --gitops handled");
    }
}
