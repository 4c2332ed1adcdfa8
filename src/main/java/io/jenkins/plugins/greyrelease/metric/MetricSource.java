package io.jenkins.plugins.greyrelease.metric;

import io.jenkins.plugins.greyrelease.extension.NamedExtension;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Extension point for a type of server that stores request counts per pod, such as Prometheus. */
public interface MetricSource extends NamedExtension {

    /**
     * Returns the reason why this type of server cannot count these requests, as a sentence without a full stop.
     * Returns empty if it can count them.
     */
    default Optional<String> objection(CountedRequests requests) {
        return Optional.empty();
    }

    /**
     * Reads the counts of each pod. Never blocks.
     *
     * @return the counts by pod name. Counts are cumulative since the start of the pod or another fixed time. Pods that
     *     were not requested are ignored. Fails with an {@link IllegalStateException} if a retry cannot succeed; after
     *     any other failure the gate retries. Fails with a {@link QueryMismatchException} if the query can never match
     */
    CompletableFuture<Map<String, PodCount>> counts(MetricServer server, MetricQuestion question);

    /**
     * Checks that the query is able to find bad requests. The gate calls this before it passes a version, because a
     * query with a wrong name also counts zero. Never blocks.
     *
     * @return why the query can never match, what the server has instead, and what to change; empty if it can match
     */
    default CompletableFuture<Optional<String>> mismatch(MetricServer server, MetricQuestion question) {
        return CompletableFuture.completedFuture(Optional.empty());
    }
}
