package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.Pod;

/** Decides whether a pod may be evicted. This is where disruption budgets are enforced. */
@FunctionalInterface
public interface EvictionPolicy {

    /** Allows every eviction, as in a cluster without disruption budgets. */
    EvictionPolicy ALLOW_ALL = (api, pod) -> {};

    /**
     * Counts the eviction against the budget and returns normally if it is allowed.
     *
     * @throws io.jenkins.plugins.greyrelease.kube.KubeException TOO_MANY_REQUESTS if a budget forbids it, SERVER_ERROR
     *     if two budgets cover the pod
     */
    void admit(SimulatedApi api, Pod pod);
}
