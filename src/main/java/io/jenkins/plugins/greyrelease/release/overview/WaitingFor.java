package io.jenkins.plugins.greyrelease.release.overview;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeMessages;
import io.jenkins.plugins.greyrelease.release.overview.Waiting.Reason;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Determines why a release is waiting in one of its locked clusters. The labels are authoritative, and the release
 * record adds timestamps, checks and votes. This class makes no API calls.
 */
final class WaitingFor {
    /** An event of one of these kinds shows that the release is no longer waiting for a user. */
    private static final Kind[] RESUMING_KINDS = {
        Kind.RESUMED, Kind.PROMOTING, Kind.ROLLING_BACK, Kind.ATTACHED, Kind.BATCH_STARTED, Kind.BATCH_REACHED
    };

    private final AppReading app;
    private final List<RecordedEvent> events;

    private WaitingFor(AppReading app) {
        this.app = app;
        this.events = app.events();
    }

    static Waiting in(AppReading app) {
        return new WaitingFor(app).now();
    }

    private Waiting now() {
        String label = Workloads.label(app.stable(), ReleaseLabels.PAUSED);
        Optional<PauseReason> pause = PauseReason.read(label);
        return edited().or(() -> pause.map(reason -> new Waiting(Reason.PAUSED, since(Kind.PAUSED), reason.describe())))
                .or(this::decision)
                .orElseGet(this::phase);
    }

    /**
     * Detects an outside edit of the pod template by comparing hashes. The edit is therefore shown even if the
     * release's owner has not noticed it yet, or if no process owns the release.
     */
    private Optional<Waiting> edited() {
        HasMetadata stable = app.stable();
        String known = Workloads.label(stable, ReleaseLabels.TEMPLATE);
        // The deploy tool of a held workload applies the new template, and in a rollback the old one.
        boolean isByTool =
                HoldState.of(stable) == HoldState.OPEN || HoldState.of(stable) != HoldState.NONE && rollsBack();
        if (isByTool || known.isEmpty() || TemplateHash.matches(known, WorkloadFields.template(stable))) {
            return Optional.empty();
        }
        List<String> before = events.stream()
                .flatMap(each -> ReleaseStartDetails.in(each).stream())
                .map(ReleaseStartDetails::from)
                .filter(from -> !from.isEmpty())
                .reduce((first, last) -> last)
                .orElse(List.of());
        List<String> now = new ArrayList<>(PodImages.of(WorkloadFields.template(stable)));
        now.removeAll(before);
        boolean image = !before.isEmpty() && !now.isEmpty();
        return Optional.of(new Waiting(
                Reason.DECISION,
                last(Kind.PAUSED).map(RecordedEvent::at),
                (image ? "the image" : "the pod template") + " of " + Workloads.named(stable) + " was changed"
                        + (image ? " to " + String.join(", ", now) : "")
                        + " outside the release. To resume the release, revert the change. Alternatively, roll back"));
    }

    /** Detects that the release has paused in this cluster, and needs a user to act or a freeze to end. */
    private Optional<Waiting> decision() {
        return last(Kind.PAUSED)
                .filter(stop ->
                        last(RESUMING_KINDS).filter(on -> isAfter(on, stop)).isEmpty())
                .map(stop -> new Waiting(
                        FreezeMessages.isWaiting(stop.message()) ? Reason.FREEZE : Reason.DECISION,
                        Optional.of(stop.at()),
                        stop.text()));
    }

    private boolean rollsBack() {
        return ReleasePhase.of(Workloads.label(app.stable(), ReleaseLabels.PHASE)) == ReleasePhase.BACK
                || Workloads.rollsBackEverywhere(app.stable());
    }

    private Waiting phase() {
        HasMetadata stable = app.stable();
        ReleasePhase phase = ReleasePhase.of(Workloads.label(stable, ReleaseLabels.PHASE));
        if (rollsBack()) {
            String reason = last(Kind.ROLLING_BACK)
                    .map(each -> ": " + each.message().arg(0))
                    .orElse("");
            return new Waiting(Reason.ROLLBACK, since(Kind.ROLLING_BACK), "rolling back" + reason);
        }
        FinishStep step = FinishStep.of(Workloads.label(stable, ReleaseLabels.STEP));
        if (step == FinishStep.DONE
                && !Workloads.label(stable, ReleaseLabels.GROUP).isEmpty()) {
            return new Waiting(
                    Reason.TURN, Optional.empty(), "running the new version, and locked until the group ends");
        }
        if (phase == ReleasePhase.PROMOTE) {
            boolean started = !app.kind().updatesInPlace() && step != FinishStep.NONE;
            return started
                    ? new Waiting(
                            Reason.HANDOVER,
                            since(Kind.HANDOVER),
                            "handing the new pods over to " + Workloads.named(stable))
                    : new Waiting(Reason.PODS, since(Kind.PROMOTING), "promoted: updating all pods to the new version");
        }
        return forward();
    }

