package io.jenkins.plugins.greyrelease.picture;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.compat.StoredSentences;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * An event that is drawn as a line on the charts.
 *
 * @param at the time since the start of the chart
 * @param cluster the affected cluster, or null for the whole fleet
 * @param text a human-readable description
 * @param coded the description as a translatable message; null if the text has no message code, as in timelines that
 *     were saved by earlier plugin versions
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

    /** Returns the description of the mark as a {@link Message}. */
    public Message message() {
        return coded == null ? Message.plain(text) : coded;
    }

    /** Describes the mark for a page, as the kind's title followed by the text. */
    public String describe() {
        return say("page.mark", "{0}: {1}", kind.title, message());
    }

    /** Returns the batch number if this mark is of kind {@link Kind#BATCH}. */
    public Optional<String> batch() {
        if (coded == null) {
            return StoredSentences.batchNumber(text);
        }
        Message start = coded.code().equals("group.member") ? coded.arg(1) : coded;
        return Optional.of(start.arg(0).text());
    }

    /** The types of marks. */
    public enum Kind {
        /** A release starts, or resumes after the process that ran it has exited. */
        RELEASE(Message.of("page.mark.release", "Release")),
        /** A batch starts. */
        BATCH(Message.of("page.mark.batch", "Batch")),
        /** An approval was requested or answered. In a rehearsal, the answer is simulated. */
        APPROVAL(Message.of("page.mark.approval", "Approval")),
        /** A rehearsal injected a fault. */
        FAULT(Message.of("page.mark.fault", "Fault")),
        /** A batch passed its check. */
        CHECK(Message.of("page.mark.check", "Check passed")),
        /** A batch failed its check, or the pods of the batch failed. */
        CHECK_FAILED(Message.of("page.mark.check-failed", "Check failed")),
        /** The release is paused. */
        PAUSE(Message.of("page.mark.pause", "Paused")),
        /** The release resumes. */
        RESUME(Message.of("page.mark.resume", "Resumed")),
        /** The release starts to roll back. */
        ROLLBACK(Message.of("page.mark.rollback", "Rollback")),
        /** The canary's ReplicaSet is handed over to the stable Deployment. */
        HANDOVER(Message.of("page.mark.handover", "Hand-over")),
        /** The release pauses the app's autoscaler. */
        FREEZE(Message.of("page.mark.freeze", "Autoscaler frozen")),
        /** The release restores the app's autoscaler. */
        THAW(Message.of("page.mark.thaw", "Autoscaler restored")),
        /** Anything else. */
        NOTE(Message.of("page.mark.note", "Note"));

        private final Message title;

        Kind(Message title) {
            this.title = title;
        }

        /** The display name. */
        public String title() {
            return title.shown();
        }
    }

    /**
     * Returns the mark for a release event, or empty if the event is not shown on charts. Keeps only the first line of
     * the event's message. The other lines can contain a table, which is readable only in a log.
     *
     * @param at the time since the start of the chart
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

    /** Whether this mark belongs on the chart of the cluster with this name. */
    public boolean concerns(String name) {
        return cluster == null || cluster.equals(name);
    }
}
