package io.jenkins.plugins.greyrelease.simulator.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpCall;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpReply;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Responds when {@code capacityAdvice} queries Prometheus for CPU and memory usage. The responses say that each
 * container has used a constant 50 % of its requested resources during the past week. They show no restarts and no disk
 * usage. For {@code rebalance}, see {@link #current}.
 */
final class FakeUsageMetrics {
    private static final Pattern CLUSTERS = Pattern.compile("count by \\((?<label>\\w+)\\) .*");
    private static final Pattern CLUSTER = Pattern.compile("\\{\\w+=\"(?<name>[^\"]*)\",");
    private static final Pattern NAMESPACES = Pattern.compile("namespace=~\"(?<names>[^\"]*)\"");
    /** The names of simulated nodes start with the name of their cluster. */
    private static final Pattern NODE = Pattern.compile("-node-\\d+$");

    private static final double USED_FRACTION = 0.5;
    /** The usage to report for a container that specifies no resource request. */
    private static final Map<String, Double> DEFAULT_USAGE = Map.of("cpu", 0.05, "memory", 64.0 * (1 << 20));

    private static final Map<String, Double> NODES =
            Map.of("cores", 96.0, "memory", 384.0 * (1L << 30), "cores used", 24.0, "memory used", 96.0 * (1L << 30));

    private final PodTraffic traffic;

    FakeUsageMetrics(PodTraffic traffic) {
        this.traffic = traffic;
    }

    /** Whether a query is about container resource usage. */
    static boolean isUsageQuery(String query) {
        return query.contains("container_") || query.contains("kube_pod_container_");
    }

    HttpReply handle(HttpCall call) {
        String query = call.query().get("query");
        ObjectNode response = Json.createObjectNode().put("status", "success");
        ObjectNode data =
                response.putObject("data").put("resultType", call.path().endsWith("query_range") ? "matrix" : "vector");
        ArrayNode result = data.putArray("result");
        values(query).forEach((labels, value) -> {
            ObjectNode series = result.addObject();
            ObjectNode metric = series.putObject("metric");
            labels.forEach(metric::put);
            if (call.path().endsWith("query_range")) {
                overTime(call, value, series.putArray("values"));
            } else {
                series.putArray("value").add(traffic.now().getEpochSecond()).add(value.toString());
            }
        });
        return HttpReply.json(200, response);
    }

    private static void overTime(HttpCall call, double value, ArrayNode values) {
        long end = Instant.parse(call.query().get("end")).getEpochSecond();
        long step = Long.parseLong(call.query().get("step"));
        for (long at = Instant.parse(call.query().get("start")).getEpochSecond(); at <= end; at += step) {
            values.addArray().add(at).add(Double.toString(value));
        }
    }

    /** Returns the value of each series, by label set. */
    private Map<Map<String, String>, Double> values(String query) {
        Map<Map<String, String>, Double> values = new java.util.LinkedHashMap<>();
        Matcher clusters = CLUSTERS.matcher(query);
        if (clusters.matches()) {
            traffic.pods(null, ".*")
                    .forEach(pod -> values.merge(Map.of(clusters.group("label"), cluster(pod)), 1.0, Double::sum));
        } else if (query.contains("timestamp(")) {
            current(query, values);
        } else if (query.contains("machine_cpu_cores")) {
            NODES.forEach((what, value) -> values.put(Map.of("what", what), value));
        } else if (query.contains("container_cpu") || query.contains("container_memory")) {
            containers(query, values);
        }
        return values;
    }

    /** Responds to the queries of {@code rebalance} with the usage that the metrics API reports. */
    private void current(String query, Map<Map<String, String>, Double> values) {
        boolean ofNodes = query.startsWith("max");
        String resource = query.contains("container_cpu") ? "cpu" : "memory";
        for (GenericKubernetesResource each :
                traffic.usage(first(CLUSTER, query, "name"), ofNodes ? Kind.NODE_METRICS : Kind.POD_METRICS)) {
            ObjectMeta meta = each.getMetadata();
            Map<String, String> labels = ofNodes
                    ? Map.of("node", meta.getName())
                    : Map.of("namespace", meta.getNamespace(), "pod", meta.getName());
            Object usage = ofNodes ? each.get("usage", resource) : each.get("containers", 0, "usage", resource);
            if (usage != null) {
                values.put(
                        labels,
                        Quantity.parse(usage.toString()).getNumericalAmount().doubleValue());
            }
        }
    }

    private void containers(String query, Map<Map<String, String>, Double> values) {
        Optional<String> cluster = first(CLUSTER, query, "name");
        Optional<String> namespaces = first(NAMESPACES, query, "names");
        String resource = query.contains("container_cpu") ? "cpu" : "memory";
        boolean sum = query.startsWith("sum");
        for (Pod pod : traffic.pods(null, ".*")) {
            String namespace = pod.getMetadata().getNamespace();
            if (cluster.filter(name -> !name.equals(cluster(pod))).isPresent()
                    || namespaces.filter(names -> !namespace.matches(names)).isPresent()) {
                continue;
            }
            String name = pod.getMetadata().getName();
            for (Container each : pod.getSpec().getContainers()) {
                Map<String, String> labels = new TreeMap<>(
                        Map.of("namespace", namespace, "version", name.substring(0, Math.max(0, name.length() - 5))));
                if (!sum) {
                    labels.put("container", each.getName());
                }
                values.merge(labels, used(each, resource), sum ? Double::sum : Math::max);
            }
        }
    }

    private static double used(Container container, String resource) {
        Quantity requested = container.getResources() == null
                ? null
                : Objects.requireNonNullElse(container.getResources().getRequests(), Map.<String, Quantity>of())
                        .get(resource);
        return requested == null
                ? DEFAULT_USAGE.get(resource)
                : Quantity.getAmountInBytes(requested)
                        .multiply(BigDecimal.valueOf(USED_FRACTION))
                        .doubleValue();
    }

    private static String cluster(Pod pod) {
        return NODE.matcher(Objects.requireNonNullElse(pod.getSpec().getNodeName(), ""))
                .replaceFirst("");
    }

    private static Optional<String> first(Pattern pattern, String query, String group) {
        Matcher found = pattern.matcher(query);
        return found.find() ? Optional.of(found.group(group)) : Optional.empty();
    }
}
