package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Something that happened in a release.
 *
 * @param at wall clock
 * @param kind what sort
 * @param cluster where; empty: in the release as a whole
 * @param batch counted from 1; 0 where it has no batch
 * @param message the complete message
 * @param outcome of a release that has ended, a command or an approval; empty for other events
 */
public record ReleaseEvent(
        Instant at, Kind kind, Optional<String> cluster, int batch, Message message, String outcome) {

    /** An event with plain text and no outcome. */
    public ReleaseEvent(Instant at, Kind kind, Optional<String> cluster, int batch, String text) {
        this(at, kind, cluster, batch, Message.plain(text), "");
    }

    /** The English text. */
    public String text() {
        return message.text();
    }

    /** The same event with a function applied to its texts. */
    public ReleaseEvent map(UnaryOperator<String> change) {
        return new ReleaseEvent(at, kind, cluster, batch, message.map(change), outcome);
    }

    /** The sorts of events. */
    public enum Kind {
        /** Another release of the app is rolled back first. */
        SUPERSEDING,
        STARTED,
        ATTACHED,
        CLUSTER_STARTED,
        BATCH_STARTED,
        BATCH_REACHED,
        /** A check runs that takes its time. Only the records of the clusters have it. */
        CHECK_STARTED,
        CHECK_PASSED,
        /** The next batch may begin, though nothing was checked but that pods serve. */
        UNCHECKED,
        CHECK_FAILED,
        PAUSED,
        RESUMED,
        /** Somebody voted on a batch, or it was decided by votes. */
        APPROVAL,
        /** The answer to a command that another process wrote as a label. */
        ASKED,
        UNREACHABLE,
        REACHABLE,
        PROMOTING,
        ROLLING_BACK,
        ROLLED_BACK,
        SOAKING,
        FREEZE,
        THAW,
        HANDOVER,
        CLUSTER_DONE,
        /** Something that may go wrong later; the release goes on. */
        WARNING,
        WROTE,
        ENDED
    }
}
