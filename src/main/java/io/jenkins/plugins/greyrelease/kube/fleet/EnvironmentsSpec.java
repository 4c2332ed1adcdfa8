package io.jenkins.plugins.greyrelease.kube.fleet;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An administrator's permission to create test environments in a cluster, and their limits.
 *
 * @param prefix the start of the name of each environment's namespace
 * @param quota the hard limits of each environment's ResourceQuota
 * @param maxCount the maximum number of environments in the cluster
 * @param maxKeep the maximum time for which an environment is kept after its build
 * @param clusterDomain the DNS domain of the cluster's Services
 */
public record EnvironmentsSpec(
        String prefix, SortedMap<String, String> quota, int maxCount, Duration maxKeep, String clusterDomain) {

    /** The settings of a cluster in a rehearsal that has no fleet. The optional settings have these defaults. */
    public static final EnvironmentsSpec DEFAULT =
            new EnvironmentsSpec("env-", new TreeMap<>(Map.of("pods", "50")), 20, Duration.ofDays(3), "cluster.local");

    public EnvironmentsSpec {
        quota = Collections.unmodifiableSortedMap(new TreeMap<>(quota));
    }
}
