package io.jenkins.plugins.greyrelease.metric;

/**
 * The request counts of both versions over the same period.
 *
 * @param canary requests served by the new version
 * @param canaryBad failed or slow requests of the new version
 * @param stable requests served by the old version
 * @param stableBad failed or slow requests of the old version
 */
public record VersionCounts(long canary, long canaryBad, long stable, long stableBad) {
    public static final VersionCounts NONE = new VersionCounts(0, 0, 0, 0);

    /** The counts of a single pod. */
    static VersionCounts of(CountedPod pod, PodCount count) {
        long all = Math.round(count.all());
        long bad = Math.round(count.bad());
        return pod.canary() ? new VersionCounts(all, bad, 0, 0) : new VersionCounts(0, 0, all, bad);
    }

    public VersionCounts plus(VersionCounts other) {
        return new VersionCounts(
                canary + other.canary, canaryBad + other.canaryBad, stable + other.stable, stableBad + other.stableBad);
    }
}
