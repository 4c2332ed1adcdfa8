package io.jenkins.plugins.greyrelease.release.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.CommandResponse;
import io.jenkins.plugins.greyrelease.release.state.GroupDetails;
import io.jenkins.plugins.greyrelease.release.state.LaneDetails;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.version.RolledBackVersion;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Publishes events to {@link ReleaseHooks} and to the records of the clusters in which the release has started.
 *
 * <p>Confined to the release's executor.
 */
final class EventPublisher {
    private static final Set<Kind> SHOWN_TO_VOTERS = EnumSet.of(
            Kind.BATCH_STARTED,
            Kind.BATCH_REACHED,
            Kind.CHECK_PASSED,
            Kind.UNCHECKED,
            Kind.CHECK_FAILED,
            Kind.WARNING,
            Kind.UNREACHABLE);
    private static final int MAX_RECENT_EVENTS = 400;

    private final Scheduler scheduler;
    private final ReleaseHooks hooks;
    private final ReleaseLog log;
    private final boolean isRollback;
    private final Map<String, ReleaseRecord> records = new TreeMap<>();
    private String release = "";

    private volatile List<ReleaseEvent> recentEvents = List.of();

    EventPublisher(Scheduler scheduler, ReleaseHooks hooks, ReleaseLog log, boolean isRollback) {
        this.isRollback = isRollback;
        this.scheduler = scheduler;
        this.hooks = hooks;
        this.log = log;
    }

    /** Adds this cluster's record to the recipients of events. */
    void addRecord(String newRelease, String cluster, ReleaseRecord record) {
        release = newRelease;
        records.putIfAbsent(cluster, record);
    }

    /** Flushes and drops the current records. Call before the release is reopened with new records. */
    void reset() {
        startFlush();
        records.clear();
    }

    /**
     * Starts flushing the release records and does not wait for the writes. Called when this process stops running the
     * release.
     */
    void startFlush() {
        records.values().forEach(ReleaseRecord::writeBuffered);
    }

    /** Publishes an event of the release as a whole. */
    void publish(Kind kind, String text) {
        publishMessage(kind, Message.plain(text));
    }

    /** Publishes an event of the release as a whole. */
    void publishMessage(Kind kind, Message message) {
        ReleaseEvent event = new ReleaseEvent(scheduler.now(), kind, Optional.empty(), 0, message, "");
        dispatch(event);
        records.values().forEach(record -> record.note(release, event));
    }

    /**
     * Publishes the end of the release.
     *
     * @param rolledBackVersion given a cluster name, returns the details of the version that was rolled back in that
     *     cluster, if any
     */
    void end(ReleaseResult result, Message reason, Function<String, Optional<ObjectNode>> rolledBackVersion) {
        // If a user requested a rollback and it succeeded, report "RESTORED". The word "RELEASED" would suggest that
        // the rollback had not happened.
        Object word = isRollback && result.outcome() == Outcome.RELEASED ? "RESTORED" : result.outcome();
        Message message = reason.text().isEmpty()
                ? Message.of("event.ended-without-reason", "release {0}: {1}", result.release(), word)
                : Message.of("event.ended", "release {0}: {1}: {2}", result.release(), word, reason);
        ReleaseEvent event = new ReleaseEvent(
                scheduler.now(),
                Kind.ENDED,
                Optional.empty(),
                0,
                message,
                result.outcome().id());
        dispatch(event);
        records.forEach((cluster, record) ->
                record.note(release, event, RolledBackVersion.KEY, rolledBackVersion.apply(cluster)));
    }

    /** Publishes the end of a release that this process has not started. */
    void endBeforeStart(Outcome outcome, Message reason) {
        publishMessage(
                Kind.ENDED,
                outcome == Outcome.OPEN
                        ? Message.of("event.left-open", "left unfinished: {0}", reason)
                        : Message.of("event.refused", "rejected: {0}", reason));
    }

    /** Publishes an event in one cluster. Batch 0 means no batch. */
    void publishText(Kind kind, String cluster, int batch, String text) {
        emit(kind, cluster, batch, Message.plain(text));
    }

    /** Rewords a message about the "new version", because the target of a rollback is an earlier version. */
    private static Message forRollback(Message message) {
        if (message.code().equals("event.runs-new")) {
            return Message.of("event.runs-restored", "{0} is running the restored version", message.arg(0));
        }
        if (!message.arg(2).code().equals("status.new")) {
            return message;
        }
        Message restored = Message.of("status.version-kind-restored", "restored");
        return switch (message.code()) {
            case "status.adopted" ->
                Message.of(
                        "status.adopted",
                        "unpausing Deployment {0} and removing the labels of release {1}: the app now runs the {2} version",
                        message.arg(0),
                        message.arg(1),
                        restored);
            case "status.cleaned" ->
                Message.of(
                        "status.cleaned",
                        "removing the labels of release {0} from Deployment {1}: the app now runs the {2} version",
                        message.arg(0),
                        message.arg(1),
                        restored);
            default -> message;
        };
    }

    /** Publishes an event in one cluster. Batch 0 means no batch. */
    void emit(Kind kind, String cluster, int batch, Message message) {
        Message shown = isRollback ? forRollback(message) : message;
        ReleaseEvent event = new ReleaseEvent(scheduler.now(), kind, Optional.of(cluster), batch, shown, "");
        if (SHOWN_TO_VOTERS.contains(kind)) {
            List<ReleaseEvent> all = new ArrayList<>(recentEvents);
            all.add(event);
            recentEvents = List.copyOf(all.subList(Math.max(0, all.size() - MAX_RECENT_EVENTS), all.size()));
        }
        dispatch(event);
        // Do not record individual writes. They would fill the release record, and other events already report their
        // results.
        if (kind != Kind.WROTE && records.containsKey(cluster)) {
            records.get(cluster).note(release, event);
        }
    }

