package io.jenkins.plugins.greyrelease.step.release;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.CLUSTERS;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.FAIL_ON_UNSTABLE;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.NAMESPACE;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of {@code canaryBatch}, validated as far as possible without a cluster.
 *
 * @param app the name of the workload
 * @param image the new image. It cannot be combined with {@code manifest}. Both may be absent if {@code manifests},
 *     {@code config} or {@code patch} is given
 * @param manifest the path of a file with the Deployment's YAML
 * @param manifests all objects of the app
 * @param tool the tool that applies the new version
 * @param config the new configuration
 * @param patch other changes to the pod template
 * @param namespace the app's namespace in every cluster
 * @param container the container whose image changes. If empty, the pod's only container is used. If the pod has
 *     several containers, the one whose image is from the same repository as the new image is used
 * @param clusters cluster names or {@code label:value} selectors; if empty, all clusters that run the app
 * @param batches the sizes and order of the batches
 * @param limits the limits for surge and unavailable pods
 * @param timing the waiting times of the release
 * @param failures the actions after a failure or an abort
 * @param failOnUnstable whether to fail a check when one of its steps worsens the build result
 * @param traffic selects the requests that go to the new version
 * @param gitopsHandled whether the pipeline itself writes the new version back to the GitOps source
 * @param supersede whether another release in progress is rolled back first
 * @param without the clusters to exclude
 */
