package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Selector;
import java.time.Duration;
import java.util.Optional;

/**
 * Which pods a drain evicts, and how.
 *
 * @param dropData whether data in emptyDir volumes may be lost
 * @param force whether to evict pods that no controller creates again
 * @param gracePeriod how long they have to end; empty: as each pod says
 * @param selector all others stay on their nodes
 * @param agent name of Jenkins' agent that the step itself holds; empty: none
 */
public record EvictionTerms(
        boolean dropData,
        boolean force,
        Optional<Duration> gracePeriod,
        LabelSelector selector,
        Optional<String> agent) {
    /** All pods that lose nothing, in their own time. */
    public static final EvictionTerms USUAL =
            new EvictionTerms(false, false, Optional.empty(), Selector.EVERYTHING, Optional.empty());

    /** Explains why an isolated pod must stay; empty if the pod is not isolated, or may be evicted anyway. */
    Optional<String> keepsIsolated(Pod pod) {
        return force || DrainedPods.leaving(pod) || DrainedPods.controller(pod).isPresent()
                ? Optional.empty()
                : IsolatedPod.read("", pod).map(IsolatedPod::drainProblem);
    }

    /** The same for a step that runs on this agent. */
    public EvictionTerms on(Optional<String> held) {
        return new EvictionTerms(dropData, force, gracePeriod, selector, held);
    }
}
