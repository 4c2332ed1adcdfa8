package io.jenkins.plugins.greyrelease.capacity;

/**
 * The total node capacity of a cluster, and the usage of all pods in the busiest hour of the week. Memory is in bytes.
 * A value of 0 means unknown.
 */
public record NodeUsage(double cores, double memory, double coresUsed, double memoryUsed) {
    static final NodeUsage UNKNOWN = new NodeUsage(0, 0, 0, 0);

    /** The typical memory per core in bytes, used if the node capacity is unknown. */
    private static final double DEFAULT_MEMORY_PER_CORE = 4.0 * (1L << 30);

    double memoryPerCore() {
        return cores > 0 && memory > 0 ? memory / cores : DEFAULT_MEMORY_PER_CORE;
    }
}
