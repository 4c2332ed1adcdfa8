package io.jenkins.plugins.greyrelease.simulator.service;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/** The pods whose requests the simulated metric servers count. */
@FunctionalInterface
public interface MonitoredPods {
    /** @param namespace null for all namespaces */
    List<Pod> in(String namespace);

    /** See {@link PodLoads}. */
    default double load(Pod pod) {
        return 1;
    }

    /** The value of the cluster label in the pod's series, or empty if the series have no such label. */
    default String cluster(Pod pod) {
        return "";
    }
}
