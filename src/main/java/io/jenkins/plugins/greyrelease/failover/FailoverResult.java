package io.jenkins.plugins.greyrelease.failover;

import java.util.List;

/**
 * The result of a failover.
 *
 * @param reason what failed or remains to be done; empty if the failover is complete
 * @param plan empty if planning was not possible
 * @param moved the apps that are in their destination, each as {@code shop/cart}
 * @param open the apps that run in their destination, and possibly also in an unreachable cluster
 */
public record FailoverResult(Outcome outcome, String reason, FailoverPlan plan, List<String> moved, List<String> open) {

    public FailoverResult {
        moved = List.copyOf(moved);
        open = List.copyOf(open);
    }

    public enum Outcome {
        DONE,
        /** Nothing was changed. */
        REFUSED,
        /** A cluster that is needed is unreachable. Nothing was changed. */
        UNREACHABLE,
        /** Some apps have not moved. */
        FAILED,
        ABORTED,
        /** The failover cannot complete until an unreachable cluster is reachable again. */
        OPEN
    }
}
