package io.jenkins.plugins.greyrelease.step.hpa;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.APP;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.CLUSTERS;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.NAMESPACE;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.jenkins.plugins.greyrelease.hpa.HpaPolicy;
import io.jenkins.plugins.greyrelease.hpa.MetricText;
import io.jenkins.plugins.greyrelease.hpa.ScalingRules;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The arguments of {@code hpaPolicy}.
 *
 * @param policy the desired autoscaler
 * @param clusters names or {@code label:value}, in order; if empty, all clusters that run the app
 * @param shrink whether a maximum below the number of running pods may remove pods
 * @param dryRun whether to only log the changes
 * @param warnings warnings about suspicious arguments
 */
public record HpaPolicyArgs(
        HpaPolicy policy, List<String> clusters, Shrink shrink, boolean dryRun, List<String> warnings)
        implements StepTask {
    private static final int MAX_PODS = 100_000;

    static final Parameter<Integer> MIN =
            Parameter.integer("min", "Minimum pods", 1, MAX_PODS).required().help("Fewest pods, in each cluster.");
    static final Parameter<Integer> MAX =
            Parameter.integer("max", "Maximum pods", 1, MAX_PODS).required().help("Most pods, in each cluster.");
    static final Parameter<String> CPU = Parameter.text("cpu", "CPU target")
            .ifAbsent("none")
            .help("Target for CPU: a percentage of what the pods request ('60%'), or an amount for each pod ('500m').");
    static final Parameter<String> MEMORY = Parameter.text("memory", "Memory target")
            .ifAbsent("none")
            .help("Target for memory: a percentage of what the pods request ('70%'), or an amount for each pod"
                    + " ('1.5Gi').");
    static final Parameter<List<String>> METRICS = Parameter.texts("metrics", "Other metrics")
            .ifAbsent("none")
            .help("Other metrics, such as 'pods:requests_per_second=100',"
                    + " 'external:queue_messages{queue=orders;shard=1}=30' or"
                    + " 'object:Ingress/main/requests-per-second=2k total'. The metric that wants the most pods wins.");
    static final Parameter<Duration> UP_COOLDOWN = Parameter.duration("upCooldown", "Cooldown before scaling up")
            .byDefault(ScalingRules.UP_COOLDOWN)
            .help("Within it, at most twice the pods or 4 more.")
            .check(
                    time -> time.compareTo(HpaPolicy.MAX_UP_COOLDOWN) <= 0,
                    "must be at most 30m, the longest that an autoscaler can have");
    static final Parameter<Duration> DOWN_COOLDOWN = Parameter.duration("downCooldown", "Cooldown before scaling down")
            .byDefault(ScalingRules.DOWN_COOLDOWN)
            .help("The most pods wanted within it are kept.")
            .check(
                    time -> time.compareTo(HpaPolicy.MAX_DOWN_COOLDOWN) <= 0,
                    "must be at most 1h, the longest that an autoscaler can have");
    static final Parameter<String> TOLERANCE = Parameter.text("tolerance", "Tolerance")
            .byDefault("5%")
            .help("How far off the target is near enough; clusters before Kubernetes 1.35 keep their own 10% unless"
                    + " their gate HPAConfigurableTolerance is on.")
            .matching(Pattern.compile("\\d{1,2}(?:\\.\\d)?%?"), "must be a percentage from 0% to 99%, such as '5%'");
    static final Parameter<Double> PANIC = Parameter.decimal("panic", "Flood threshold", 0, 10)
            .byDefault(ScalingRules.PANIC)
            .help("How many times the target is a flood that does not wait for upCooldown; 0 for never.")
            .check(factor -> factor == 0 || factor > 1, "must be more than 1, such as 1.4, or 0 for never");
    static final Parameter<Shrink> SHRINK = Parameter.choice(
                    "shrink", "If more pods run than the maximum", Shrink.class)
            .help("What is done where more pods run than max: allow (the autoscaler takes them away within seconds,"
                    + " and the log says how many), or refuse.");
    static final Parameter<Boolean> DRY_RUN =
            Parameter.flag("dryRun", "Dry run").help("Only says what would change.");

    public static final StepSpec SPEC = StepSpec.of("hpaPolicy", "write and check an autoscaler")
            .help("Writes and checks the autoscaler of an app in every cluster.")
            .parameters(
                    APP,
                    NAMESPACE,
                    CLUSTERS,
                    MIN,
                    MAX,
                    CPU,
                    MEMORY,
                    METRICS,
                    UP_COOLDOWN,
                    DOWN_COOLDOWN,
                    TOLERANCE,
                    PANIC,
                    SHRINK,
                    DRY_RUN)
            .first(NAMESPACE, CLUSTERS, CPU);

    /** The action if more pods are running than the maximum allows. */
    public enum Shrink {
        ALLOW,
        REFUSE
    }

    public HpaPolicyArgs {
        clusters = List.copyOf(clusters);
        warnings = List.copyOf(warnings);
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static HpaPolicyArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        String app = reader.get(APP);
        String namespace = reader.get(NAMESPACE);
        List<String> clusters = reader.get(CLUSTERS);
        List<MetricSpec> metrics = metrics(reader);
        int min = reader.get(MIN);
        int max = reader.find(MAX).orElse(min);
        if (max < min) {
            reader.bad(MAX, "must be at least min, which is " + min);
        }
        Duration up = reader.get(UP_COOLDOWN);
        Duration down = reader.get(DOWN_COOLDOWN);
        String tolerance = reader.get(TOLERANCE);
        double panic = reader.get(PANIC);
        Shrink shrink = reader.get(SHRINK);
        boolean dryRun = reader.get(DRY_RUN);
        reader.end();
        ScalingRules rules =
                new ScalingRules(min, max, up, down, Double.parseDouble(tolerance.replace("%", "")) / 100, panic);
        List<String> warnings = Stream.of(CPU, MEMORY)
                .flatMap(resource ->
                        reader
                                .find(resource)
                                .flatMap(text -> MetricText.missingUnitWarning(resource.name(), text))
                                .stream())
                .toList();
        return new HpaPolicyArgs(new HpaPolicy(app, namespace, rules, metrics), clusters, shrink, dryRun, warnings);
    }

    @Override
    public String namespace() {
        return policy.namespace();
    }

    @Override
    public Optional<String> app() {
        return Optional.of(policy.app());
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        return ClusterChoice.running(fleet, clusters, namespace(), policy.app())
                .thenApply(members -> ClusterChoice.allowing(members, namespace()));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new HpaPolicyRun(host, this, members);
    }

    private static List<MetricSpec> metrics(ArgumentReader reader) {
        List<MetricSpec> metrics = new ArrayList<>();
        for (Parameter<String> resource : List.of(CPU, MEMORY)) {
            reader.find(resource)
                    .ifPresent(
                            text -> add(metrics, reader, resource, text, t -> MetricText.resource(resource.name(), t)));
        }
        reader.get(METRICS).forEach(text -> add(metrics, reader, METRICS, text, MetricText::parse));
        if (!reader.has(CPU) && !reader.has(MEMORY) && !reader.has(METRICS)) {
            reader.problem("cpu, memory, metrics: none is given; say at least one, such as cpu: '60%'");
        }
        return metrics;
    }

    private static void add(
            List<MetricSpec> metrics,
            ArgumentReader reader,
            Parameter<?> parameter,
            String text,
            Function<String, MetricSpec> parser) {
        try {
            metrics.add(parser.apply(text));
        } catch (IllegalArgumentException e) {
            reader.problem(parameter, e.getMessage());
        }
    }
}
