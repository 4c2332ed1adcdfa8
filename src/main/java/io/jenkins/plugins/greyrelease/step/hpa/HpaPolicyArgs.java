package io.jenkins.plugins.greyrelease.step.hpa;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.jenkins.plugins.greyrelease.hpa.HpaPolicy;
import io.jenkins.plugins.greyrelease.hpa.MetricText;
import io.jenkins.plugins.greyrelease.hpa.ScalingRules;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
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

/**
 * The arguments of {@code hpaPolicy}.
 *
 * @param policy the wanted autoscaler
 * @param clusters names or {@code label:value}, in order; empty: all that run the app
 * @param shrink whether a maximum below the running pods may remove pods
 * @param dryRun whether to say only what would change
 * @param doubts warnings about arguments that may be a mistake
 */
public record HpaPolicyArgs(HpaPolicy policy, List<String> clusters, Shrink shrink, boolean dryRun, List<String> doubts)
        implements StepTask {
    /** What to do if more pods run than the maximum allows. */
    public enum Shrink {
        ALLOW,
        REFUSE
    }

    private static final int MOST_PODS = 100_000;
    private static final List<String> RESOURCES = List.of("cpu", "memory");
    private static final Pattern PERCENT = Pattern.compile("(\\d{1,2}(?:\\.\\d)?)%?");

    public HpaPolicyArgs {
        clusters = List.copyOf(clusters);
        doubts = List.copyOf(doubts);
    }

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static HpaPolicyArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(HpaPolicySpec.HPA_POLICY, given);
        String app = reader.text("app", "", NamePatterns.NAME, NamePatterns.NAME_ALLOWED);
        String namespace = reader.text("namespace", "default", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);
        List<String> clusters = reader.texts("clusters");
        List<MetricSpec> metrics = metrics(reader);
        ScalingRules rules = rules(reader);
        Shrink shrink = reader.choice("shrink", Shrink.ALLOW, List.of(Shrink.values()));
        boolean dryRun = reader.flag("dryRun");
        reader.end();
        List<String> doubts = RESOURCES.stream()
                .flatMap(resource -> reader.text(resource).flatMap(text -> MetricText.doubt(resource, text)).stream())
                .toList();
        return new HpaPolicyArgs(new HpaPolicy(app, namespace, rules, metrics), clusters, shrink, dryRun, doubts);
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
        for (String resource : RESOURCES) {
            reader.text(resource)
                    .ifPresent(text -> add(metrics, reader, resource, text, t -> MetricText.resource(resource, t)));
        }
        reader.texts("metrics").forEach(text -> add(metrics, reader, "metrics", text, MetricText::parse));
        if (!reader.has("cpu") && !reader.has("memory") && !reader.has("metrics")) {
            reader.problem("cpu, memory, metrics: none is given; say at least one, such as cpu: '60%'");
        }
        return metrics;
    }

    private static void add(
            List<MetricSpec> metrics,
            ArgumentReader reader,
            String parameter,
            String text,
            Function<String, MetricSpec> parser) {
        try {
            metrics.add(parser.apply(text));
        } catch (IllegalArgumentException e) {
            reader.problem(parameter + ": " + e.getMessage());
        }
    }

    private static ScalingRules rules(ArgumentReader reader) {
        int min = reader.integer("min", 1, 1, MOST_PODS);
        int max = reader.integer("max", Math.max(min, 1), 1, MOST_PODS);
        if (reader.has("max") && max < min) {
            reader.bad("max", "must be at least min, which is " + min);
            max = min;
        }
        return new ScalingRules(
                min,
                max,
                cooldown(reader, "upCooldown", ScalingRules.UP_COOLDOWN, HpaPolicy.LONGEST_UP, "30m"),
                cooldown(reader, "downCooldown", ScalingRules.DOWN_COOLDOWN, HpaPolicy.LONGEST_DOWN, "1h"),
                tolerance(reader),
                panic(reader));
    }

    private static Duration cooldown(
            ArgumentReader reader, String name, Duration otherwise, Duration longest, String shown) {
        Duration given = reader.duration(name).orElse(otherwise);
        if (given.compareTo(longest) > 0) {
            reader.bad(name, "must be at most " + shown + ", the longest that an autoscaler can have");
            return otherwise;
        }
        return given;
    }

    private static double tolerance(ArgumentReader reader) {
        String allowed = "must be a percentage from 0% to 99%, such as '5%'";
        String text = reader.text("tolerance", "5%", PERCENT, allowed);
        return PERCENT.matcher(text).matches() ? Double.parseDouble(text.replace("%", "")) / 100 : 0.05;
    }

    private static double panic(ArgumentReader reader) {
        double panic = reader.decimal("panic", ScalingRules.PANIC, 0, 10);
        if (panic != 0 && panic <= 1) {
            reader.bad("panic", "must be more than 1, such as 1.4, or 0 for never");
            return ScalingRules.PANIC;
        }
        return panic;
    }
}
