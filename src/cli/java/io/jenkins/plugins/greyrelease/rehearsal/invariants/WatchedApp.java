package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import java.time.Duration;

/**
 * An app whose release is watched, with the limits of that release.
 *
 * @param name the name of the Deployment
 * @param maxUnavailable a number of pods or a percentage of the desired count, as in a Deployment
 * @param minReady how long a pod must be ready to count as available
 */
public record WatchedApp(String namespace, String name, String maxUnavailable, Duration minReady) {

    /**
     * The minimum number of pods that must be available. With 10 desired pods and a maxUnavailable of 25 %, this is 10
     * - 2 = 8.
     */
    int minAvailable(int desired) {
        int missing = maxUnavailable.endsWith("%")
                ? Integer.parseInt(maxUnavailable.substring(0, maxUnavailable.length() - 1)) * desired / 100
                : Integer.parseInt(maxUnavailable);
        return Math.max(0, desired - missing);
    }
}
