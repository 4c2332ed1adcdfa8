package io.jenkins.plugins.greyrelease.step.release;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.APP;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.CLUSTERS;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.FAIL_ON_UNSTABLE;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.NAMESPACE;

import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of {@code canaryBatch}, validated as far as possible without a cluster.
 *
 * @param app the name of the Deployment
 * @param image the new image; excludes {@code manifest}, and both are optional with {@code config} or {@code patch}
 * @param manifest the path of a file with the Deployment's YAML
 * @param config the new configuration
 * @param patch other changes to the pod template
 * @param namespace the app's namespace in every cluster
 * @param container the container whose image changes; if empty, the only container or the one with the same repository
 * @param clusters names or {@code label:value}; if empty, all clusters that run the app
 * @param batches the sizes and order of the batches
 * @param limits the limits for surge and unavailable pods
 * @param timing the waiting times of the release
 * @param failures the actions after a failure or an abort
 * @param failOnUnstable whether a check fails if it makes the build result worse
 * @param traffic selects the requests that go to the new version
 * @param gitopsHandled whether the pipeline itself writes the new version back to the GitOps source
 * @param supersede whether another release in progress is rolled back first
 * @param without the clusters to exclude
 */
public record CanaryBatchArgs(
        String app,
        Optional<String> image,
        Optional<String> manifest,
        Optional<ConfigArgument> config,
        Optional<PatchArgument> patch,
        String namespace,
        Optional<String> container,
        List<String> clusters,
        Batches batches,
        PodLimits limits,
        Timing timing,
        FailurePolicy failures,
        boolean failOnUnstable,
        TrafficPolicy traffic,
        boolean gitopsHandled,
        boolean supersede,
        List<String> without) {
    static final Parameter<String> IMAGE = Parameter.text("image", "Image")
            .help("The new image, with tag or digest; or give 'manifest', 'config' or 'patch'.")
            .matching(NamePatterns.IMAGE, NamePatterns.IMAGE_ALLOWED);
    static final Parameter<String> MANIFEST = Parameter.text("manifest", "Manifest file")
            .help("File with the Deployment's YAML, if more changes than the image.");
    static final Parameter<String> CONTAINER = Parameter.text("container", "Container")
            .ifAbsent("all that run the image of the app")
            .help("The one container whose image changes.")
            .matching(NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);
    static final Parameter<List<BatchSize>> BATCHES = Parameter.batches("batches", "Batches")
            .required()
            .help("Sizes in order: pods, '25%' of the total, or 'rest'.");
    static final Parameter<Spread> SPREAD = Parameter.choice("spread", "Order of the batches", Spread.class)
            .help("How batches go over the clusters: sequence (one cluster after the other), even (each batch over"
                    + " all clusters), fill (counted over the fleet, first cluster first).");
    static final Parameter<Integer> MAX_PARALLEL = Parameter.integer("maxParallel", "Clusters at the same time", 1, 100)
            .byDefault(1)
            .help("Clusters at once in 'sequence'.");
    static final Parameter<Capacity> CAPACITY = Parameter.choice(
                    "capacity", "Capacity while versions change", Capacity.class)
            .help("auto (surge with an autoscaler), replace (stable shrinks as the canary grows), surge.");
    static final Parameter<String> MAX_SURGE = Parameter.amount("maxSurge", "Max surge")
            .ifAbsent("the Deployment's")
            .help("Extra pods at most.");
    static final Parameter<String> MAX_UNAVAILABLE = Parameter.amount("maxUnavailable", "Max unavailable")
            .ifAbsent("0, or the Deployment's where its maxSurge is 0")
            .help("Missing pods at most.");
    static final Parameter<Duration> MIN_READY_SECONDS = Parameter.duration("minReadySeconds", "Min ready seconds")
            .ifAbsent("the Deployment's")
            .help("How long a pod is ready to count.");
    static final Parameter<Duration> PROGRESS_DEADLINE = Parameter.duration("progressDeadline", "Progress deadline")
            .byDefault(Timing.DEFAULT.progressDeadline())
            .help("How long pods may take to come up.")
            .checkLast(time -> !time.isZero(), "must be more than 0");
    static final Parameter<Duration> SOAK = Parameter.duration("soak", "Soak time")
            .byDefault(Timing.DEFAULT.soak())
            .help("How long to watch at full size before the old pods go.");
    static final Parameter<OnFailure> ON_FAILURE = Parameter.choice("onFailure", "On failure", OnFailure.class)
            .help("What a failed check or failing pods lead to: rollback (everything this release touched), pause (a"
                    + " person decides), continue (with the next cluster).");
    static final Parameter<OnFailure> ON_ABORT = Parameter.choice(
                    "onAbort", "On abort", List.of(OnFailure.ROLLBACK, OnFailure.PAUSE))
            .help("What an abort leads to: rollback or pause.");
    static final Parameter<Integer> MAX_FAILED_CLUSTERS = Parameter.integer(
                    "maxFailedClusters", "Clusters that may fail", 0, 1000)
            .byDefault(FailurePolicy.DEFAULT.maxFailedClusters())
            .help("How many clusters 'continue' may leave behind.");
    static final Parameter<Boolean> STRICT = Parameter.flag("strict", "Refuse batches beyond the total")
            .help("Whether batches beyond the total are an error.");
    static final Parameter<Gitops> GITOPS = Parameter.choice("gitops", "Apps of Argo CD, Flux or Helm", Gitops.class)
            .help("Apps of Argo CD, Flux or Helm: refuse, or handled (the pipeline writes the version back).");
    static final Parameter<String> PLAN = Parameter.text("plan", "Saved plan")
            .ifAbsent("none")
            .help("File that 'grey plan --against live --out' wrote: the release is refused if it is another one, or"
                    + " if the clusters have changed since.");
    static final Parameter<Boolean> SUPERSEDE = Parameter.flag("supersede", "Supersede a release under way")
            .help("Whether another release of the app that is under way in these clusters is rolled back first,"
                    + " instead of refusing this one.");
    static final Parameter<List<String>> WITHOUT = Parameter.texts("without", "Clusters to leave out")
            .ifAbsent("none")
            .help("Clusters that are down or gone: the release goes on without them, and the next one brings them"
                    + " along.");
    static final Parameter<Duration> HOLD = Parameter.duration("hold", "Keep the old pods for")
            .byDefault(Timing.DEFAULT.soak())
            .help("How long the old pods stay after the switch; a rollback is one write meanwhile.");
    static final Parameter<Object> TESTER_TRAFFIC = TrafficArgument.PARAMETER
            .ifAbsent("all routes, or the Services")
            .help("A map: match (requests of testers, which get the new version at once), routes. In a form:"
                    + " match=header X-Canary: yes.");

    public static final StepSpec SPEC = StepSpec.of("canaryBatch", "release an app in batches")
            .help("Releases an app in batches over clusters; the block runs after each batch and is its check."
                    + " Clusters where the app is scaled to zero come last, without a check. Where no cluster has a"
                    + " pod, the block runs once, before anything is changed.")
            .parameters(
                    APP,
                    IMAGE,
                    MANIFEST,
                    ConfigArgument.PARAMETER,
                    PatchArgument.PARAMETER,
                    NAMESPACE,
                    CONTAINER,
                    CLUSTERS,
                    BATCHES,
                    SPREAD,
                    MAX_PARALLEL,
                    CAPACITY,
                    MAX_SURGE,
                    MAX_UNAVAILABLE,
                    MIN_READY_SECONDS,
                    PROGRESS_DEADLINE,
                    SOAK,
                    ON_FAILURE,
                    FAIL_ON_UNSTABLE,
                    ON_ABORT,
                    MAX_FAILED_CLUSTERS,
                    TrafficArgument.PARAMETER,
                    STRICT,
                    GITOPS,
                    PLAN,
                    SUPERSEDE,
                    WITHOUT)
            .first(IMAGE, NAMESPACE, CLUSTERS, ON_FAILURE)
            .block(StepSpec.Block.REQUIRED);

    /** A release in one batch, which receives all traffic once its check has passed. */
    public static final StepSpec BLUE_GREEN = StepSpec.of("blueGreen", "release an app all at once, after a check")
            .help("Brings all pods of the new version up beside the old ones. The block is the check; only testers"
                    + " reach the new version until it has passed. Then all requests go to the new version at once.")
            .parameters(
                    APP,
                    IMAGE,
                    MANIFEST,
                    ConfigArgument.PARAMETER,
                    PatchArgument.PARAMETER,
                    NAMESPACE,
                    CONTAINER,
                    CLUSTERS,
                    MAX_PARALLEL,
                    MAX_SURGE,
                    MIN_READY_SECONDS,
                    PROGRESS_DEADLINE,
                    ON_FAILURE,
                    FAIL_ON_UNSTABLE,
                    ON_ABORT,
                    MAX_FAILED_CLUSTERS,
                    GITOPS,
                    SUPERSEDE,
                    WITHOUT,
                    HOLD,
                    TESTER_TRAFFIC)
            .first(IMAGE, NAMESPACE, CLUSTERS)
            .block(StepSpec.Block.REQUIRED);

    /** The error for {@code maxParallel} with a {@code spread} other than {@code sequence}. */
    static final String ONLY_IN_SEQUENCE = "is only for spread: 'sequence'; a wave goes to all its clusters at once";

    private enum Gitops {
        REFUSE,
        HANDLED
    }

    public CanaryBatchArgs {
        clusters = List.copyOf(clusters);
        without = List.copyOf(without);
    }

    /**
     * Parses the step's arguments.
     *
     * @param given strings, integers, booleans and lists of them, by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static CanaryBatchArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        return read(reader, batches(reader), timing(reader, SOAK), TrafficArgument.read(reader));
    }

    /**
     * Parses the arguments of {@code blueGreen}, a release in one batch that receives traffic once its check has
     * passed.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static CanaryBatchArgs blueGreen(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(BLUE_GREEN, given);
        TrafficPolicy traffic = TrafficArgument.read(reader);
        if (traffic.isApart()) {
            reader.bad(
                    TrafficArgument.PARAMETER, "must have match and routes alone: all requests are switched at once");
        }
        int parallel = reader.get(MAX_PARALLEL);
        return read(
                reader,
                new Batches(List.of(new BatchSize.Rest()), Spread.SEQUENCE, parallel, false),
                timing(reader, HOLD),
                traffic.switching());
    }

    private static CanaryBatchArgs read(ArgumentReader reader, Batches batches, Timing timing, TrafficPolicy traffic) {
        Optional<String> container = reader.find(CONTAINER);
        CanaryBatchArgs args = new CanaryBatchArgs(
                reader.get(APP),
                reader.find(IMAGE),
                reader.find(MANIFEST),
                ConfigArgument.read(reader, container),
                PatchArgument.read(reader),
                reader.get(NAMESPACE),
                container,
                reader.get(CLUSTERS),
                batches,
                limits(reader),
                timing,
                failures(reader),
                reader.get(FAIL_ON_UNSTABLE),
                traffic,
                reader.get(GITOPS) == Gitops.HANDLED,
                reader.get(SUPERSEDE),
                reader.get(WITHOUT));
        args.checkCombinations(reader);
        reader.end();
        return args;
    }

    private static Batches batches(ArgumentReader reader) {
        return new Batches(reader.get(BATCHES), reader.get(SPREAD), reader.get(MAX_PARALLEL), reader.get(STRICT));
    }

    private static PodLimits limits(ArgumentReader reader) {
        return new PodLimits(reader.get(CAPACITY), reader.find(MAX_SURGE), reader.find(MAX_UNAVAILABLE));
    }

    private static Timing timing(ArgumentReader reader, Parameter<Duration> soak) {
        return new Timing(reader.find(MIN_READY_SECONDS), reader.get(PROGRESS_DEADLINE), reader.get(soak));
    }

    private static FailurePolicy failures(ArgumentReader reader) {
        return new FailurePolicy(reader.get(ON_FAILURE), reader.get(ON_ABORT), reader.get(MAX_FAILED_CLUSTERS));
    }

    private void checkCombinations(ArgumentReader reader) {
        TrafficArgument.checkCombinations(reader, traffic, batches.sizes().size(), limits.capacity());
        checkVersion(reader);
        if (batches.spread() != Spread.SEQUENCE) {
            checkWaves(reader);
        }
        boolean continuesOnFailure = failures.onFailure() == OnFailure.CONTINUE;
        if (continuesOnFailure && failures.maxFailedClusters() == 0) {
            reader.problem(
                    MAX_FAILED_CLUSTERS,
                    "is 0; onFailure: 'continue' needs the number of clusters that may fail," + " from 1");
        } else if (!continuesOnFailure && failures.maxFailedClusters() > 0) {
            reader.misplaced(MAX_FAILED_CLUSTERS, "is only for onFailure: 'continue'");
        }
        if (isZero(limits.maxUnavailable().orElse("0"))
                && limits.maxSurge().filter(CanaryBatchArgs::isZero).isPresent()) {
            reader.bad(MAX_SURGE, "must be more than 0, or maxUnavailable must be: with neither no pod can change");
        }
    }

    /** Validates the arguments that define the new version: image, manifest, configuration and patch. */
    private void checkVersion(ArgumentReader reader) {
        if (reader.has(IMAGE) && reader.has(MANIFEST)) {
            reader.problem("image, manifest: both are given; give the one that says what is new");
        } else if (Stream.of(IMAGE, MANIFEST, ConfigArgument.PARAMETER, PatchArgument.PARAMETER)
                .noneMatch(reader::has)) {
            reader.problem(
                    IMAGE,
                    "is missing; give {0}, or {1} if more than the image changes, {2} for new configuration, {3} for"
                            + " other fields of the pods",
                    IMAGE,
                    MANIFEST,
                    ConfigArgument.PARAMETER,
                    PatchArgument.PARAMETER);
        }
        if (reader.has(PatchArgument.PARAMETER) && reader.has(MANIFEST)) {
            reader.misplaced(
                    PatchArgument.PARAMETER, "does not go together with {0}; write it into the manifest", MANIFEST);
        }
        if (reader.has(CONTAINER) && reader.has(MANIFEST)) {
            reader.misplaced(CONTAINER, "is only for {0}; a manifest says itself what changes", IMAGE);
        } else if (reader.has(CONTAINER)
                && !reader.has(IMAGE)
                && config.filter(each -> each.place().mountPath().isEmpty()).isPresent()) {
            reader.misplaced(
                    CONTAINER,
                    "is only for {0}, and for {1} with a mountPath; the template says who reads the configuration",
                    IMAGE,
                    ConfigArgument.PARAMETER);
        }
    }

    private void checkWaves(ArgumentReader reader) {
        if (failures.onFailure() == OnFailure.CONTINUE) {
            reader.misplaced(
                    ON_FAILURE, "is only for spread: 'sequence'; a wave over several clusters has one verdict");
        }
        if (batches.maxParallel() > 1) {
            reader.misplaced(MAX_PARALLEL, ONLY_IN_SEQUENCE);
        }
    }

    private static boolean isZero(String amount) {
        return amount.matches("0+%?");
    }

    /**
     * Builds the release spec for these arguments.
     *
     * @param names the clusters that {@link #clusters} selected, in order; at least one
     * @param change built from {@link #image}, {@link #config}, {@link #patch} or the content of {@link #manifest}
     */
    public ReleaseSpec spec(List<String> names, ReleaseSpec.Change change) {
        return new ReleaseSpec(
                app,
                namespace,
                change,
                names,
                batches,
                limits,
                timing,
                failures,
                traffic,
                gitopsHandled,
                ClusterChoice.without(without, names));
    }
}
