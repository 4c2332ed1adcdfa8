package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.List;

/** The next step for one app. */
sealed interface MoveStep {

    /**
     * One write, guarded by the resourceVersion of {@code seen}.
     *
     * @param message a line for the log; empty if the write needs none
     */
    record Write<T extends HasMetadata>(Purpose purpose, String cluster, Kind<T> kind, T seen, T wanted, String message)
            implements MoveStep {

        /** A key that is equal for writes that make the same change to the same object. */
        List<Object> effect() {
            return List.of(cluster, kind, wanted.getMetadata().getLabels(), message);
        }
    }

    /** Read again later. */
    record Wait(Cause cause, String message) implements MoveStep {}

    /** Nothing is left to do, or nothing can be done. */
    record End(Ending ending, String message) implements MoveStep {}

    /** The purpose of a write. */
    enum Purpose {
        /** Changes only claims. The write needs no lock, because the run that it supersedes may hold the lock. */
        CLAIM,
        /** Starts or keeps pods in the receiver. */
        RAISE,
        /** Removes pods from the giver, or prepares their removal. */
        LOWER,
        /** Removes the claims. After the first such write, only clean-up writes follow. */
        CLEAN_UP
    }

    /** The cause of a wait. */
    enum Cause {
        RELEASE,
        /** The receiver does not have the required pods available. */
        PODS,
        /** The pods are available. Traffic has to be switched, and the hold has to end. */
        HOLD
    }

    /** The outcome of moving an app. */
    enum Ending {
        DONE,
        /** The pods run in the receiver. The giver is shut down, and must be scaled down when it is reachable again. */
        OPEN,
        /** Another run has taken the app over. */
        SUPERSEDED,
        /** The move has failed or was stopped. */
        INCOMPLETE
    }
}
