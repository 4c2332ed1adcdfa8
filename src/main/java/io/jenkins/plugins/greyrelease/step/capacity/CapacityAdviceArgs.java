package io.jenkins.plugins.greyrelease.step.capacity;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.CheckParameters;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.ProposedRelease;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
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
 * @param namespace empty: all
 * @param clusters names or {@code label:value}, in order; empty: all
 * @param files for the report: their endings say what becomes of it
 * @param source name of the servers that are asked; empty: the usual ones
 * @param clusterLabel by which a server tells clusters apart
 * @param zone whose clock hours are of
 * @param canaryBatch the arguments of that step that bring the new requests of one app; empty: nothing is released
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
    private static final String NAMESPACE = "namespace";
    private static final Pattern LABEL = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

    public CapacityAdviceArgs {
        clusters = List.copyOf(clusters);
        files = List.copyOf(files);
    }

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static CapacityAdviceArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(CapacityAdviceSpec.CAPACITY_ADVICE, given);
        List<String> files = reader.texts("report");
        files.stream()
                .filter(file -> ReportForm.of(file).isEmpty())
                .forEach(file -> reader.bad("report", "must be names of files that end with .html or .csv"));
        Optional<String> app = Optional.of(
                        reader.text(CapacityAdviceSpec.APPLY, "", NamePatterns.APP, NamePatterns.APP_ALLOWED))
                .filter(name -> !name.isEmpty());
        if (app.isPresent() && !files.isEmpty()) {
            reader.misplaced("report", "does not go together with 'apply'; call the step once for each");
        }
        if (reader.has(CapacityAdviceSpec.BATCHES)) {
            reader.batches(CapacityAdviceSpec.BATCHES, List.of());
        }
        String namespace = reader.text(NAMESPACE, "", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);
        List<String> clusters = reader.texts("clusters");
        Optional<String> source = reader.text("source");
        String label = reader.text("clusterLabel", "cluster", LABEL, "must be the name of a label in Prometheus");
        ZoneId zone = zone(reader);
        reader.flag(CheckParameters.FAIL_ON_UNSTABLE.name());
        reader.end();
        // what it should request is asked when the release begins
        Optional<Map<String, Object>> release = app.map(name -> ProposedRelease.of(
                reader, name, new LinkedHashMap<>(Map.of(AdvisedPatch.KEY, new LinkedHashMap<>(given)))));
        return new CapacityAdviceArgs(
                release.map(each -> (String) each.get(NAMESPACE)).orElse(namespace),
                clusters,
                files,
                source,
                label,
                zone,
                release);
    }

    private static ZoneId zone(ArgumentReader reader) {
        try {
            return ZoneId.of(reader.text("zone").orElse("UTC"));
        } catch (DateTimeException e) {
            reader.bad("zone", "must be a time zone such as 'Asia/Shanghai' or 'UTC'");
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

    /** Only reads; a release begins by {@link #canaryBatch}. */
    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new CapacityAdviceRun(host, this, members);
    }
}
