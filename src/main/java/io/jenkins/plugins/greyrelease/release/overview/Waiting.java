package io.jenkins.plugins.greyrelease.release.overview;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * What a release waits for.
 *
 * @param reason the sort
 * @param since when it began to; empty: the clusters do not say
 * @param text in words
 * @param detail the part of the text that is about one cluster, as that cluster has it
 */
public record Waiting(Reason reason, Optional<Instant> since, String text, String detail) {

    public Waiting(Reason reason, Optional<Instant> since, String text) {
        this(reason, since, text, text);
    }

    /** What comes first concerns a person most. */
    public enum Reason {
        /** No process drives the release. */
        DRIVER,
        /** A cluster does not answer. */
        CLUSTER,
        /** A person has to put something right, such as an edit of somebody else. */
        DECISION,
        /** Somebody paused it, or a failure did. */
        PAUSED,
        /** People vote. */
        VOTE,
        CHECK,
        /** It is watched at full size. */
        SOAK,
        ROLLBACK,
        /** Pods of a batch start. */
        PODS,
        /** All pods of a batch serve. Its check begins when they do so in the other clusters of the batch too. */
        CHECK_TO_COME,
        /** The app's own Deployment takes over. */
        HANDOVER,
        /** Other clusters come first. */
        TURN;

        /** As JSON has it. */
        public String word() {
            return this == CHECK_TO_COME ? CHECK.word() : name().toLowerCase(Locale.ROOT);
        }
    }
}