    /** Publishes the start of the release in a cluster. */
    void clusterStarted(String cluster, String text, ReleaseStartDetails startDetails) {
        ReleaseEvent event = new ReleaseEvent(scheduler.now(), Kind.CLUSTER_STARTED, Optional.of(cluster), 0, text);
        dispatch(event);
        recordStart(cluster, event, startDetails);
    }

    /** Records that a group has locked a member. The record then leads from that member to all others. */
    void memberLocked(String cluster, ReleaseSpec spec) {
        spec.memberOf().filter(any -> records.containsKey(cluster)).ifPresent(layout -> {
            GroupDetails group = new GroupDetails(layout.groupId(release, spec.app()), layout);
            ReleaseEvent event = new ReleaseEvent(
                    scheduler.now(), Kind.STARTED, Optional.of(cluster), 0, "locked by " + group.describe());
            records.get(cluster)
                    .note(
                            release,
                            event,
                            GroupDetails.KEY,
                            Optional.of(LaneDetails.added(group.json(), spec.traffic())));
        });
    }

    /** Records details that replace those of {@link #clusterStarted}. */
    void correctStart(String cluster, ReleaseStartDetails startDetails) {
        recordStart(
                cluster,
                new ReleaseEvent(
                        scheduler.now(),
                        Kind.WROTE,
                        Optional.of(cluster),
                        0,
                        "the new version has been applied: " + String.join(", ", startDetails.to())),
                startDetails);
    }

    private void recordStart(String cluster, ReleaseEvent event, ReleaseStartDetails startDetails) {
        if (records.containsKey(cluster)) {
            records.get(cluster).note(release, event, ReleaseStartDetails.KEY, Optional.of(startDetails.json()));
        }
    }

    /**
     * Records that the check of a wave is running, so that a user who inspects the clusters sees what the release is
     * waiting for.
     */
    void checkStarted(Wave wave) {
        String text = "running the check of batch " + wave.batch() + " of " + wave.batches();
        wave.targets().stream()
                .map(Wave.Target::cluster)
                .filter(records::containsKey)
                .forEach(cluster -> records.get(cluster)
                        .note(
                                release,
                                new ReleaseEvent(
                                        scheduler.now(),
                                        Kind.CHECK_STARTED,
                                        Optional.of(cluster),
                                        wave.batch(),
                                        text)));
    }

    /** Publishes the response to a command that another process sent by setting a label. */
    void commandAnswered(String cluster, String label, CommandResponse response) {
        ReleaseEvent event = new ReleaseEvent(
                scheduler.now(), Kind.ASKED, Optional.of(cluster), 0, response.message(label), response.outcome());
        dispatch(new ReleaseEvent(
                event.at(), Kind.ASKED, event.cluster(), 0, response.logMessage(label), response.outcome()));
        if (records.containsKey(cluster)) {
            records.get(cluster).note(release, event, CommandResponse.KEY, Optional.of(response.json()));
        }
    }

    private void dispatch(ReleaseEvent event) {
        log.event(event);
        hooks.event(event);
    }

    /** Publishes a vote on a batch. Clusters in which the release has not started are skipped. */
    void approval(Release.ApprovalNote note) {
        note.clusters().stream().filter(records::containsKey).forEach(cluster -> {
            ReleaseEvent event = new ReleaseEvent(
                    scheduler.now(), Kind.APPROVAL, Optional.of(cluster), note.batch(), note.message(), note.outcome());
            hooks.event(event);
            records.get(cluster).note(release, event, Optional.of(note.json()));
        });
    }

    /** See {@link Release#soFar}. Thread-safe. */
    List<ReleaseEvent> soFar() {
        return recentEvents;
    }

    /**
     * Returns a message that states who stopped the release and when. The message also gives the {@code onAbort}
     * setting.
     */
    Message stopped(Message who, ReleaseSpec spec) {
        return Message.of(
                "release.aborted-at",
                "{0} at {1} ('onAbort' is {2})",
                who,
                scheduler.now().truncatedTo(ChronoUnit.SECONDS),
                ReleaseCommands.optionValue(spec.failures().onAbort()));
    }

    /** Returns the reason for a rejected or aborted verdict. */
    Message failureReason(ReleaseHooks.Verdict verdict, ReleaseSpec spec) {
        if (verdict instanceof ReleaseHooks.Verdict.Rejected rejected) {

            return Message.plain(rejected.reason());
        }
        return stopped(((ReleaseHooks.Verdict.Aborted) verdict).message(), spec);
    }

    /**
     * Returns the release's failure message for a failed check. Also registers the message for redaction, so that the
     * check's error text does not appear in the administrators' log.
     */
    Message checkFailed(int batch, String cluster, Message reason) {
        Message failure =
                Message.of("release.check-failed", "check of batch {0} in {1} failed: {2}", batch, cluster, reason);
        log.redact(failure);
        return failure;
    }

    /** Completes when all records have been written, or when the attempts to write them have been abandoned. */
    CompletableFuture<Void> flush() {
        return CompletableFuture.allOf(
                records.values().stream().map(ReleaseRecord::flush).toArray(CompletableFuture<?>[]::new));
    }
}
