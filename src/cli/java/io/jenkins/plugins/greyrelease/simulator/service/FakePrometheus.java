package io.jenkins.plugins.greyrelease.simulator.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpCall;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpReply;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fake Prometheus server. It supports the queries that {@code metricGate} and {@code capacityAdvice} send, and
 * responds in the documented format ("Querying basics, HTTP API").
 */
final class FakePrometheus {
    /** Matches one counter in the query that {@code metricGate} sends. Any metric and label names are accepted. */
    private static final Pattern COUNTER =
            Pattern.compile("label_replace\\(sum by \\((?<key>\\w+), (?<cluster>\\w+)[^)]*\\)"
                    + " \\((?<expression>.*?})[^{}]*?\\), \"counter\", \"(?<name>all|part)\"");

    private static final Pattern PODS =
            Pattern.compile("\\w+=\"(?<namespace>[^\"]*)\",\\w+=~\"(?<pods>[^\"]*(\\)[.][*]|\\[0-9\\][*]|[.]{5}))\"");
    private static final Pattern SERVICES = Pattern.compile("\\(stable\\|canary\\)-(?<release>[a-z0-9]+)");

    private final PodTraffic traffic;
    private final FakeUsageMetrics usage;

    FakePrometheus(PodTraffic traffic) {
        this.traffic = traffic;
        this.usage = new FakeUsageMetrics(traffic);
    }

    HttpReply handle(HttpCall call) {
        if (FakeUsageMetrics.isUsageQuery(call.query().getOrDefault("query", ""))) {
            return usage.handle(call);
        }
        String query = call.query().getOrDefault("query", "");
        ObjectNode response = Json.createObjectNode().put("status", "success");
        ArrayNode result =
                response.putObject("data").put("resultType", "vector").putArray("result");
        Matcher counter = COUNTER.matcher(query);
        if (query.startsWith("count(")) {
            // This query checks that a metric and its labels exist. In this fake, every metric and label exists.
            series(result, 1);
        } else if (call.path().equals("/api/v1/query") && counter.find()) {
            do {
                add(counter, result);
            } while (counter.find());
        } else {
            return HttpReply.json(
                    400, Json.createObjectNode().put("status", "error").put("error", "unknown query"));
        }
        return HttpReply.json(200, response);
    }

    /** Adds the series of one counter. */
    private void add(Matcher counter, ArrayNode result) {
        String expression = counter.group("expression");
        keys(expression).forEach((pod, key) -> {
            double errors = traffic.errors(pod);
            // The counter named "all" includes every request. A histogram bucket includes only the successful requests.
            // Any other counter includes only the failed requests.
            double share = counter.group("name").equals("all") ? 1 : expression.contains("le=~") ? 1 - errors : errors;
            double value = traffic.requests(pod, Instant.EPOCH, traffic.now()) * share;
            if (value > 0) {
                series(result, Math.floor(value))
                        .put("counter", counter.group("name"))
                        .put(counter.group("cluster"), traffic.cluster(pod))
                        .put("instance", pod.getMetadata().getName())
                        .put(counter.group("key"), key);
            }
        });
    }

    /**
     * Returns the pods that an expression selects. Each pod is mapped to its own name, or to the name of its Service if
     * the expression selects by Service.
     */
    private Map<Pod, String> keys(String expression) {
        Map<Pod, String> keys = new LinkedHashMap<>();
        Matcher pods = PODS.matcher(expression);
        Matcher services = SERVICES.matcher(expression);
        if (services.find()) {
            String release = services.group("release");
            traffic.pods(null, ".*-" + release + "-[^-]+-[^-]+").stream()
                    .findFirst()
                    .ifPresent(canary -> {
                        String name = canary.getMetadata().getName();
                        String app = name.substring(0, name.lastIndexOf("-" + release + "-"));
                        for (Pod pod : traffic.pods(
                                canary.getMetadata().getNamespace(), Pattern.quote(app) + "(-[^-]{5})?-[^-]+-[^-]+")) {
                            boolean isNew = pod.getMetadata().getName().startsWith(app + "-" + release + "-");
                            keys.put(pod, app + (isNew ? "-canary-" : "-stable-") + release);
                        }
                    });
        } else if (pods.find()) {
            traffic.pods(pods.group("namespace"), pods.group("pods"))
                    .forEach(pod -> keys.put(pod, pod.getMetadata().getName()));
        }
        return keys;
    }

    /** Adds a series and returns its labels. */
    private ObjectNode series(ArrayNode result, double value) {
        ObjectNode series = result.addObject();
        ObjectNode labels = series.putObject("metric");
        series.putArray("value").add(traffic.now().getEpochSecond()).add(String.valueOf(value));
        return labels;
    }
}
