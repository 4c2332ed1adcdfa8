package io.jenkins.plugins.greyrelease.step.release;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.NAMESPACE;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.CommonParameters;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The arguments of {@code rollback}.
 *
 * @param app the name of the workload
 * @param namespace the app's namespace in every cluster
 * @param clusters cluster names or {@code label:value} selectors, in order; if empty, all clusters that run the app, in
 *     reverse order
 * @param to a revision number or an image, or empty for the previous version
 * @param release the ID of the release to undo. An empty string means that the argument was given without a value, so
 *     there is no release to undo
 * @param batches the sizes and order of the batches; one batch of all pods if no sizes are given
 * @param supersede whether another release in progress is rolled back first
 * @param without the clusters to exclude
 */
public record RollbackArgs(
        String app,
        WorkloadKind kind,
        String namespace,
        List<String> clusters,
        Optional<String> to,
        Optional<String> release,
        Batches batches,
        boolean supersede,
        List<String> without) {
    static final Parameter<List<String>> CLUSTERS =
            CommonParameters.CLUSTERS.ifAbsent("all clusters that run the app, in reverse order");
    static final Parameter<String> APP =
            AppName.PARAMETER.ifAbsent("none, which is only valid if 'release' is the ID of a release group");
    static final Parameter<String> TO = Parameter.text("to", "Target version")
            .ifAbsent("the previous version")
            .help("Version to roll back to, as a revision number or an image.")
            .matching(
                    Pattern.compile("[1-9]\\d{0,8}|" + NamePatterns.IMAGE.pattern()),
                    "must be a revision number (1 or higher) or an image that the app ran before");
    static final Parameter<String> RELEASE = Parameter.text("release", "Release to roll back")
            .ifAbsent(
                    "the release that this run started, if the run is failing and its job also releases the app; otherwise none")
            .help("ID of the release to roll back, as returned by canaryBatch. Only the"
                    + " clusters in which this release is still deployed are rolled back.")
            .matching(Pattern.compile("[a-z0-9]{1,63}"), "must be a release ID, such as 'k3x9a'");
    static final Parameter<List<BatchSize>> BATCHES = CanaryBatchArgs.BATCHES
            .byDefault("100%")
            .help("Batch sizes for the rollback, in order. Each size is a number of pods, a"
                    + " percentage of all pods such as '25%', or 'rest' for the remaining pods.");

    public static final StepSpec SPEC = StepSpec.of("rollback", "roll an app back")
            .help("Rolls an app back to an earlier version by restoring the pod template of that version.")
            .parameters(
                    APP,
                    NAMESPACE,
                    CLUSTERS,
                    TO,
                    RELEASE,
                    BATCHES,
                    CanaryBatchArgs.SPREAD,
                    CanaryBatchArgs.MAX_PARALLEL,
                    CanaryBatchArgs.SUPERSEDE,
                    CanaryBatchArgs.WITHOUT)
            .first(APP, NAMESPACE, CLUSTERS, TO, RELEASE);

    public RollbackArgs {
        clusters = List.copyOf(clusters);
        without = List.copyOf(without);
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static RollbackArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        AppName name = AppName.of(reader.get(APP));
        if (!reader.has(APP) && !reader.has(RELEASE)) {
            reader.problem(APP, "is required. Specify a string");
        }
        RollbackArgs args = new RollbackArgs(
                name.name(),
                name.kind(),
                reader.get(NAMESPACE),
                reader.get(CLUSTERS),
                reader.find(TO),
                Optional.of(reader.get(RELEASE)).filter(id -> given.containsKey(RELEASE.name())),
                new Batches(
                        reader.get(BATCHES),
                        reader.get(CanaryBatchArgs.SPREAD),
                        reader.get(CanaryBatchArgs.MAX_PARALLEL),
                        false),
                reader.get(CanaryBatchArgs.SUPERSEDE),
                reader.get(CanaryBatchArgs.WITHOUT));
        if (args.batches.spread() != Spread.SEQUENCE && args.batches.maxParallel() > 1) {
            reader.misplaced(CanaryBatchArgs.MAX_PARALLEL, CanaryBatchArgs.ONLY_IN_SEQUENCE);
        }
        if (reader.has(TO) && reader.has(RELEASE)) {
            reader.misplaced(RELEASE, "cannot be combined with {0}. Set only one of them", TO);
        }
        reader.end();
        return args;
    }

    /** Returns the arguments for one member of a release group. */
    RollbackArgs forMember(String member, String memberRelease) {
        return new RollbackArgs(
                GroupLayout.app(member),
                GroupLayout.kind(member),
                namespace,
                clusters,
                to,
                Optional.of(memberRelease),
                new Batches(batches.sizes(), Spread.SEQUENCE, 1, false),
                false,
                without);
    }

    public AppName appName() {
        return new AppName(kind, app);
    }

    /**
     * Builds the release spec for these arguments. If the user named no clusters, the clusters are rolled back in
     * reverse order. The automatic rollback after a failed check uses the same order.
     *
     * @param names the clusters that {@link #clusters} selected, in order; at least one
     */
    public ReleaseSpec spec(List<String> names) {
        List<String> order = new ArrayList<>(names);
        if (clusters.isEmpty()) {
            Collections.reverse(order);
        }
        return new ReleaseSpec(
                app,
                namespace,
                new ReleaseSpec.Change.Earlier(to),
                order,
                batches,
                PodLimits.DEFAULT,
                Timing.DEFAULT,
                FailurePolicy.DEFAULT.with(OnFailure.PAUSE, OnFailure.PAUSE, 0),
                TrafficPolicy.DEFAULT,
                WorkloadPolicy.DEFAULT.with(kind),
                false,
                ClusterChoice.without(without, names));
    }

    /**
     * Whether the given parameter is the {@code release} parameter of the {@code rollback} step. This is the only
     * parameter for which passing null differs from omitting the argument.
     */
    public static boolean isRelease(String step, String parameter) {
        return step.equals(SPEC.name()) && parameter.equals(RELEASE.name());
    }
}
