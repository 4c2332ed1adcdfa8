package io.jenkins.plugins.greyrelease.metric;

import java.time.Instant;
import java.util.Optional;

/**
 * The parameters of one query that a metric gate sends to a metrics source.
 *
 * @param requests the rule that determines whether a request to the app counts as bad (failed or too slow)
 * @param pods the pods of the app's old and new versions
 * @param since the start of the queried period, shortly before the gate started; earlier requests do not matter
 * @param until the end of the queried period, which is in the past; if empty, the period ends now
 * @param scope the cluster and release that the query is about
 */
public record MetricQuestion(
        CountedRequests requests, VersionPodNames pods, Instant since, Optional<Instant> until, MetricScope scope) {

    /** Creates a query for a server that holds the metrics of only one cluster. */
    public MetricQuestion(CountedRequests requests, VersionPodNames pods, Instant since, Optional<Instant> until) {
        this(requests, pods, since, until, MetricScope.UNSPECIFIED);
    }

    /** Whether a key of {@link MetricSource#counts} belongs to one of the two versions. */
    boolean includes(String key) {
        return requests.isByService() ? key.matches(scope.servicePattern("stable|canary")) : pods.has(key);
    }

    /** Whether a key of {@link MetricSource#counts} belongs to the new version. */
    boolean isCanary(String key) {
        return requests.isByService() ? key.matches(scope.servicePattern("canary")) : pods.isCanary(key);
    }
}