public record CanaryBatchArgs(
        String app,
        Optional<String> image,
        Optional<String> manifest,
        Optional<ManifestsArgument> manifests,
        Optional<ToolArgument> tool,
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
        WorkloadPolicy workload,
        boolean gitopsHandled,
        boolean supersede,
        List<String> without) {
    static final Parameter<String> IMAGE = Parameter.text("image", "Image")
            .help("Image to release, with a tag or digest. Required"
                    + " unless 'manifest', 'config' or 'patch' is set.")
            .matching(NamePatterns.IMAGE, NamePatterns.IMAGE_ALLOWED);
    private static final Parameter<String> CANARY_IMAGE = IMAGE.help(
            "Image to release, with a tag or digest. Required unless 'manifests', 'kustomize', 'helm', 'deploy', 'manifest', 'config' or 'patch' is set."
                    + " With 'manifests' or 'kustomize', it replaces the images from the same repository in all workloads, Jobs and CronJobs.");
    static final Parameter<String> MANIFEST = Parameter.text("manifest", "Manifest file")
            .help(
                    "YAML file that contains the new Deployment. Use it instead of 'image' if more than the image changes."
                            + " Only its pod template is released. In the path, {cluster} stands for the name of each cluster.");
    static final Parameter<String> CONTAINER = Parameter.text("container", "Container")
            .ifAbsent("all containers that run the app's image")
            .help("Name of the container whose image is updated.")
            .matching(NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);
    static final Parameter<List<BatchSize>> BATCHES = Parameter.batches("batches", "Batches")
            .required()
            .help("Batch sizes, in order. Each size is a number of pods, a percentage of"
                    + " all pods such as '25%', or 'rest' for the remaining pods.");
    static final Parameter<Spread> SPREAD = Parameter.choice("spread", "Batch distribution", Spread.class)
            .help(
                    "Distribution of the batches over the clusters: 'sequence' (each cluster runs all batches, one cluster after another), 'even' (each batch is split across all clusters), or 'fill' (batch sizes refer to the total number of pods in all clusters, and each cluster is fully updated before the next).");
    static final Parameter<Integer> MAX_PARALLEL = Parameter.integer("maxParallel", "Parallel clusters", 1, 100)
            .byDefault(1)
            .help("Maximum number of clusters that are updated at the same time."
                    + " Applies only if each cluster runs its own batches (the batch distribution is 'sequence').");
    static final Parameter<Capacity> CAPACITY = Parameter.choice("capacity", "Capacity strategy", Capacity.class)
            .help(
                    "Strategy for making room for the canary pods: 'replace' (scale the stable version down as the canary grows), 'surge' (add the canary pods, and remove the stable pods at the end), 'auto' ('surge' if the app has an autoscaler, and otherwise 'replace'), or 'recreate' (like 'auto', but a Deployment that cannot run two versions is stopped and then started with the new version, which causes downtime).");
    static final Parameter<String> MAX_SURGE = Parameter.amount("maxSurge", "Max surge")
            .ifAbsent("the Deployment's maxSurge")
            .help(
                    "How many pods can exist above the desired replica count during the release, as a number or a percentage.");
    static final Parameter<String> MAX_UNAVAILABLE = Parameter.amount("maxUnavailable", "Max unavailable")
            .ifAbsent("0, or the Deployment's maxUnavailable if the Deployment's maxSurge is 0")
            .help("Maximum number of pods that can be unavailable during"
                    + " the release, as a number or a percentage.");
    static final Parameter<Duration> MIN_READY_SECONDS = Parameter.duration("minReadySeconds", "Min ready seconds")
            .ifAbsent("the Deployment's minReadySeconds")
            .help("Time for which a new pod must be ready before it counts as available.");
    static final Parameter<Duration> PROGRESS_DEADLINE = Parameter.duration("progressDeadline", "Progress deadline")
            .byDefault(Timing.DEFAULT.progressDeadline())
            .help("Maximum time to wait for new pods to become ready.")
            .checkLast(time -> !time.isZero(), "must be greater than 0");
    static final Parameter<Duration> SOAK = Parameter.duration("soak", "Soak time")
            .byDefault(Timing.DEFAULT.soak())
            .help("Time to monitor the new version after the last batch, before the old pods are removed.");
    static final Parameter<OnFailure> ON_FAILURE = Parameter.choice("onFailure", "On failure", OnFailure.class)
            .help(
                    "Action if a check fails or the new pods fail: 'rollback' (roll back every cluster that this release changed), 'pause' (wait for a user to decide), or 'continue' (proceed with the next cluster). For a StatefulSet, the default is 'pause'.");
    static final Parameter<OnFailure> ON_ABORT = Parameter.choice(
                    "onAbort", "On abort", List.of(OnFailure.ROLLBACK, OnFailure.PAUSE))
            .help(
                    "Action if the run is aborted: 'rollback' (roll the release back) or 'pause' (wait for a user to decide). For a StatefulSet, the default is 'pause'.");
    static final Parameter<Integer> MAX_FAILED_CLUSTERS = Parameter.integer(
                    "maxFailedClusters", "Maximum failed clusters", 0, 1000)
            .byDefault(FailurePolicy.DEFAULT.maxFailedClusters())
            .help(
                    "Maximum number of clusters in which the release is allowed to fail. Applies only if 'onFailure' is 'continue'.");
    static final Parameter<Boolean> STRICT = Parameter.flag("strict", "Reject oversized batches")
            .help("Whether to reject the release if the batch sizes add"
                    + " up to more than the total number of pods.");
    static final Parameter<Gitops> GITOPS = Parameter.choice(
                    "gitops", "Apps managed by Argo CD, Flux or Helm", Gitops.class)
            .help(
                    "Action if the app is managed by Argo CD, Flux or Helm: 'refuse' (reject the release) or 'handled' (allow the release). Use 'handled' only if your pipeline also"
                            + " writes the new version to the source from which that tool deploys.");
    static final Parameter<String> PLAN = Parameter.text("plan", "Saved plan")
            .ifAbsent("none")
            .help("Plan file that was saved with 'grey plan --against live --out'. The"
                    + " release is rejected if it differs from the saved plan, or if the"
                    + " clusters have changed since the plan was saved.");
    static final Parameter<Boolean> SUPERSEDE = Parameter.flag("supersede", "Supersede a release in progress")
            .help(
                    "Whether to first roll back any other release of the app that is in progress in these clusters. If not set, this step"
                            + " is rejected while another release is in progress.");
    static final Parameter<List<String>> WITHOUT = Parameter.texts("without", "Excluded clusters")
            .ifAbsent("none")
            .help("Clusters to exclude because they are unreachable or no longer exist. This release"
                    + " continues without these clusters. They are updated by the app's next release.");
    static final Parameter<Duration> HOLD = Parameter.duration("hold", "Keep the old pods for")
            .byDefault(Timing.DEFAULT.soak())
            .help("Time to keep the old pods after traffic has switched to the new version."
                    + " During this time, a rollback only has to switch the traffic back.");
    static final Parameter<Object> TESTER_TRAFFIC = TrafficArgument.PARAMETER
            .ifAbsent("all routes of the app are switched; if the app has no routes, its Services are switched")
            .help(
                    "Traffic settings, as a map with the keys 'match' (selects the test requests, which reach the new version before the switch) and 'routes' (the HTTPRoutes, GRPCRoutes, Ingresses or Istio"
                            + " VirtualServices to switch).");

    public static final StepSpec SPEC = StepSpec.of("canaryBatch", "release an app in batches")
            .help(
                    "Releases an app in batches across clusters. The step's block runs after each batch to check that batch."
                            + " Clusters in which the app is scaled to zero are updated last, without a check. If the app is scaled to zero in every cluster, there are no batches to check, and the block runs once before the update.")
            .parameters(
                    AppName.PARAMETER,
                    CANARY_IMAGE,
                    ManifestsArgument.MANIFESTS,
                    ManifestsArgument.KUSTOMIZE,
                    ToolArgument.HELM,
                    ToolArgument.DEPLOY,
                    ManifestsArgument.SHARED_CONFIG,
                    ManifestsArgument.INSTALL,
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
                    CommonParameters.NO_CHECK,
                    ON_ABORT,
                    MAX_FAILED_CLUSTERS,
                    TrafficArgument.PARAMETER,
                    STRICT,
                    ToolArgument.GITOPS,
                    PLAN,
                    SUPERSEDE,
                    WITHOUT,
                    WorkloadArgument.FIRST_NODES,
                    WorkloadArgument.TOPOLOGY_KEY)
            .first(CANARY_IMAGE, NAMESPACE, CLUSTERS, ON_FAILURE)
            .block(StepSpec.Block.REQUIRED);

    /**
     * The {@code blueGreen} step: a release with a single batch. All traffic switches to the new version after the
     * check has passed.
     */
    public static final StepSpec BLUE_GREEN = StepSpec.of("blueGreen", "release an app all at once, after a check")
            .help(
                    "Starts all pods of the new version alongside the old pods, and then runs the step's block to check the new version. Until the check passes, only test requests reach the new"
                            + " version. All traffic then switches to the new version at once.")
            .parameters(
                    AppName.PARAMETER.help("Name of the Deployment."),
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
                    CommonParameters.NO_CHECK,
                    ON_ABORT,
                    MAX_FAILED_CLUSTERS,
                    GITOPS,
                    SUPERSEDE,
                    WITHOUT,
                    HOLD,
                    TESTER_TRAFFIC)
            .first(IMAGE, NAMESPACE, CLUSTERS)
            .block(StepSpec.Block.REQUIRED);

    /** The error message for a step that sets {@code maxParallel} although {@code spread} is not {@code sequence}. */
    static final String ONLY_IN_SEQUENCE = "is only valid if 'spread' is 'sequence'. With any other value,"
            + " each batch is released to all of its clusters at once";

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
     * Parses the arguments of {@code blueGreen}. That step is a release with a single batch, and switches the traffic
     * after the check has passed.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static CanaryBatchArgs blueGreen(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(BLUE_GREEN, given);
        TrafficPolicy traffic = TrafficArgument.read(reader);
        if (traffic.isApart()) {
            reader.bad(
                    TrafficArgument.PARAMETER,
                    "supports only the keys 'match' and 'routes', because blueGreen switches all traffic at once");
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
        String namespace = reader.get(NAMESPACE);
        AppName name = AppName.of(reader.get(AppName.PARAMETER));
        String app = name.name();
        ManifestsArgument.Options options = ManifestsArgument.Options.read(reader);
        FailurePolicy failures = failures(reader, name.kind());
        CanaryBatchArgs args = new CanaryBatchArgs(
                app,
                reader.find(IMAGE),
                reader.find(MANIFEST),
                ManifestsArgument.read(reader, namespace, options),
                ToolArgument.read(reader, app, options),
                ConfigArgument.read(reader, container),
                PatchArgument.read(reader),
                namespace,
                container,
                reader.get(CLUSTERS),
                batches,
                limits(reader),
                timing,
                failures,
                reader.get(FAIL_ON_UNSTABLE),
                traffic.forAppIn(namespace),
                WorkloadArgument.read(reader, name.kind(), failures),
                !ToolArgument.commits(reader) && reader.get(GITOPS) == Gitops.HANDLED,
                reader.get(SUPERSEDE),
                reader.get(WITHOUT));
        reader.get(CommonParameters.NO_CHECK);
        args.checkCombinations(reader);
        reader.end();
        return args;
    }

    private static Batches batches(ArgumentReader reader) {
        return new Batches(reader.get(BATCHES), reader.get(SPREAD), reader.get(MAX_PARALLEL), reader.get(STRICT));
    }

    private static PodLimits limits(ArgumentReader reader) {
        Capacity capacity = reader.get(CAPACITY);
        // Only surge mode leaves the replica count as it is in Git.
        return new PodLimits(
                capacity == Capacity.AUTO && ToolArgument.commits(reader) ? Capacity.SURGE : capacity,
                reader.find(MAX_SURGE),
                reader.find(MAX_UNAVAILABLE));
    }

    private static Timing timing(ArgumentReader reader, Parameter<Duration> soak) {
        return new Timing(reader.find(MIN_READY_SECONDS), reader.get(PROGRESS_DEADLINE), reader.get(soak));
    }

    private static FailurePolicy failures(ArgumentReader reader, WorkloadKind kind) {
        return new FailurePolicy(
                WorkloadArgument.reaction(reader, ON_FAILURE, kind),
                WorkloadArgument.reaction(reader, ON_ABORT, kind),
                reader.get(MAX_FAILED_CLUSTERS));
    }

    private void checkCombinations(ArgumentReader reader) {
        TrafficArgument.checkCombinations(reader, traffic, batches.sizes().size(), limits.capacity());
        if (!ManifestsArgument.isGiven(reader) && tool.isEmpty()) {
            checkVersion(reader);
        }
        if (batches.spread() != Spread.SEQUENCE) {
            checkWaves(reader);
        }
        boolean continuesOnFailure = failures.onFailure() == OnFailure.CONTINUE;
        if (continuesOnFailure && failures.maxFailedClusters() == 0) {
            reader.problem(
                    MAX_FAILED_CLUSTERS,
                    "must be at least 1 if 'onFailure' is 'continue'. Specify the number of clusters in which the release is allowed to fail");
        } else if (!continuesOnFailure && failures.maxFailedClusters() > 0) {
            reader.misplaced(MAX_FAILED_CLUSTERS, "is only valid if 'onFailure' is 'continue'");
        }
        if (isZero(limits.maxUnavailable().orElse("0"))
                && limits.maxSurge().filter(CanaryBatchArgs::isZero).isPresent()) {
            reader.bad(MAX_SURGE, "must be greater than 0 if 'maxUnavailable' is 0. Otherwise no pod can be replaced");
        }
    }

    /** Validates the arguments that define the new version: image, manifest, configuration and patch. */
    private void checkVersion(ArgumentReader reader) {
        if (reader.has(IMAGE) && reader.has(MANIFEST)) {
            reader.problem("'image' and 'manifest' cannot be combined. Set only one of them");
        } else if (Stream.of(IMAGE, MANIFEST, ConfigArgument.PARAMETER, PatchArgument.PARAMETER)
                .noneMatch(reader::has)) {
            reader.problem(
                    IMAGE,
                    "is required. Set {0} to release a new image, {1} to release a whole Deployment, {2} to"
                            + " release new configuration, or {3} to change other fields of the pod template",
                    IMAGE,
                    MANIFEST,
                    ConfigArgument.PARAMETER,
                    PatchArgument.PARAMETER);
        }
        if (reader.has(PatchArgument.PARAMETER) && reader.has(MANIFEST)) {
            reader.misplaced(
                    PatchArgument.PARAMETER,
                    "cannot be combined with {0}. Make the change in the manifest instead",
                    MANIFEST);
        }
        if (reader.has(CONTAINER) && reader.has(MANIFEST)) {
            reader.misplaced(
                    CONTAINER,
                    "is only valid with {0}. A manifest already specifies the image of each container",
                    IMAGE);
        } else if (reader.has(CONTAINER)
                && !reader.has(IMAGE)
                && config.filter(each -> each.target().mountPath().isEmpty()).isPresent()) {
            reader.misplaced(
                    CONTAINER,
                    "is only valid together with {0}, or if {1} specifies a mountPath. Without a"
                            + " mountPath, the pod template determines which containers read the configuration",
                    IMAGE,
                    ConfigArgument.PARAMETER);
        }
    }

    private void checkWaves(ArgumentReader reader) {
        if (failures.onFailure() == OnFailure.CONTINUE) {
            reader.misplaced(
                    ON_FAILURE,
                    "is only valid if 'spread' is 'sequence'. With any other value, a batch"
                            + " spans several clusters and passes or fails as a whole");
        }
        if (limits.capacity() == Capacity.RECREATE) {
            reader.misplaced(
                    CAPACITY,
                    "is only valid if 'spread' is 'sequence'. With any other value, the app could be down in several clusters before the first check");
        }
        if (batches.maxParallel() > 1) {
            reader.misplaced(MAX_PARALLEL, ONLY_IN_SEQUENCE);
        }
    }

    /** Returns a copy for a member of a release group. */
    CanaryBatchArgs in(GroupLayout group, List<String> groupClusters) {
        return with(groupClusters, traffic, workload.in(group));
    }

    CanaryBatchArgs with(TrafficPolicy lane) {
        return with(clusters, lane, workload);
    }

    private CanaryBatchArgs with(List<String> groupClusters, TrafficPolicy lane, WorkloadPolicy policy) {
        return new CanaryBatchArgs(
                app,
                image,
                manifest,
                manifests,
                tool,
                config,
                patch,
                namespace,
                container,
                groupClusters,
                batches,
                limits,
                timing,
                failures,
                failOnUnstable,
                lane,
                policy,
                gitopsHandled,
                supersede,
                without);
    }

    public AppName appName() {
        return new AppName(workload.kind(), app);
    }

    private static boolean isZero(String amount) {
        return amount.matches("0+%?");
    }

    /**
     * Builds the release spec for these arguments.
     *
     * @param names the clusters that {@link #clusters} selected, in order; at least one
     * @param change built from {@link #image}, {@link #config}, {@link #patch} or the content of {@link #manifest} or
     *     {@link #manifests}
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
                workload,
                gitopsHandled,
                ClusterChoice.without(without, names));
    }
}
