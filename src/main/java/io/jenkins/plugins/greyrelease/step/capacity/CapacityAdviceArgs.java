package io.jenkins.plugins.greyrelease.step.capacity;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.FAIL_ON_UNSTABLE;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.ProposedRelease;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The arguments of {@code capacityAdvice}.
 *
 * @param namespace empty for all namespaces
 * @param clusters names or {@code label:value}, in order; empty for all clusters
 * @param files the report files; each extension determines the format
 * @param source the name of the metrics source, or empty for the default
 * @param clusterLabel the Prometheus label that identifies the cluster
 * @param zone the time zone for hours in the report
 * @param canaryBatch the arguments for the {@code canaryBatch} call that applies the new resource requests to one app,
 *     or empty if nothing is released
 */
public record CapacityAdviceArgs(
        String namespace,
        List<String> clusters,
        List<String> files,
        Optional<String> source,
        String clusterLabel,
        ZoneId zone,
        Optional<Map<String, Object>> canaryBatch)
        implements StepTask {
    static final Parameter<List<String>> REPORT = Parameter.texts("report", "Report files")
            .ifAbsent("no files; the results are only logged")
            .help("Workspace files to write the report to, such as capacity.html and capacity.csv.")
            .parsedBy(CapacityAdviceArgs::files);
    static final Parameter<String> SOURCE = Parameter.text("source", "Metrics source")
            .ifAbsent("the configured Prometheus server, if only one exists")
            .help("Name of the configured metrics source to query.");
    public static final Parameter<String> CLUSTER_LABEL = Parameter.text("clusterLabel", "Prometheus cluster label")
            .byDefault("cluster")
            .help(
                    "Prometheus label that contains the cluster name. It is used if one Prometheus server has the metrics of several clusters.")
            .matching(Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*"), "must be a valid Prometheus label name");
    static final Parameter<ZoneId> ZONE = Parameter.text("zone", "Time zone")
            .byDefault("UTC")
            .help("Time zone in which the report shows peak hours, such as 'Asia/Shanghai'.")
            .parsedBy(CapacityAdviceArgs::zone);
    static final Parameter<String> APPLY = Parameter.text("apply", "Apply recommendation to")
            .ifAbsent("none; the step only reports")
            .help("Deployment to update with the recommended resource requests, such as 'cart' or 'shop/cart'.")
            .matching(NamePatterns.APP, NamePatterns.APP_ALLOWED);

    public static final StepSpec SPEC = StepSpec.of("capacityAdvice", "recommend resource requests")
            .help(
                    "Recommends CPU and memory requests for apps, based on their usage in the last"
                            + " seven days. With 'apply', the step also updates one app to the recommended values, in batches. The step's optional block runs after each batch to check that batch.")
            .parameters(
                    ProposedRelease.NAMESPACE,
                    ProposedRelease.CLUSTERS,
                    REPORT,
                    SOURCE,
                    CLUSTER_LABEL,
                    ZONE,
                    APPLY,
                    ProposedRelease.BATCHES,
                    FAIL_ON_UNSTABLE)
            .first(ProposedRelease.NAMESPACE, ProposedRelease.CLUSTERS, REPORT, APPLY)
            .block(StepSpec.Block.OPTIONAL);

    public CapacityAdviceArgs {
        clusters = List.copyOf(clusters);
        files = List.copyOf(files);
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static CapacityAdviceArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        List<String> files = reader.get(REPORT);
        Optional<String> app = reader.find(APPLY);
        if (app.isPresent() && !files.isEmpty()) {
            reader.misplaced(
                    REPORT,
                    "cannot be combined with {0}. Run the step once for the"
                            + " report and once to apply the recommendation",
                    APPLY);
        }
        reader.get(ProposedRelease.BATCHES);
        String namespace = reader.get(ProposedRelease.NAMESPACE);
        List<String> clusters = reader.get(ProposedRelease.CLUSTERS);
        Optional<String> source = reader.find(SOURCE);
        String label = reader.get(CLUSTER_LABEL);
        ZoneId zone = reader.get(ZONE);
        reader.get(FAIL_ON_UNSTABLE);
        reader.end();
        // The recommended resource requests are computed later, when the release starts.
        Optional<Map<String, Object>> release = app.map(name -> ProposedRelease.of(
                reader, name, new LinkedHashMap<>(Map.of(AdvisedPatch.KEY, new LinkedHashMap<>(given)))));
        return new CapacityAdviceArgs(
                release.map(each -> (String) each.get(ProposedRelease.NAMESPACE.name()))
                        .orElse(namespace),
                clusters,
                files,
                source,
                label,
                zone,
                release);
    }

    private static List<String> files(Argument argument) {
        List<String> files = argument.texts();
        files.stream()
                .filter(file -> ReportFormat.of(file).isEmpty())
                .forEach(file -> argument.bad("must be file names that end in .html or .csv"));
        return files;
    }

    private static ZoneId zone(Argument argument) {
        try {
            return argument.text().map(ZoneId::of).orElse(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            argument.bad("must be a time zone such as 'Asia/Shanghai' or 'UTC'");
            return ZoneOffset.UTC;
        }
    }

    @Override
    public Optional<String> app() {
        return canaryBatch.map(each -> (String) each.get("app"));
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        return CompletableFuture.completedFuture(
                namespace.isEmpty() ? fleet.select(clusters) : ClusterChoice.open(fleet, clusters, namespace));
    }

    /**
     * Creates the task that only writes a report. With {@code apply}, the release from {@link #canaryBatch} runs
     * instead of this task.
     */
    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new CapacityAdviceRun(host, this, members);
    }
}
