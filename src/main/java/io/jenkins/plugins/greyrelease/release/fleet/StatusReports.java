package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a {@link ReleaseStatus}. The methods read only immutable and volatile values, so they are thread-safe and
 * never block.
 */
final class StatusReports {
    private StatusReports() {}

    /** Returns the status of a release that has changed nothing. */
    static ReleaseStatus before(ReleaseSpec spec, Phase phase, Message state) {
        Message progress = Message.of("status.not-begun", "not started");
        Message change = PlanBinding.describe(PlanBinding.change(spec.change()));
        return new ReleaseStatus(
                "",
                spec.app(),
                spec.namespace(),
                (change.args().isEmpty() ? change : change.arg(0)).text(),
                phase,
                state.text(),
                spec.clusters().stream()
                        .map(cluster -> new ClusterStatus(
                                cluster,
                                0,
                                0,
                                0,
                                0,
                                0,
                                0,
                                0,
                                ClusterPhase.NOT_BEGUN,
                                progress.text(),
                                false,
                                null,
                                progress))
                        .toList(),
                state);
    }

    /** Returns the status of a started release. */
    static ReleaseStatus of(String release, FleetTracker tracker, Map<String, ClusterRollout> rollouts) {
        FleetState state = tracker.state();
        Phase phase = state.paused() ? Phase.PAUSED : phase(state);
        Map<String, Integer> batches = batches(state);
        Message message = describe(phase, tracker, state);
        return new ReleaseStatus(
                release,
                state.spec().app(),
                state.spec().namespace(),
                ReleaseReports.image(state.spec(), rollouts),
                phase,
                message.text(),
                rollouts.values().stream()
                        .map(rollout -> cluster(
                                tracker,
                                state,
                                rollout,
                                batches.getOrDefault(rollout.context().name(), 0)))
                        .toList(),
                message);
    }

    /** Returns the final status of a release. */
    static ReleaseStatus ended(ReleaseStatus last, ReleaseResult result, boolean isRollback) {
        Message outcomeMessage =
                switch (result.outcome()) {
                    case RELEASED ->
                        isRollback
                                ? Message.of("status.restored", "restored the earlier version")
                                : Message.of("status.released", "released");
                    case PARTLY -> Message.of("status.partly", "released in only some clusters");
                    case ROLLED_BACK -> Message.of("status.rolled-back", "rolled back");
                    case SUPERSEDED -> Message.of("status.superseded", "superseded");
                    case REFUSED -> Message.of("status.refused", "rejected, nothing was changed");
                    case OPEN -> Message.of("status.left-open", "left unfinished");
                };
        Message message = outcomeMessage.with(result.message());
        return new ReleaseStatus(
                last.release(),
                last.app(),
                last.namespace(),
                last.image(),
                Phase.ENDED,
                message.text(),
                last.clusters(),
                message);
    }

    private static Phase phase(FleetState state) {
        return switch (state.intent()) {
            case FORWARD -> Phase.FORWARD;
            case PROMOTE -> Phase.PROMOTING;
            case BACK -> Phase.BACK;
        };
    }

    private static Message describe(Phase phase, FleetTracker tracker, FleetState state) {
        return switch (phase) {
            case PAUSED -> FleetTracker.paused(tracker.pauseMessage());
            case PROMOTING ->
                Message.of("status.promoting", "updating all clusters to the new version without further checks");
            case BACK ->
                tracker.reason().isEmpty()
                        ? Message.of("status.all-roll-back", "rolling back in all clusters")
                        : tracker.rollsBack();
            default -> tracker.blockedClusters().isEmpty() ? describeWaves(state) : describeBlocked(tracker, state);
        };
    }

    /**
     * Describes the blocked clusters. An unreachable cluster is reported as "waiting for", and a cluster that needs
     * user action as "paused in".
     */
    private static Message describeBlocked(FleetTracker tracker, FleetState state) {
        Map<Boolean, String> clusters = tracker.blockedClusters().stream()
                .collect(Collectors.partitioningBy(
                        cluster -> state.progressOf(cluster).unreachable(), Collectors.joining(", ")));
        return Message.list(Stream.of(
                        Message.of("status.paused-in", "paused in {0}", clusters.get(false)),
                        Message.of("status.waits-for", "waiting for {0}", clusters.get(true)))
                .filter(each -> !each.arg(0).isEmpty())
                .toList());
    }

    /** Describes the waves in progress. With the spread {@code sequence}, each active cluster has its own wave. */
    private static Message describeWaves(FleetState state) {
        List<Message> waves = state.groups().stream()
                .filter(group ->
                        !group.abandoned() && group.clusters().stream().anyMatch(cluster -> hasStarted(state, cluster)))
                .flatMap(group ->
                        group.waves(state.plan()).stream().skip(group.passed()).limit(1))
                .filter(wave -> wave.targets().stream().anyMatch(target -> hasStarted(state, target.cluster())))
                .map(wave -> wave(state, wave))
                .toList();
        List<Message> parts = new ArrayList<>(waves);
        List<String> holding = OutlineReports.holding(state);
        if (!holding.isEmpty()) {
            parts.add(Message.of(
                    "status.holding",
                    "monitoring the new version in {0} before the old version is removed",
                    String.join(", ", holding)));
        }
        return parts.isEmpty() ? Message.of("status.in-progress", "in progress") : Message.list(parts);
    }

