package io.jenkins.plugins.greyrelease.failover;

import java.util.List;

/**
 * How a failover ended.
 *
 * @param reason what went wrong, or is to be done yet; empty if nothing
 * @param plan what was planned; empty if nothing could be
 * @param moved apps that are where they should be, each as {@code shop/cart}
 * @param open apps that run where they should, and perhaps also in a cluster that does not answer
 */
public record FailoverResult(Outcome outcome, String reason, FailoverPlan plan, List<String> moved, List<String> open) {

    public FailoverResult {
        moved = List.copyOf(moved);
        open = List.copyOf(open);
    }

    /** How it ended. */
    public enum Outcome {
        DONE,
        /** Nothing was changed. */
        REFUSED,
        /** A cluster that is needed is unreachable. Nothing was changed. */
        UNREACHABLE,
        /** Some apps are still where they were. */
        FAILED,
        ABORTED,
        /** A cluster has to answer before it is done. */
        OPEN
    }
}
