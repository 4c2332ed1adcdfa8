package io.jenkins.plugins.greyrelease.cli;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.cli.option.CompletionCandidates;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSelection;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanRequest;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import io.jenkins.plugins.greyrelease.step.AppName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options of {@code grey plan}. Options that were not specified may be null. */
final class PlanInput {
    private static final Pattern COUNTED = Pattern.compile("(.*)=(\\d{1,6})");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = AppOption.LABEL,
            description =
                    "Deployment to plan for, such as shop/cart. For other kinds, write statefulset/NAME or daemonset/NAME as the APP.")
    private String argument;

    @Option(
            names = "--app",
            paramLabel = AppOption.LABEL,
            description = "Specifies the app with an option instead of an argument.")
    private String app;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Namespace of the app (default: 'default').")
    private String namespace;

    @Option(
            names = "--batches",
            paramLabel = "SIZES",
            description = "Comma-separated batch sizes, in order. Each size is a number of pods, a"
                    + " percentage of the total, or 'rest'. Sizes are incremental, not cumulative.")
    private String batches;

    @Option(
            names = "--spread",
            paramLabel = "MODE",
            defaultValue = "sequence",
            description = "Distribution of the batches over the clusters. 'sequence' runs all batches in one cluster"
                    + " before it starts the next cluster. 'even' splits each batch proportionally across all"
                    + " clusters. 'fill' applies the batch sizes to the whole fleet, and updates all pods of one"
                    + " cluster before any pod of the next (default: ${DEFAULT-VALUE}).")
    private String spread;

    @Option(
            names = "--clusters",
            paramLabel = "LIST",
            split = ",",
            completionCandidates = CompletionCandidates.Clusters.class,
            description =
                    "Comma-separated clusters, in release order. Each entry is a cluster name, a 'label:value' selector, or 'name=pods' to give the app's pod count in that cluster (default: all clusters of the fleet).")
    private List<String> clusters = List.of();

    @Option(names = "--fleet", paramLabel = "FILE", description = "Path to the fleet.yaml that defines the clusters.")
    private Path fleet;

    @Option(
            names = "--manifests",
            paramLabel = "PATH",
            description = "Manifest file or directory from which the Deployment's replica count is read.")
    private Path manifests;

    @Option(
            names = "--max-parallel",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Maximum number of clusters that are updated in parallel when --spread is 'sequence' (default: ${DEFAULT-VALUE}).")
    private int maxParallel;

    @Option(
            names = "--strict",
            description =
                    "Fails if the batch sizes exceed the total number of pods, instead of truncating the batches.")
    private boolean strict;

    /**
     * Builds the plan.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing every invalid option
     * @throws IOException if a file cannot be read
     */
    Plan plan() throws IOException {
        resolveApp();
        Problems problems = new Problems();
        if (app.isBlank()) {
            problems.add("--app is required. Specify the name of the Deployment");
        }
        List<BatchSize> sizes = sizes(problems);
        Spread how = spread(problems);
        if (maxParallel < 1) {
            problems.bad("--max-parallel", maxParallel, "must be at least 1");
        }
        Map<String, Integer> counted = counted(problems);
        List<String> names = names(counted, problems);
        Map<String, Integer> desired = desired(names, counted, problems);
        problems.throwIfAny("plan");
        return Plan.of(new PlanRequest(app, namespace, names, sizes, how, maxParallel, strict, ""), desired);
    }

    /** Unlike in the other commands, {@code statefulset/db} has always named a kind here, and not a namespace. */
    private void resolveApp() {
        if (app != null && argument != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "the app is specified twice, as '" + argument + "' and as '" + app + "'. Remove one of them");
        }
        String text = Objects.requireNonNullElse(app == null ? argument : app, "");
        boolean hasNamespace = AppName.of(text).name().contains("/");
        namespace = AppOption.namespaceOf(spec, hasNamespace ? text : "", Optional.ofNullable(namespace));
        app = hasNamespace ? text.substring(text.indexOf('/') + 1) : text;
    }

    private List<BatchSize> sizes(Problems problems) {
        List<BatchSize> sizes = new ArrayList<>();
        if (batches == null || batches.isBlank()) {
            problems.add("--batches is required. Specify the batch sizes in order, such as 1,25%,rest");
            return sizes;
        }
        for (String each : batches.split(",", -1)) {
            try {
                sizes.add(BatchSize.parse(each));
            } catch (IllegalArgumentException e) {
                problems.bad("--batches", batches, e.getMessage());
            }
        }
        int rest = sizes.indexOf(new BatchSize.Rest());
        if (rest >= 0 && rest < sizes.size() - 1) {
            problems.bad("--batches", batches, "'rest' must be the last batch, because it covers all remaining pods");
        }
        return sizes;
    }

    private Spread spread(Problems problems) {
        for (Spread each : Spread.values()) {
            if (each.name().equalsIgnoreCase(spread)) {
                return each;
            }
        }
        String hint = NameSuggestions.hint(spread, List.of("sequence", "even", "fill"));
        problems.bad("--spread", spread, "must be 'sequence', 'even' or 'fill'" + hint);
        return Spread.SEQUENCE;
    }

    private Map<String, Integer> counted(Problems problems) {
        Map<String, Integer> counted = new LinkedHashMap<>();
        for (String term : clusters) {
            Matcher matcher = COUNTED.matcher(term.strip());
            if (matcher.matches()) {
                counted.put(matcher.group(1), Integer.parseInt(matcher.group(2)));
            } else if (term.contains("=")) {
                problems.bad("--clusters", term, "must be name=pods, where pods is a number from 0 to 999999");
            }
        }
        return counted;
    }

    private List<String> names(Map<String, Integer> counted, Problems problems) throws IOException {
        List<String> wanted =
                clusters.stream().map(t -> t.strip().replaceFirst("=.*", "")).toList();
        if (fleet != null) {
            List<ClusterSpec> known =
                    FleetReader.read(fleet.toString(), TextFiles.read(fleet)).clusters();
            return ClusterSelection.of(known, wanted, problems).stream()
                    .map(ClusterSpec::name)
                    .toList();
        }
        if (wanted.isEmpty()) {
            problems.add("--clusters is required. List the clusters with their pod"
                    + " counts, such as gd9-a=10, or specify --fleet");
        }
        wanted.stream()
                .filter(name -> name.contains(":"))
                .forEach(label -> problems.bad("--clusters", label, "is a label selector, which requires --fleet"));
        List<ClusterSpec> named =
                wanted.stream().distinct().map(ClusterSpec::simulated).toList();
        return ClusterSelection.of(
                        named, wanted.stream().filter(n -> !n.contains(":")).toList(), problems)
                .stream()
                .map(ClusterSpec::name)
                .toList();
    }

    private Map<String, Integer> desired(List<String> names, Map<String, Integer> counted, Problems problems) {
        Map<String, Integer> desired = new LinkedHashMap<>();
        List<String> unknown =
                names.stream().filter(n -> !counted.containsKey(n)).toList();
        Optional<Integer> defaultReplicas = unknown.isEmpty() || app.isBlank() ? Optional.empty() : replicas(problems);
        names.forEach(name -> desired.put(name, counted.getOrDefault(name, defaultReplicas.orElse(0))));
        if (!unknown.isEmpty() && manifests == null) {
            problems.add("--clusters: the pod count is missing for " + String.join(", ", unknown)
                    + ". Use name=pods, or specify --manifests");
        }
        return desired;
    }

    private Optional<Integer> replicas(Problems problems) {
        if (manifests == null) {
            return Optional.empty();
        }
        AppName name = AppName.of(app);
        if (name.kind() == WorkloadKind.DAEMON_SET) {
            problems.add(
                    "--clusters: a manifest does not show how many pods a DaemonSet has. Use name=pods, or --against live");
            return Optional.empty();
        }
        List<HasMetadata> all = Manifests.load(manifests, namespace).objects().stream()
                .filter(name.kind().kind().type()::isInstance)
                .filter(d -> namespace.equals(d.getMetadata().getNamespace()))
                .map(HasMetadata.class::cast)
                .toList();
        Optional<HasMetadata> found = all.stream()
                .filter(d -> d.getMetadata().getName().equals(name.name()))
                .findFirst();
        if (found.isEmpty()) {
            String kind = name.kind().title();
            List<String> names =
                    all.stream().map(d -> d.getMetadata().getName()).toList();
            problems.bad(
                    "--app",
                    app,
                    "does not match any " + kind + " that " + manifests + " defines in namespace " + namespace
                            + NameSuggestions.hint(name.name(), names)
                            + (names.isEmpty()
                                    ? ". No " + kind + "s were found"
                                    : ". " + kind + "s found: " + String.join(", ", names)));
        }
        return found.map(WorkloadFields::replicas);
    }
}
