package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.ToolParameters;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of {@code canaryBatch} that let another tool apply the new version: {@code helm}, {@code deploy} and
 * {@code gitops}.
 */
public record ToolArgument(DeployTool tool, boolean acceptsSharedConfig, boolean installs) {

    static final Parameter<Object> HELM = Parameter.any("helm", "Helm chart")
            .help(
                    "Chart to release with one helm upgrade, as a map with the keys chart, release, version, repo, values, set, setString, reuseValues, kubeContext and timeout."
                            + " Requires Helm and a kubeconfig on the machine that has the workspace. On the command line, write: chart=charts/cart; values=values.yaml,values-{cluster}.yaml; set.image.tag=2.0.");

    static final Parameter<Object> DEPLOY = Parameter.any("deploy", "Deploy command")
            .help(
                    "Shell commands that apply the new version while its Deployments are paused, as a map with the keys apply, undo, workloads and timeout."
                            + " In a form or on the command line, write: apply=./deploy.sh; undo=./undo.sh; workloads=worker.");

    static final Parameter<Object> GITOPS = Parameter.any("gitops", "Apps managed by Argo CD or Flux")
            .ifAbsent("refuse")
            .help(
                    "Shell commands that commit the image to Git while its Deployments are paused, as a map with the keys apply, undo, workloads, timeout and ignoreRules."
                            + " In a form or on the command line, write: apply=./commit.sh; undo=./commit.sh."
                            + " Alternatively, 'refuse' (reject an app that Argo CD, Flux or Helm manages) or 'handled' (release it directly, because your pipeline also updates that tool's source).");

    /** Whether {@code gitops} holds commands instead of a single word. */
    static boolean commits(ArgumentReader reader) {
        Object value = reader.value(GITOPS);
        return reader.accepts(GITOPS) && (value instanceof Map || isCommandText(value));
    }

    private static boolean isCommandText(Object value) {
        return value instanceof CharSequence && ToolParameters.isConfidential(GITOPS.name(), value);
    }

    /**
     * Rejects {@code gitops} commands that a Jenkinsfile passes as a string. A pipeline can take the word
     * {@code handled} from a build parameter, and the user who fills in that parameter must not be able to run
     * commands.
     */
    public static void checkPipeline(StepSpec step, Map<String, Object> given) {
        Problems problems = new Problems();
        if (step.parameters().contains(GITOPS) && isCommandText(given.get(GITOPS.name()))) {
            problems.bad(
                    GITOPS.name(),
                    null,
                    "must be 'refuse', 'handled', or a map such as [apply: './commit.sh', undo: './commit.sh']");
        }
        problems.throwIfAny(step.name());
    }

    /**
     * Converts the text of a form to the maps that a Jenkinsfile should have. In a map, a build parameter that a
     * user inserts later cannot add keys.
     */
    public static Map<String, Object> forPipeline(Map<String, Object> form) {
        Map<String, Object> arguments = new LinkedHashMap<>(form);
        arguments.computeIfPresent(HELM.name(), (name, value) -> TextSyntax.helm(value));
        arguments.computeIfPresent(DEPLOY.name(), (name, value) -> KeyedArgument.asMap(value, "apply"));
        arguments.computeIfPresent(
                GITOPS.name(), (name, value) -> isCommandText(value) ? KeyedArgument.asMap(value, "apply") : value);
        return arguments;
    }

    static boolean isGiven(ArgumentReader reader) {
        return reader.has(HELM) || reader.has(DEPLOY) || commits(reader);
    }

    /** Parses the arguments, and records their conflicts with other arguments. */
    static Optional<ToolArgument> read(ArgumentReader reader, String app, ManifestsArgument.Options options) {
        if (!isGiven(reader)) {
            return Optional.empty();
        }
        Parameter<Object> given = commits(reader) ? GITOPS : reader.has(HELM) ? HELM : DEPLOY;
        Stream.of(
                        HELM,
                        DEPLOY,
                        ManifestsArgument.MANIFESTS,
                        ManifestsArgument.KUSTOMIZE,
                        CanaryBatchArgs.MANIFEST,
                        ConfigArgument.PARAMETER,
                        PatchArgument.PARAMETER)
                .filter(other -> !other.equals(given) && reader.has(other))
                .forEach(other -> reader.problem(other, "cannot be combined with {0}. Set only one of them", given));
        if (reader.has(CanaryBatchArgs.CONTAINER) && !reader.has(CanaryBatchArgs.IMAGE)) {
            reader.misplaced(CanaryBatchArgs.CONTAINER, "is only valid with {0}", CanaryBatchArgs.IMAGE);
        }
        DeployTool tool = given.equals(HELM)
                ? chart(reader, app)
                : given.equals(GITOPS)
                        ? commit(reader, app)
                        : scripts(
                                DeployTool.Type.DEPLOY,
                                new KeyedArgument(reader, DEPLOY, List.of("apply", "undo", "workloads", "timeout")),
                                app);
        return Optional.of(new ToolArgument(tool, options.acceptsSharedConfig(), options.installs()));
    }

