package io.jenkins.plugins.greyrelease.release.overview;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * The reason why a release is waiting.
 *
 * @param since the start of the wait; empty if unknown
 * @param text a human-readable description
 * @param detail the cluster-specific part of the text, without the cluster name
 */
public record Waiting(Reason reason, Optional<Instant> since, String text, String detail) {

    public Waiting(Reason reason, Optional<Instant> since, String text) {
        this(reason, since, text, text);
    }

    /** The kinds of wait, ordered from most to least relevant to the user. */
    public enum Reason {
        /** No process owns the release. */
        DRIVER,
        /** A cluster is unreachable. */
        CLUSTER,
        /** A user has to fix something, such as an edit by another client. */
        DECISION,
        /** Paused by a user or after a failure. */
        PAUSED,
        /** The cluster is frozen, or its release window is closed. */
        FREEZE,
        /** An approval is pending. */
        VOTE,
        CHECK,
        /** The canary is soaking at full size. */
        SOAK,
        ROLLBACK,
        /** The pods of a batch are starting. */
        PODS,
        /** All pods of a batch are serving. The check starts when the other clusters of the batch are ready too. */
        CHECK_TO_COME,
        /** The stable Deployment is adopting the canary's pods. */
        HANDOVER,
        /** The release is working on other clusters, and this cluster is waiting for its turn. */
        TURN;

        /** Returns the name of this reason in JSON output. */
        public String word() {
            return this == CHECK_TO_COME ? CHECK.word() : name().toLowerCase(Locale.ROOT);
        }
    }
}
