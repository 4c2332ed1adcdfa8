package io.jenkins.plugins.greyrelease.picture;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.compat.StoredSentences;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * Something worth a line on the charts.
 *
 * @param at since the drawing's zero
 * @param cluster where, or null for the whole fleet
 * @param kind what it was
 * @param text for people
 * @param coded the same text as a message; null if it has no code, as in the timelines of earlier versions
 */
public record Mark(
        Duration at,
        String cluster,
        Kind kind,
        String text,
        @JsonInclude(JsonInclude.Include.NON_NULL) Message coded) {

    /** A mark with plain text. */
    public Mark(Duration at, String cluster, Kind kind, String text) {
        this(at, cluster, kind, text, null);
    }

    /** The text as a message. */
    public Message message() {
        return coded == null ? Message.plain(text) : coded;
    }

    /** The number of the batch, for a mark of kind {@link Kind#BATCH}. */
    public Optional<String> batch() {
        return coded == null
                ? StoredSentences.batchNumber(text)
                : Optional.of(coded.arg(0).text());
    }

    /** What a mark speaks of. */
    public enum Kind {
        /** A release begins, or goes on after its process died. */
        RELEASE("Release"),
        /** A batch begins. */
        BATCH("Batch"),
        /** Somebody, or a rehearsal in their place, was asked or answered. */
        APPROVAL("Approval"),
        /** A rehearsal broke something on purpose. */
        FAULT("Fault"),
        /** The block of a batch ended well. */
        CHECK("Check passed"),
        /** The block of a batch, or its pods, failed. */
        CHECK_FAILED("Check failed"),
        /** The release holds. */
        PAUSE("Paused"),
        /** The release goes on. */
        RESUME("Resumed"),
        /** The release begins to roll back. */
        ROLLBACK("Rollback"),
        /** The canary's ReplicaSet goes to the stable Deployment. */
        HANDOVER("Hand-over"),
        /** The autoscaler is held still. */
        FREEZE("Autoscaler frozen"),
        /** The autoscaler works again. */
        THAW("Autoscaler restored"),
        /** Anything else. */
        NOTE("Note");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        /** The kind for people. */
        public String title() {
            return title;
        }
    }

    /**
     * An event of a release, if it is worth a mark: its first line, since a table that follows is for the log.
     *
     * @param at when, from the drawing's zero
     */
    public static Optional<Mark> of(ReleaseEvent event, Duration at) {
        Message line = event.message().map(text -> text.lines().findFirst().orElse(""));
        return kind(event.kind())
                .map(kind -> new Mark(
                        at,
                        event.cluster().orElse(null),
                        kind,
                        line.text(),
                        line.code().isEmpty() ? null : line));
    }

    private static Optional<Kind> kind(ReleaseEvent.Kind kind) {
        return switch (kind) {
            case STARTED, ATTACHED -> Optional.of(Kind.RELEASE);
            case BATCH_STARTED -> Optional.of(Kind.BATCH);
            case CHECK_PASSED -> Optional.of(Kind.CHECK);
            case CHECK_FAILED -> Optional.of(Kind.CHECK_FAILED);
            case PAUSED, UNREACHABLE -> Optional.of(Kind.PAUSE);
            case RESUMED, REACHABLE -> Optional.of(Kind.RESUME);
            case ROLLING_BACK, SUPERSEDING -> Optional.of(Kind.ROLLBACK);
            case HANDOVER -> Optional.of(Kind.HANDOVER);
            case FREEZE -> Optional.of(Kind.FREEZE);
            case THAW -> Optional.of(Kind.THAW);
            case PROMOTING, APPROVAL -> Optional.of(Kind.APPROVAL);
            case ROLLED_BACK, UNCHECKED, SOAKING, CLUSTER_DONE, WARNING -> Optional.of(Kind.NOTE);
            case CLUSTER_STARTED, BATCH_REACHED, CHECK_STARTED, ASKED, WROTE, ENDED -> Optional.empty();
        };
    }

    /** Whether this mark belongs on the chart of {@code name}. */
    public boolean concerns(String name) {
        return cluster == null || cluster.equals(name);
    }
}
