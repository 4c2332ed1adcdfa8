package io.jenkins.plugins.greyrelease.capacity;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.metric.MetricServer;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.metric.Prometheus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reads {@link RecentUsage} from the cAdvisor metrics in Prometheus. The queries run one at a time. */
public final class RecentUsageQueries {
    /** The period that {@link #cpu} covers. */
    private static final Duration WINDOW = Duration.ofMinutes(5);

    private static final String ROOT = "id=\"/\"";

    private final Prometheus server;
    private final String cluster;
    private final String matcher;

    private RecentUsageQueries(Prometheus server, String cluster, String matcher) {
        this.server = server;
        this.cluster = cluster;
        this.matcher = matcher;
    }

    /**
     * Reads the usage of one cluster of the fleet.
     *
     * @param label the metric label that identifies the cluster
     * @return a future that fails with a user-facing message if the cluster's metrics cannot be identified
     */
    public static CompletableFuture<RecentUsage> read(
            MetricServers servers, Fleet fleet, FleetMember member, String label, Instant now) {
        Function<FleetMember, MetricServer> serverOf =
                each -> servers.of(each.name(), each.spec().idc());
        Prometheus server = new Prometheus(serverOf.apply(member));
        int sharing = (int) fleet.members().stream()
                .filter(each ->
                        serverOf.apply(each).url().equals(server.server().url()))
                .count();
        return server.series("list the clusters that have metrics", UsageQueries.clusters(label), now)
                .thenCompose(found -> {
                    Set<String> values = found.stream()
                            .map(each -> each.labels().getOrDefault(label, ""))
                            .collect(Collectors.toSet());
                    String matcher = ClusterMatcher.of(member.name(), label, values, sharing, List.of());
                    return new RecentUsageQueries(server, member.name(), matcher).read(now.minus(WINDOW));
                });
    }

    private CompletableFuture<RecentUsage> read(Instant since) {
        return samples("nodes", this::ofNodes, RecentUsageQueries::node, since)
                .thenCompose(nodes -> samples("pods", this::ofPods, RecentUsageQueries::pod, since)
                        .thenApply(pods -> new RecentUsage(nodes, pods)));
    }

    /** The Prometheus Operator sets {@code node}. With plain service discovery, {@code instance} is the node's name. */
    private static String node(Map<String, String> labels) {
        return labels.getOrDefault("node", labels.getOrDefault("instance", ""));
    }

    private static String pod(Map<String, String> labels) {
        return labels.get("namespace") + "/" + labels.get("pod");
    }

    private CompletableFuture<Map<String, RecentUsage.Sample>> samples(
            String what,
            Function<UnaryOperator<String>, String> query,
            Function<Map<String, String>, String> key,
            Instant since) {
        return values("CPU usage of " + what, query.apply(RecentUsageQueries::cpu), key)
                .thenCompose(cpu -> values("memory usage of " + what, query.apply(RecentUsageQueries::memory), key)
                        .thenApply(memory -> cpu.keySet().stream()
                                .filter(memory::containsKey)
                                .collect(Collectors.toMap(
                                        name -> name,
                                        name -> new RecentUsage.Sample(
                                                new Amounts(cpu.get(name), memory.get(name)), since)))));
    }

    private CompletableFuture<Map<String, Double>> values(
            String what, String query, Function<Map<String, String>, String> key) {
        return server.series("query the " + what + " in cluster " + cluster, query, Optional.empty())
                .thenApply(all -> all.stream()
                        .filter(each -> Double.isFinite(each.value()))
                        .collect(Collectors.toMap(
                                each -> key.apply(each.labels()), Prometheus.Series::value, Math::max)));
    }

    /** Uses the root cgroup. Some installations drop its series, and then the sum of the containers is used. */
    private String ofNodes(UnaryOperator<String> metric) {
        return "max by (node,instance) (" + metric.apply("{" + matcher + ROOT + "}") + ") or sum by (node,instance) ("
                + ofContainers(metric) + ")";
    }

    private String ofPods(UnaryOperator<String> metric) {
        return "sum by (namespace,pod,node,instance) (" + ofContainers(metric) + ")";
    }

    /** Counts a container once, even if two jobs scrape it or it has restarted. */
    private String ofContainers(UnaryOperator<String> metric) {
        return "max by (namespace,pod,container,node,instance) ("
                + metric.apply("{" + matcher + UsageQueries.CONTAINERS + "}") + ")";
    }

    /** Averages short rates, because {@code rate} would count the time before a series starts as idle time. */
    private static String cpu(String selector) {
        String series = "container_cpu_usage_seconds_total" + selector;
        return fresh("avg_over_time(irate(" + series + "[150s])[3m:30s])", series);
    }

    private static String memory(String selector) {
        String series = "container_memory_working_set_bytes" + selector;
        return fresh(series, series);
    }

    /** cAdvisor exports timestamps, so Prometheus returns a series for five minutes after its last scrape. */
    private static String fresh(String value, String series) {
        return value + " and (time() - timestamp(" + series + ") < 120)";
    }
}
