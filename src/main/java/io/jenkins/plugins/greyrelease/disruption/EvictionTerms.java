package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Selector;
import java.time.Duration;
import java.util.Optional;

/**
 * Defines which pods a drain evicts, and how.
 *
 * @param dropData whether data in emptyDir volumes may be lost
 * @param force whether to evict pods without a controller
 * @param gracePeriod the termination grace period; if empty, each pod's own
 * @param selector pods that do not match stay on their nodes
 * @param agent the name of the Jenkins agent that the step itself holds, if any
 */
public record EvictionTerms(
        boolean dropData,
        boolean force,
        Optional<Duration> gracePeriod,
        LabelSelector selector,
        Optional<String> agent) {
    /** The default: all pods that can be evicted without data loss, with their own grace periods. */
    public static final EvictionTerms DEFAULT =
            new EvictionTerms(false, false, Optional.empty(), Selector.EVERYTHING, Optional.empty());

    /** Explains why an isolated pod must stay; empty if the pod is not isolated, or may be evicted anyway. */
    Optional<String> keepsIsolated(Pod pod) {
        return force
                        || DrainedPods.isTerminating(pod)
                        || DrainedPods.controller(pod).isPresent()
                ? Optional.empty()
                : IsolatedPod.read("", pod).map(IsolatedPod::drainProblem);
    }

    /** Returns a copy for a step that runs on this agent. */
    public EvictionTerms on(Optional<String> held) {
        return new EvictionTerms(dropData, force, gracePeriod, selector, held);
    }
}
