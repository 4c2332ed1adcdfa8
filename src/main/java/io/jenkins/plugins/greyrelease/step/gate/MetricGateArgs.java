package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.metric.CountedRequests;
import io.jenkins.plugins.greyrelease.metric.CountedRequests.Own;
import io.jenkins.plugins.greyrelease.metric.CounterQueries.Preset;
import io.jenkins.plugins.greyrelease.metric.SeriesLabels;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The arguments of {@code metricGate}.
 *
 * @param requests the definition of which requests are counted
 * @param source the name of the metrics source, or empty for the default
 * @param minRequests the minimum number of requests for each version
 * @param tooFew the action if a version receives fewer than {@code minRequests} requests
 * @param settings the comparison settings
 */
public record MetricGateArgs(
        CountedRequests requests, Optional<String> source, int minRequests, GateEnd tooFew, GateSettings settings)
        implements ClusterlessTask {
    static final Parameter<Metric> METRIC = Parameter.choice("metric", "Metric", Metric.class)
            .help(
                    "Metric to compare: 'errors' (the share of responses with a server error) or 'latency' (the share of responses that are slower than 'slowerThan').");
    static final Parameter<Duration> SLOWER_THAN = Parameter.duration("slowerThan", "Latency threshold")
            .ifAbsent("none")
            .help("Response time above which a request counts as slow, such as '500ms'. Must be a"
                    + " bucket boundary of the latency histogram. Required if 'metric' is 'latency'.");
    static final Parameter<String> SOURCE = Parameter.text("source", "Metrics source")
            .ifAbsent("the only configured source; if several are configured, the only Prometheus source among them")
            .help("Name of the configured metrics source to query.");
    static final Parameter<Preset> PRESET = Parameter.choice("preset", "Metrics preset", Preset.class)
            .help(
                    "Preset that matches your metrics exporter. The preset determines the metric and label names. Presets with per-pod metrics: 'http', 'spring', 'istio', 'grpc', 'spring_grpc'. Presets with per-Service metrics, for releases that set 'traffic': 'istio_service', 'traefik'.");
    static final Parameter<String> REQUESTS = Parameter.text("requests", "Counter for all requests")
            .ifAbsent("defined by the preset")
            .help("Custom counter metric that counts all requests, such as my_total{PODS}. The placeholder PODS"
                    + " selects the pods of both versions. For a gateway's counter, use the"
                    + " placeholder SERVICES, which selects the Services of both versions.");
    static final Parameter<String> BAD = Parameter.text("bad", "Counter for bad requests")
            .ifAbsent("defined by the preset")
            .help("Custom counter metric that counts failed or slow requests, such as"
                    + " my_total{PODS,status=\"500\"}. Set it together with 'requests'.");
    static final Parameter<String> CLUSTER_LABEL = prometheusLabel("clusterLabel", "Prometheus cluster label")
            .ifAbsent("cluster")
            .help(
                    "Prometheus label that contains the cluster name. It is used if one Prometheus server has the metrics of several clusters.");
    static final Parameter<String> NAMESPACE_LABEL = prometheusLabel("namespaceLabel", "Namespace label")
            .ifAbsent("namespace")
            .help("Prometheus label that contains the pod's namespace.");
    static final Parameter<String> POD_LABEL = prometheusLabel("podLabel", "Pod label")
            .ifAbsent("pod")
            .help("Prometheus label that contains the pod name.");
    static final Parameter<String> SERVICE_LABEL = prometheusLabel("serviceLabel", "Service label")
            .ifAbsent("defined by the preset")
            .help("Prometheus label that contains the name of the backend Service, such"
                    + " as exported_service. Applies only to per-Service metrics.");
    static final Parameter<String> STATUS_LABEL = prometheusLabel("statusLabel", "Status label")
            .ifAbsent("defined by the preset")
            .help("Prometheus label that contains the response status, such as status_code.");
    static final Parameter<Integer> MIN_REQUESTS = Parameter.integer("minRequests", "Minimum requests", 1, 100_000_000)
            .byDefault(200)
            .help("Minimum number of requests that each version must"
                    + " receive before the versions can be compared.");
    static final Parameter<GateEnd> ON_TOO_FEW = Parameter.choice("onTooFew", "On too few requests", GateEnd.class)
            .help(
                    "Action if a version receives fewer requests than 'minRequests': 'fail', 'unstable' (mark the run as unstable and continue), 'continue' (only report the problem in the step's result), or 'ask' (request approval).");

    public static final StepSpec SPEC = StepSpec.of("metricGate", "compare the request metrics of two versions")
            .help("Compares the error rate or latency of the new version with that of the"
                    + " old version. Call this step inside the block of a release.")
            .parameters(
                    METRIC,
                    SLOWER_THAN,
                    SOURCE,
                    PRESET,
                    REQUESTS,
                    BAD,
                    CLUSTER_LABEL,
                    NAMESPACE_LABEL,
                    POD_LABEL,
                    SERVICE_LABEL,
                    STATUS_LABEL,
                    GateSettings.MEASURE,
                    GateSettings.EVERY,
                    MIN_REQUESTS,
                    GateSettings.TOLERANCE,
                    GateSettings.FALSE_ALARMS,
                    GateSettings.ON_WORSE,
                    ON_TOO_FEW,
                    GateSettings.ON_UNAVAILABLE,
                    GateSettings.DRY_RUN)
            .first(METRIC, GateSettings.MEASURE, GateSettings.ON_WORSE)
            .sole(METRIC);

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static MetricGateArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        MetricGateArgs args = new MetricGateArgs(
                requests(reader),
                reader.find(SOURCE),
                reader.get(MIN_REQUESTS),
                reader.get(ON_TOO_FEW),
                GateSettings.from(reader));
        reader.end();
        return args;
    }

    /** The allowed values of {@code metric}. */
    private enum Metric {
        ERRORS,
        LATENCY
    }

    private static CountedRequests requests(ArgumentReader reader) {
        Metric metric = reader.get(METRIC);
        Preset preset = reader.get(PRESET);
        Optional<Duration> slower = reader.find(SLOWER_THAN);
        Optional<Own> custom =
                reader.has(REQUESTS) || reader.has(BAD) ? Optional.of(customCounters(reader)) : Optional.empty();
        if (custom.isEmpty() && slower.isPresent() != (metric == Metric.LATENCY)) {
            reader.misplaced(
                    SLOWER_THAN,
                    "is required if 'metric' is 'latency', and not allowed otherwise. The"
                            + " value must be a bucket boundary of the latency histogram");
        }
        SeriesLabels labels = new SeriesLabels(
                reader.find(CLUSTER_LABEL),
                reader.find(NAMESPACE_LABEL),
                reader.find(POD_LABEL),
                reader.find(SERVICE_LABEL),
                reader.find(STATUS_LABEL));
        CountedRequests requests =
                new CountedRequests(custom.isPresent() ? Optional.empty() : slower, preset, custom, labels);
        boolean byService = requests.isByService();
        for (Parameter<?> label : byService ? List.of(NAMESPACE_LABEL, POD_LABEL) : List.of(SERVICE_LABEL)) {
            if (reader.has(label)) {
                reader.misplaced(
                        label, "has no effect on per-" + (byService ? "Service" : "pod") + " metrics. Remove it");
            }
        }
        if (labels.status().isPresent() && (custom.isPresent() || slower.isPresent())) {
            reader.bad(
                    STATUS_LABEL, "applies only when a preset is used to compare error rates. Remove this parameter");
        }
        return requests;
    }

    private static Own customCounters(ArgumentReader reader) {
        Own custom = new Own(reader.get(REQUESTS), reader.get(BAD));
        boolean byService = custom.requests().contains(CountedRequests.SERVICES)
                && !custom.requests().contains(CountedRequests.PODS);
        String placeholder = byService ? CountedRequests.SERVICES : CountedRequests.PODS;
        for (Parameter<String> parameter : List.of(REQUESTS, BAD)) {
            String counter = reader.get(parameter);
            String allowed = "must be a counter whose label matchers include the placeholder " + placeholder
                    + ", such as my_total{" + placeholder + "}. Specify {0} and {1} together";
            if (!byService && counter.contains(CountedRequests.SERVICES) && !counter.contains(placeholder)) {
                reader.misplaced(parameter, allowed, REQUESTS, BAD);
            } else if (!counter.contains(placeholder)) {
                reader.bad(parameter, allowed, REQUESTS, BAD);
            }
        }
        return custom;
    }

    private static Parameter<String> prometheusLabel(String name, String label) {
        return Parameter.text(name, label)
                .matching(Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*"), "must be a valid Prometheus label name");
    }

    @Override
    public boolean isCheck() {
        return settings.decides();
    }

    @Override
    public boolean isUnrestricted() {
        return true;
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return MemberGates.of(host, each -> new MetricGateRun(each, this, rules));
    }
}
