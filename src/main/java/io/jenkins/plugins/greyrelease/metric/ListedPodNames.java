package io.jenkins.plugins.greyrelease.metric;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The pod names of a StatefulSet or DaemonSet, by version. These names contain no hash, so only a pod's labels show its
 * version.
 *
 * @param hasOrdinals whether the app is a StatefulSet, whose pods have the same names in every cluster and version
 */
public record ListedPodNames(boolean hasOrdinals, Set<String> canary, Set<String> stable) {
    /** Limits the length of the queries that look at one version. */
    private static final int MAX_SAMPLE = 50;

    public ListedPodNames {
        canary = Set.copyOf(canary);
        stable = Set.copyOf(stable);
    }

    /** A pod that is in both lists was replaced between the two requests, and belongs to neither version for now. */
    boolean has(String name) {
        return canary.contains(name) != stable.contains(name);
    }

    /** Returns a regular expression for some pods of one version. */
    String sample(boolean isCanary) {
        return (isCanary ? canary : stable)
                .stream()
                        .sorted()
                        .limit(MAX_SAMPLE)
                        .map(name -> name.replace(".", "[.]"))
                        .collect(Collectors.joining("|", "(", ")"));
    }
}