    /** Parses {@code helm} for a step that only renders the chart, and has neither {@code image} nor a Helm release. */
    public static HelmChart chartToRender(ArgumentReader reader, String defaultRelease) {
        KeyedArgument keys = new KeyedArgument(reader, HELM, ArgumentKeys.HELM.names());
        HelmChart chart = chart(keys, defaultRelease);
        if (chart.reuseValues() || !chart.kubeContext().isEmpty()) {
            keys.bad(
                    chart.reuseValues() ? "reuseValues" : "kubeContext",
                    "is not supported, because the chart is rendered without a cluster");
        }
        chart.imageKeys().forEach(key -> keys.bad(key, "has a placeholder for an image. Set the image itself"));
        return chart;
    }

    private static HelmChart chart(ArgumentReader reader, String app) {
        HelmChart chart = chart(new KeyedArgument(reader, HELM, ArgumentKeys.HELM.names()), app);
        if (!chart.imageKeys().isEmpty() && !reader.has(CanaryBatchArgs.IMAGE)) {
            reader.problem(CanaryBatchArgs.IMAGE, "is required, because a value in {0} refers to it", HELM);
        }
        return chart;
    }

    private static HelmChart chart(KeyedArgument keys, String app) {
        String release = keys.text("release");
        HelmChart chart = new HelmChart(
                release.isEmpty() ? app : release,
                keys.text("chart"),
                keys.text("version"),
                keys.text("repo"),
                keys.list("values"),
                keys.values("set"),
                keys.values("setString"),
                keys.flag("reuseValues"),
                keys.text("kubeContext"),
                keys.timeout());
        if (!release.isEmpty() && !NamePatterns.NAME.matcher(release).matches()) {
            keys.bad("release", NamePatterns.NAME_ALLOWED);
        }
        if (chart.chart().startsWith("-")) {
            keys.bad("chart", "must be a directory, an archive, a chart in a repository, or an OCI reference");
        }
        return chart;
    }

    private static DeployScripts commit(ArgumentReader reader, String app) {
        KeyedArgument keys =
                new KeyedArgument(reader, GITOPS, List.of("apply", "undo", "workloads", "timeout", "ignoreRules"));
        keys.require("undo");
        if (!reader.has(CanaryBatchArgs.IMAGE)) {
            reader.problem(
                    CanaryBatchArgs.IMAGE,
                    "is required with the commands of {0}, so that the release can detect when the commit has been applied",
                    GITOPS);
        }
        boolean replaces = is(reader, CanaryBatchArgs.CAPACITY, "replace");
        if (!keys.flag("ignoreRules") && (replaces || reader.has(TrafficArgument.PARAMETER))) {
            reader.misplaced(
                    replaces ? CanaryBatchArgs.CAPACITY : TrafficArgument.PARAMETER,
                    "makes the cluster differ from Git, so the GitOps controller would revert it. Add the ignore rules that docs/gitops.md describes, and then set the key \"ignoreRules\" of {0}",
                    GITOPS);
        }
        if (is(reader, CanaryBatchArgs.CAPACITY, "recreate")) {
            reader.misplaced(
                    CanaryBatchArgs.CAPACITY,
                    "cannot be combined with the commands of {0}, because a rollback must write the old pod template, and the GitOps controller would revert that",
                    GITOPS);
        }
        if (is(reader, CanaryBatchArgs.ON_FAILURE, "continue")) {
            reader.misplaced(
                    CanaryBatchArgs.ON_FAILURE,
                    "cannot be combined with the commands of {0}, because the commit for the next cluster could also reach the failed cluster",
                    GITOPS);
        }
        return scripts(DeployTool.Type.GITOPS, keys, app);
    }

    private static boolean is(ArgumentReader reader, Parameter<?> parameter, String word) {
        return String.valueOf(reader.value(parameter)).strip().equalsIgnoreCase(word);
    }

    private static DeployScripts scripts(DeployTool.Type type, KeyedArgument keys, String app) {
        List<String> workloads = keys.list("workloads").stream()
                .map(name -> name.replaceFirst("^deployment/", ""))
                .filter(name -> !name.equals(app))
                .distinct()
                .sorted()
                .toList();
        if (!workloads.stream().allMatch(NamePatterns.NAME.asMatchPredicate())) {
            keys.bad("workloads", "must list the names of Deployments. Other kinds cannot be held");
        }
        return new DeployScripts(type, keys.text("apply"), keys.text("undo"), workloads, keys.timeout());
    }
}