    private Waiting forward() {
        int batch = app.batch();
        if (batch == 0
                && HoldState.of(app.stable()) != HoldState.NONE
                && last(Kind.CLUSTER_STARTED).isPresent()) {
            return new Waiting(
                    Reason.PODS,
                    since(Kind.CLUSTER_STARTED),
                    app.kind().updatesInPlace()
                            ? "applying the new version to the held workloads"
                            : "applying the new version to the paused Deployments");
        }
        if (batch == 0) {
            return new Waiting(Reason.TURN, Optional.empty(), "locked, waiting for the release to reach this cluster");
        }
        String name = "batch " + batch + totalSuffix();
        Optional<RecordedEvent> last = last(
                Kind.BATCH_STARTED,
                Kind.BATCH_REACHED,
                Kind.CHECK_STARTED,
                Kind.APPROVAL,
                Kind.CHECK_PASSED,
                Kind.UNCHECKED,
                Kind.SOAKING);
        Optional<Instant> since = last.map(RecordedEvent::at);
        if (last.filter(each -> each.is(Kind.SOAKING)).isPresent()) {
            return new Waiting(Reason.SOAK, since, last.get().text());
        }
        // Compare the batch numbers. Events reach the release record a few seconds late, so the newest recorded check
        // may belong to the previous batch.
        boolean checks =
                last(Kind.CHECK_STARTED).filter(each -> each.batch() >= batch).isPresent();
        if (checks
                && last.filter(each -> each.is(Kind.CHECK_STARTED, Kind.APPROVAL))
                        .isPresent()) {
            return vote(name, last.get())
                    .orElseGet(() -> new Waiting(Reason.CHECK, since(Kind.CHECK_STARTED), "check of " + name));
        }
        boolean reached = Workloads.number(app.stable(), ReleaseLabels.REACHED, 0) >= batch;
        return reached
                ? new Waiting(Reason.CHECK_TO_COME, since(Kind.BATCH_REACHED), "check of " + name)
                : new Waiting(Reason.PODS, since(Kind.BATCH_STARTED), "pods of " + name);
    }

    /**
     * Detects a pending approval. An approval is pending if its newest record entry has the outcome "open" or reports
     * an individual vote.
     */
    private Optional<Waiting> vote(String batch, RecordedEvent last) {
        if (!last.is(Kind.APPROVAL)
                || !last.line()
                        .path("approval")
                        .path("outcome")
                        .path("name")
                        .asText("open")
                        .equals("open")) {
            return Optional.empty();
        }
        Optional<JsonNode> asked = events.stream()
                .filter(each -> each.is(Kind.APPROVAL))
                .map(each -> each.line().path("approval"))
                .filter(each -> each.has("asked"))
                .reduce((first, second) -> second);
        List<String> approvers = new ArrayList<>();
        asked.ifPresent(each -> each.path("rules").path("approvers").forEach(who -> approvers.add(who.asText())));
        return Optional.of(new Waiting(
                Reason.VOTE,
                asked.map(each -> Instant.parse(each.path("asked").asText())).or(() -> Optional.of(last.at())),
                "approval of " + batch + (approvers.isEmpty() ? "" : " by " + String.join(", ", approvers))));
    }

    /** Returns a suffix such as {@code of 3}, if the record has the number of batches. */
    private String totalSuffix() {
        return events.stream()
                .flatMap(each -> ReleaseStartDetails.in(each).stream())
                .map(ReleaseStartDetails::batches)
                .filter(count -> count > 0)
                .reduce((first, last) -> last)
                .map(count -> " of " + count)
                .orElse("");
    }

    private Optional<Instant> since(Kind kind) {
        return last(kind).map(RecordedEvent::at);
    }

    private Optional<RecordedEvent> last(Kind... kinds) {
        return events.stream().filter(each -> each.is(kinds)).reduce((first, last) -> last);
    }

    private boolean isAfter(RecordedEvent one, RecordedEvent other) {
        return events.lastIndexOf(one) > events.lastIndexOf(other);
    }
}
