package io.jenkins.plugins.greyrelease.capacity;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The CPU and memory that the nodes and pods of a cluster have used in the last minutes. A node or pod whose metrics
 * are missing, incomplete or stale has no entry.
 *
 * @param nodes keyed by name
 * @param pods keyed by {@code namespace/name}
 */
public record RecentUsage(Map<String, Sample> nodes, Map<String, Sample> pods) {
    private static final Duration MAX_AGE = Duration.ofMinutes(3);

    /** A sample that is dated further ahead comes from a wrong clock, so its age is unknown. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    /** @param since the start of the period that the sample covers */
    public record Sample(Amounts used, Instant since) {}

    public RecentUsage {
        nodes = Map.copyOf(nodes);
        pods = Map.copyOf(pods);
    }

    /** Reads the usage from metrics-server. The future fails with NOT_FOUND if the cluster has no metrics API. */
    public static CompletableFuture<RecentUsage> fromMetricsApi(Cluster cluster, Scheduler clock) {
        return cluster.list(Kind.NODE_METRICS, null, Selector.EVERYTHING).thenCompose(nodes -> cluster.list(
                        Kind.POD_METRICS, null, Selector.EVERYTHING)
                .thenApply(pods -> new RecentUsage(
                        samples(nodes.items(), clock.now(), meta -> meta.getName()),
                        samples(pods.items(), clock.now(), meta -> meta.getNamespace() + "/" + meta.getName()))));
    }

    private static Map<String, Sample> samples(
            List<GenericKubernetesResource> metrics, Instant now, Function<ObjectMeta, String> key) {
        Map<String, Sample> samples = new HashMap<>();
        for (GenericKubernetesResource each : metrics) {
            UsageSample.of(each)
                    .filter(sample -> sample.used().keySet().containsAll(Set.of("cpu", "memory")))
                    .filter(sample -> sample.at().isAfter(now.minus(MAX_AGE))
                            && sample.at().isBefore(now.plus(MAX_CLOCK_SKEW)))
                    .ifPresent(sample -> samples.put(
                            key.apply(each.getMetadata()),
                            new Sample(Amounts.of(sample.used()), sample.at().minus(sample.window()))));
        }
        return samples;
    }
}
