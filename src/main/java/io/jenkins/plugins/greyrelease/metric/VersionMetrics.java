package io.jenkins.plugins.greyrelease.metric;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Reads the request counts of an app's two versions in one cluster.
 *
 * @param pods the names of both versions' pods
 * @param scope the cluster and the release
 * @param listed the pod list that restricts the counts to this cluster; if empty, the metrics source must do that
 *     filtering
 */
public record VersionMetrics(
        MetricSource source,
        MetricServer server,
        CountedRequests requests,
        VersionPodNames pods,
        MetricScope scope,
        Optional<ClusterPods> listed) {

    /**
     * Reads the counts. Invalid values, such as NaN, are left out.
     *
     * @param since shortly before the gate started
     * @param until a time in the past, or empty for the current time
     */
    public CompletableFuture<Map<CountedPod, PodCount>> read(Instant since, Optional<Instant> until) {
        CompletableFuture<Predicate<String>> inCluster = listed.map(
                        cluster -> cluster.refresh().<Predicate<String>>thenApply(names -> names::contains))
                .orElse(CompletableFuture.completedFuture(name -> true));
        // A source can use the pod list, so it has to wait for that list if the names do not show the version.
        return pods.listed().isPresent()
                ? inCluster.thenCompose(ready -> read(question(since, until), inCluster))
                : read(question(since, until), inCluster);
    }

    private MetricQuestion question(Instant since, Optional<Instant> until) {
        return new MetricQuestion(
                requests, listed.map(cluster -> cluster.named(pods)).orElse(pods), since, until, scope);
    }

    /** Whether the app's pods have the same names in every cluster. */
    public boolean repeatsPodNames() {
        return pods.listed().filter(ListedPodNames::hasOrdinals).isPresent();
    }

    private CompletableFuture<Map<CountedPod, PodCount>> read(
            MetricQuestion question, CompletableFuture<Predicate<String>> inCluster) {
        return source.counts(server, question).thenCombine(inCluster, (counts, isInCluster) -> {
            Map<CountedPod, PodCount> read = new HashMap<>();
            counts.forEach((name, count) -> {
                if (count.isValid() && question.includes(name) && isInCluster.test(name)) {
                    read.put(new CountedPod(scope.cluster(), name, question.isCanary(name)), count);
                }
            });
            return read;
        });
    }

    /** See {@link MetricSource#mismatch}. */
    public CompletableFuture<Optional<String>> mismatch(Instant since, Optional<Instant> until) {
        return source.mismatch(server, question(since, until))
                .thenApply(problem -> problem.map(text -> "cluster " + scope.cluster() + ": " + text));
    }
}
