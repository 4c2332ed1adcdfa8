package io.jenkins.plugins.greyrelease.metric;

import io.jenkins.plugins.greyrelease.extension.NamedExtension;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A kind of server that knows how many requests each pod has answered, such as Prometheus. An extension point. */
public interface MetricSource extends NamedExtension {

    /** Why such a server cannot count this, in a sentence without a full stop; empty: it can. */
    default Optional<String> objection(CountedRequests requests) {
        return Optional.empty();
    }

    /**
     * Reads what each pod has counted. Never blocks.
     *
     * @param server which one
     * @return by name of pod. Counts only grow: since the start of the pod or since any other moment that stays the
     *     same. Pods that were not asked for do no harm. Fails with an {@link IllegalStateException} if a retry cannot
     *     succeed; after any other failure the gate retries. Fails with a {@link QueryMismatchException} if the query
     *     can never match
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
