package io.jenkins.plugins.greyrelease.autoscaler;

import java.util.concurrent.CompletableFuture;

/** Who answers policies that are queries. */
@FunctionalInterface
public interface MetricQueries {

    /** What a query of this app says now; never fails, since what goes wrong is a {@link MetricReading.Failed}. */
    CompletableFuture<MetricReading> read(AutoscaledApp app, ScalingTarget.Query source);

    /** Nobody, for this reason: where time is virtual no real server may be asked. */
    static MetricQueries unanswered(String why) {
        return (app, source) -> CompletableFuture.completedFuture(new MetricReading.Failed(source.name(), why));
    }
}
