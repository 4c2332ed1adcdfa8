package io.jenkins.plugins.greyrelease.simulator.fault;

/** A target of fault injection: one simulated cluster, or the releases as a whole. */
public interface FaultTarget {

    /** The cluster's name, or an empty string if the target is the releases. */
    String cluster();

    /** Whether the fault applies to this target. */
    default boolean accepts(FaultSpec fault) {
        return !(fault instanceof FaultSpec.Operate)
                && !(fault instanceof FaultSpec.Elsewhere)
                && !(fault instanceof FaultSpec.Registry)
                && fault.when().cluster().map(cluster()::equals).orElse(true);
    }

    /**
     * Starts the fault immediately.
     *
     * @return an action that ends the fault; a no-op for a fault that cannot be undone, such as an external edit
     */
    Runnable begin(FaultSpec fault);
}
