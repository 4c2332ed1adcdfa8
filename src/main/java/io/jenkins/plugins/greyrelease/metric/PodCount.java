package io.jenkins.plugins.greyrelease.metric;

/**
 * The cumulative counts of a pod since its start or another fixed time.
 *
 * @param all the number of requests
 * @param bad the number of requests that count against the pod's version
 */
public record PodCount(double all, double bad) {
    private static final PodCount START = new PodCount(0, 0);

    /** Whether both counts are finite and non-negative. */
    boolean isValid() {
        return Double.isFinite(all) && Double.isFinite(bad) && all >= 0 && bad >= 0;
    }

    /** Adds the counts of another part of the same pod. */
    PodCount plus(PodCount other) {
        return new PodCount(all + other.all, bad + other.bad);
    }

    /**
     * Returns the increase since an earlier reading. A lower counter than before means that the container has
     * restarted.
     */
    PodCount since(PodCount earlier) {
        PodCount from = all < earlier.all ? START : earlier;
        double increase = all - from.all;
        return new PodCount(increase, Math.min(increase, Math.max(0, bad - from.bad)));
    }
}
