package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.List;

/** The next step in moving one app between clusters. */
sealed interface MoveStep {

    /**
     * One write, which succeeds only if the object still has the resourceVersion of {@code seen}.
     *
     * @param message a line for the log; empty if the write is not logged
     */
    record Write<T extends HasMetadata>(Purpose purpose, String cluster, Kind<T> kind, T seen, T wanted, String message)
            implements MoveStep {

        /**
         * Returns a key for comparing writes. Two writes have equal keys if they make the same change to the same
         * object.
         */
        List<Object> effect() {
            return List.of(cluster, kind, wanted.getMetadata().getLabels(), message);
        }
    }

    /** Wait, and then read the clusters again. */
    record Wait(Cause cause, String message) implements MoveStep {}

    /** Have this release rolled back, and then read the clusters again. */
    record RollBack(WaitingRelease release) implements MoveStep {}

    /** The move has ended, because it is complete or cannot continue. */
    record End(Ending ending, String message) implements MoveStep {}

    /** The purpose of a write. */
    enum Purpose {
        /**
         * Changes only the labels that show which failover run is moving the pods. This write needs no Lease, because
         * an older, superseded failover run might still hold the Lease.
         */
        CLAIM,
        /** Starts or keeps pods in the target cluster. */
        RAISE,
        /** Removes pods from the source cluster, or prepares their removal. */
        LOWER,
        /**
         * Removes the labels that show which failover run is moving the pods. This happens at the end of a move. Once
         * cleanup has begun, the move makes no writes for any other purpose.
         */
        CLEAN_UP
    }

    /** The cause of a wait. */
    enum Cause {
        RELEASE,
        /** The target cluster does not have enough available pods yet. */
        PODS,
        /**
         * The new pods are available. The move is waiting for traffic to be switched and for the {@code hold} duration
         * to pass.
         */
        HOLD
    }

    /** The outcome of moving an app. */
    enum Ending {
        DONE,
        /**
         * The pods run in the target cluster, but the source cluster is shut down. When the source cluster is reachable
         * again, the app must still be scaled down there.
         */
        OPEN,
        /** A newer failover run has taken over the move of this app. */
        SUPERSEDED,
        /** The move has failed or was stopped. */
        INCOMPLETE
    }
}
