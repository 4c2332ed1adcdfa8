package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import java.util.Optional;

/**
 * How many pods there may be while versions change.
 *
 * @param capacity whether stable shrinks as the canary grows
 * @param maxSurge a count or percentage as in a Deployment; empty: the Deployment's own
 * @param maxUnavailable likewise; empty: as the workload strategy decides
 */
public record PodLimits(Capacity capacity, Optional<String> maxSurge, Optional<String> maxUnavailable) {
    /** What holds if nothing is said. */
    public static final PodLimits DEFAULT = new PodLimits(Capacity.AUTO, Optional.empty(), Optional.empty());

    /** The same with another way to keep capacity. */
    public PodLimits withCapacity(Capacity other) {
        return new PodLimits(other, maxSurge, maxUnavailable);
    }

    /** The same with other limits. */
    public PodLimits withLimits(Optional<String> surge, Optional<String> unavailable) {
        return new PodLimits(capacity, surge, unavailable);
    }
}
