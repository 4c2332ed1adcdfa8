package io.jenkins.plugins.greyrelease.autoscaler;

import java.util.concurrent.CompletableFuture;

/** Evaluates the queries of scaling policies. */
@FunctionalInterface
public interface MetricQueries {

    /** Returns the current value of a query. Never fails: errors are returned as {@link MetricReading.Failed}. */
    CompletableFuture<MetricReading> read(AutoscaledApp app, ScalingTarget.Query source);

    /**
     * Returns an implementation that fails every query with this reason. Real servers must not be called in virtual
     * time.
     */
    static MetricQueries unavailable(String reason) {
        return (app, source) -> CompletableFuture.completedFuture(new MetricReading.Failed(source.name(), reason));
    }
}
