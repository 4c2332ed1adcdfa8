package io.jenkins.plugins.greyrelease.metric;

import io.jenkins.plugins.greyrelease.metric.CounterQueries.Preset;
import java.time.Duration;
import java.util.Optional;

/**
 * Specifies which requests count against a version.
 *
 * @param slowerThan count requests that took longer than this; if empty, count failed requests
 * @param preset the exporter whose metric names apply
 * @param own custom counters, in the query language of the server
 * @param labels label names; only Prometheus uses them
 */
public record CountedRequests(Optional<Duration> slowerThan, Preset preset, Optional<Own> own, SeriesLabels labels) {
    /** Placeholder for the matchers that select the pods, as in {@code my_requests_total{PODS,status="500"}}. */
    public static final String PODS = "PODS";

    /** Placeholder for the matcher that selects the release's Services, in counters of a gateway. */
    public static final String SERVICES = "SERVICES";

    /** Uses the default label names. */
    public CountedRequests(Optional<Duration> slowerThan, Preset preset, Optional<Own> own) {
        this(slowerThan, preset, own, SeriesLabels.DEFAULT);
    }

    /**
     * Custom counters.
     *
     * @param requests counts all requests; contains {@link #PODS} or {@link #SERVICES}
     * @param bad counts the requests that count against a version; contains the same placeholder
     */
    public record Own(String requests, String bad) {}

    /** Returns a string that is equal for gates that count the same requests. */
    public String describe() {
        CounterQueries queries = CounterQueries.of(this);
        return queries.all() + " " + queries.part();
    }

    /** Whether requests are counted by backend Service instead of by pod. */
    public boolean isByService() {
        return own.map(counters -> !counters.requests().contains(PODS)).orElse(preset.isByService());
    }
}
