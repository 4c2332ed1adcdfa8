package io.jenkins.plugins.greyrelease.simulator.service;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.List;
import java.util.Optional;

/** Supplies the pods for which the simulated metrics servers report request counts. */
@FunctionalInterface
public interface MonitoredPods {
    /** @param namespace null for all namespaces */
    List<Pod> in(String namespace);

    /**
     * Returns the current usage of nodes or pods, in the format of the metrics API.
     *
     * @param cluster empty for all clusters
     */
    default List<GenericKubernetesResource> usage(Optional<String> cluster, Kind<GenericKubernetesResource> kind) {
        return List.of();
    }

    /** Returns the pod's traffic load, where 1 is the normal load. See {@link PodLoads}. */
    default double load(Pod pod) {
        return 1;
    }

    /**
     * Returns the value of the cluster label in the pod's time series, or an empty string if that label is not used.
     */
    default String cluster(Pod pod) {
        return "";
    }
}
