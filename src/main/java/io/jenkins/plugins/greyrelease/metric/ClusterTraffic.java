package io.jenkins.plugins.greyrelease.metric;

import java.util.Optional;

/**
 * How the requests of one cluster are divided at the time of a reading. The loads matter only for counts per time, such
 * as log lines. They are 1 for counts per request.
 *
 * @param old whether the old version gets requests
 * @param canaryLoad the share of the requests that one new pod gets
 * @param stableLoad the share of the requests that one old pod gets
 * @param baseline the last measurement of the old version in this release
 */
public record ClusterTraffic(OldVersion old, double canaryLoad, double stableLoad, Optional<Baseline> baseline) {
    /** Used when the routes are unknown and there is no earlier measurement. */
    static final ClusterTraffic UNKNOWN = new ClusterTraffic(OldVersion.UNKNOWN, 1, 1, Optional.empty());

    /** Whether the old version gets requests, according to the release. */
    public enum OldVersion {
        SERVING,
        /** The old version has no pods, or the routes send it no requests. */
        IDLE,
        /** Only the old version's counters can show whether it gets requests. */
        UNKNOWN
    }

    boolean isOldIdle() {
        return old == OldVersion.IDLE;
    }

    /**
     * The factor by which the rate of an equally healthy new pod may exceed the rate of an old pod with the given load.
     * The factor is never below 1, because some log lines do not depend on requests.
     */
    double allowance(double oldLoad) {
        return oldLoad > 0 ? Math.max(1, canaryLoad / oldLoad) : 1;
    }
}