    private static boolean hasStarted(FleetState state, String cluster) {
        RolloutProgress progress = state.progressOf(cluster);
        // A group locks all its clusters in advance.
        boolean isOnlyLocked = state.spec().memberOf().isPresent() && progress.entered() == 0;
        return !isOnlyLocked && (progress.stage() == Stage.FORWARD || progress.stage() == Stage.RESERVED);
    }

    private static Message wave(FleetState state, Wave wave) {
        boolean reached = wave.targets().stream()
                .allMatch(target -> state.progressOf(target.cluster()).reached() >= wave.batch());
        List<String> clusters =
                wave.targets().stream().map(Wave.Target::cluster).toList();
        return reached
                ? Message.of(
                        "status.check",
                        "check of batch {0} of {1} in {2}",
                        wave.batch(),
                        wave.batches(),
                        String.join(", ", clusters))
                : Message.of(
                        "status.batch",
                        "batch {0} of {1} in {2}",
                        wave.batch(),
                        wave.batches(),
                        String.join(", ", clusters));
    }

    private static ClusterStatus cluster(FleetTracker tracker, FleetState state, ClusterRollout rollout, int batches) {
        String name = rollout.context().name();
        RolloutProgress progress = state.progressOf(name);
        ClusterPhase part = tracker.isKept(name)
                ? ClusterPhase.NEW
                : isWaiting(rollout)
                        ? ClusterPhase.NOT_BEGUN
                        : part(progress, rollout.context().alreadyReleased());
        PodCounts pods = pods(progress, part, rollout.pods().or(rollout.context()::pods));
        // Include the batch that the cluster's labels record, because an earlier process may have started that batch.
        int startedBatch = Math.max(progress.reached(), rollout.context().batch());
        int batch = rollout.goal() instanceof RolloutGoal.Grow grow ? grow.batch() : startedBatch;
        Message problem = tracker.blockingReason(name);
        boolean settled = part == ClusterPhase.NEW || part == ClusterPhase.OLD;
        Message now = part == ClusterPhase.NOT_BEGUN || !problem.isEmpty() ? problem : rollout.status();
        Message message = title(
                        progress,
                        part,
                        rollout.context().alreadyReleased(),
                        state.spec().isRollback())
                .with(settled ? Message.NONE : now);
        return new ClusterStatus(
                name,
                part == ClusterPhase.NEW ? batches : batch,
                batches,
                progress.desired(),
                pods.oldPods(),
                pods.oldReady(),
                pods.newPods(),
                pods.newReady(),
                part,
                message.text(),
                !settled && (!problem.isEmpty() || progress.unreachable()),
                settled ? null : rollout.routed(),
                message);
    }

    /**
     * Returns the number of batches in each cluster. All clusters are handled in one pass, because a fleet can be
     * large.
     */
    private static Map<String, Integer> batches(FleetState state) {
        Map<String, Integer> batches = new HashMap<>();
        for (Wave wave : state.plan().waves()) {
            wave.targets().forEach(target -> batches.merge(target.cluster(), wave.batches(), Math::max));
        }
        return batches;
    }

    /** Whether a member of a release group is only locked. */
    private static boolean isWaiting(ClusterRollout rollout) {
        return rollout.goal() instanceof RolloutGoal.Idle
                && !rollout.reverts()
                && rollout.pods().filter(pods -> pods.newPods() > 0).isEmpty();
    }

    private static ClusterPhase part(RolloutProgress progress, boolean already) {
        if (already) {
            return ClusterPhase.NEW;
        }
        return switch (progress.stage()) {
            case UNTOUCHED, RESERVED -> ClusterPhase.NOT_BEGUN;
            case FORWARD, PROMOTING -> ClusterPhase.UNDER_WAY;
            case NEW -> ClusterPhase.NEW;
            case BACK, CLAIMED, REGROWN, RETURNED -> ClusterPhase.GOING_BACK;
            case OLD -> ClusterPhase.OLD;
        };
    }

    private static Message title(RolloutProgress progress, ClusterPhase part, boolean already, boolean isRollback) {
        if (isRollback && part == ClusterPhase.NEW) {
            return Message.of("status.runs-restored", "running the restored version");
        }
        if (isRollback && part == ClusterPhase.UNDER_WAY) {
            return Message.of("status.restoring", "restoring the earlier version");
        }
        return switch (part) {
            case NOT_BEGUN -> Message.of("status.not-started", "not started yet");
            case UNDER_WAY ->
                progress.stage() == Stage.PROMOTING
                        ? Message.of("status.to-new", "promoting the new version")
                        : Message.of("status.in-progress", "in progress");
            case NEW ->
                already
                        ? Message.of("status.ran-already", "was already running the new version")
                        : Message.of("status.runs-new", "running the new version");
            case GOING_BACK -> Message.of("status.rolls-back", "rolling back");
            case OLD -> Message.of("status.runs-old", "running the old version again");
        };
    }

    /**
     * Returns the pod counts to display. In a finished cluster, the replaced version can still have unready pods. Those
     * pods are terminating, so they are not counted.
     */
    private static PodCounts pods(RolloutProgress progress, ClusterPhase part, Optional<PodCounts> seen) {
        int wanted = progress.desired();
        PodCounts pods = seen.orElse(
                part == ClusterPhase.NEW ? new PodCounts(0, 0, wanted, wanted) : new PodCounts(wanted, wanted, 0, 0));
        return switch (part) {
            case NEW -> new PodCounts(pods.oldReady(), pods.oldReady(), pods.newPods(), pods.newReady());
            case OLD -> new PodCounts(pods.oldPods(), pods.oldReady(), pods.newReady(), pods.newReady());
            default -> pods;
        };
    }
}
