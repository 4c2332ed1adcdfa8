package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.metric.CountedRequests;
import io.jenkins.plugins.greyrelease.metric.CountedRequests.Own;
import io.jenkins.plugins.greyrelease.metric.CounterQueries.Preset;
import io.jenkins.plugins.greyrelease.metric.SeriesLabels;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The arguments of {@code metricGate}.
 *
 * @param requests what is counted
 * @param source name of the servers that are asked; empty: the usual ones
 * @param minRequests that each version must have got
 * @param tooFew what fewer lead to
 * @param terms how the versions are compared
 */
public record MetricGateArgs(
        CountedRequests requests, Optional<String> source, int minRequests, GateEnd tooFew, GateTerms terms)
        implements ClusterlessTask {
    private static final Pattern LABEL = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static MetricGateArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(MetricGateSpec.METRIC_GATE, given);
        MetricGateArgs args = new MetricGateArgs(
                requests(reader),
                reader.text("source"),
                reader.integer("minRequests", 200, 1, 100_000_000),
                GateEnd.read(reader, "onTooFew"),
                GateTerms.from(reader));
        reader.end();
        return args;
    }

    /** What a metric is about. */
    private enum Metric {
        ERRORS,
        LATENCY
    }

    private static CountedRequests requests(ArgumentReader reader) {
        Metric metric = reader.choice("metric", Metric.ERRORS, List.of(Metric.values()));
        Preset preset = reader.choice("preset", Preset.HTTP, List.of(Preset.values()));
        Optional<Duration> slower = reader.duration("slowerThan");
        Optional<Own> own = reader.has("requests") || reader.has("bad") ? Optional.of(own(reader)) : Optional.empty();
        if (own.isEmpty() && slower.isPresent() != (metric == Metric.LATENCY)) {
            reader.misplaced(
                    "slowerThan", "goes with metric 'latency', which needs it: a bound of the histogram's buckets");
        }
        SeriesLabels labels = new SeriesLabels(
                label(reader, "clusterLabel"),
                label(reader, "namespaceLabel"),
                label(reader, "podLabel"),
                label(reader, "serviceLabel"),
                label(reader, "statusLabel"));
        CountedRequests requests =
                new CountedRequests(own.isPresent() ? Optional.empty() : slower, preset, own, labels);
        boolean byService = requests.isByService();
        for (String name : byService ? List.of("namespaceLabel", "podLabel") : List.of("serviceLabel")) {
            if (reader.has(name)) {
                reader.misplaced(
                        name, "has no effect on metrics by " + (byService ? "Service" : "pod") + ". Remove it");
            }
        }
        if (labels.status().isPresent() && (own.isPresent() || slower.isPresent())) {
            reader.bad("statusLabel", "has an effect only on the errors of a preset. Remove it");
        }
        return requests;
    }

    private static Own own(ArgumentReader reader) {
        Own own = new Own(reader.text("requests").orElse(""), reader.text("bad").orElse(""));
        boolean byService = own.requests().contains(CountedRequests.SERVICES)
                && !own.requests().contains(CountedRequests.PODS);
        String placeholder = byService ? CountedRequests.SERVICES : CountedRequests.PODS;
        for (String name : List.of("requests", "bad")) {
            String counter = reader.text(name).orElse("");
            String allowed = "must be a counter with " + placeholder + " among its matchers, such as my_total{"
                    + placeholder + "}. Specify 'requests' and 'bad' together";
            if (!byService && counter.contains(CountedRequests.SERVICES) && !counter.contains(placeholder)) {
                reader.misplaced(name, allowed);
            } else if (!counter.contains(placeholder)) {
                reader.bad(name, allowed);
            }
        }
        return own;
    }

    private static Optional<String> label(ArgumentReader reader, String name) {
        return Optional.of(reader.text(name, "", LABEL, "must be a valid Prometheus label name"))
                .filter(label -> !label.isEmpty());
    }

    @Override
    public boolean isCheck() {
        return terms.decides();
    }

    @Override
    public boolean onlyAsks() {
        return true;
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new MetricGateRun(host, this, rules);
    }
}
