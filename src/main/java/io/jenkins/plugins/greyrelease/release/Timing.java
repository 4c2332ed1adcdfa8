package io.jenkins.plugins.greyrelease.release;

import java.time.Duration;
import java.util.Optional;

/**
 * How long a release waits for pods, and watches them.
 *
 * @param minReady how long a pod must be ready to count; empty: the Deployment's own
 * @param progressDeadline how long a slice may take, more than zero
 * @param soak how long to watch at full size before the stable one goes
 */
public record Timing(Optional<Duration> minReady, Duration progressDeadline, Duration soak) {
    /** What holds if nothing is said. */
    public static final Timing DEFAULT = new Timing(Optional.empty(), Duration.ofMinutes(10), Duration.ZERO);

    /** The same with another time that a pod must be ready. */
    public Timing withMinReady(Optional<Duration> other) {
        return new Timing(other, progressDeadline, soak);
    }

    /** The same with another time for slices. */
    public Timing withProgressDeadline(Duration other) {
        return new Timing(minReady, other, soak);
    }

    /** The same with another time to watch. */
    public Timing withSoak(Duration other) {
        return new Timing(minReady, progressDeadline, other);
    }
}
