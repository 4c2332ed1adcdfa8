package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.decide.FleetDecision;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.MemberCluster;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.decide.WaveGroup;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Holds the state of a release, updates it on events from clusters, checks and users, and publishes each change.
 *
 * <p>Confined to the release's executor, but getters can be called on any thread.
 */
final class FleetTracker {

    private final ReleaseSpec spec;
    private final EventPublisher publisher;
    private final Map<String, ClusterRollout> rollouts;
    private final Map<String, Message> problems = new ConcurrentSkipListMap<>();
    private final Set<String> pausedClusters = new TreeSet<>();
    private final Map<String, RolloutGoal.Grow> reachedGoals = new HashMap<>();
    private final Map<String, RolloutAction.End> rests = new ConcurrentHashMap<>();
    private final Map<String, Integer> startedBatches = new HashMap<>();
    private volatile FleetState state;
    private volatile Message pauseMessage = Message.NONE;
    private volatile Message reason = Message.NONE;
    private boolean leaving;

    FleetTracker(FleetState state, ReleaseSpec spec, EventPublisher publisher, Map<String, ClusterRollout> rollouts) {
        this.state = state;
        this.spec = spec;
        this.publisher = publisher;
        this.rollouts = rollouts;
        this.pauseMessage = state.pause().map(PauseReason::message).orElse(Message.NONE);
    }

    FleetState state() {
        return state;
    }

    void state(FleetState next) {
        state = next;
    }

    /** Returns why the release is rolling back, stopped or paused, or empty if it is proceeding normally. */
    Message reason() {
        return reason;
    }

    /** Returns the message for a pause, followed by the commands that the user can issue. */
    static Message paused(Message cause) {
        return Message.of("release.paused", "{0}. You can resume, promote or roll back the release", cause);
    }

    Message rollsBack() {
        return Message.of("release.rolls-back", "rolling back in all clusters: {0}", reason);
    }

    /** Returns why the release is paused, or empty if it is not. */
    Message pauseMessage() {
        return pauseMessage;
    }

    /** Returns the clusters that are unreachable or need user action. */
    Set<String> blockedClusters() {
        return Collections.unmodifiableSet(problems.keySet());
    }

    /**
     * Returns the cluster's current batch if the cluster has finished scaling to that batch. Otherwise returns empty.
     */
    Optional<RolloutGoal.Grow> reachedGoal(String cluster) {
        return Optional.ofNullable(reachedGoals.get(cluster));
    }

    /** Forgets the cluster's completed batch. Called when the cluster gets a new target state. */
    void leftGoal(String cluster, RolloutGoal next) {
        reachedGoals.remove(cluster);
        if (next instanceof RolloutGoal.Grow grow) {
            startedBatches.merge(cluster, grow.batch(), Math::max);
        } else if (next instanceof RolloutGoal.Promote) {
            startedBatches.merge(cluster, 1, Math::max);
        }
    }

    /** Whether the cluster runs the new version, and is locked only until the release group ends. */
    boolean isKept(String cluster) {
        return rests.get(cluster) == RolloutAction.End.KEPT && state.intent() != Intent.BACK;
    }

    /** Describes one cluster for the decisions of a release group. */
    MemberCluster asMember(ClusterRollout rollout) {
        String cluster = rollout.context().name();
        RolloutProgress progress = state.progressOf(cluster);
        // The labels of a promotion or a rollback no longer show the batch.
        boolean mayHaveStarted =
                rollout.context().hasStarted() || rollout.context().isUnreachable();
        int stored = Math.max(rollout.context().batch(), mayHaveStarted ? 1 : 0);
        return new MemberCluster(
                state,
                cluster,
                Math.max(stored, startedBatches.getOrDefault(cluster, 0)),
                reachedGoal(cluster),
                Optional.ofNullable(rests.get(cluster)),
                rollout.holdsLease(),
                problems.containsKey(cluster) || progress.unreachable());
    }

    /** Whether the run was aborted and will end as soon as the pause has been written to all clusters. */
    boolean leaving() {
        return leaving;
    }

    /** Whether the pause is written to every cluster that accepts writes. */
    boolean pauseIsWritten() {
        return rollouts.values().stream()
                .filter(rollout -> rollout.goal() instanceof RolloutGoal.Pause)
                .map(rollout -> rollout.context().name())
                .allMatch(name -> pausedClusters.contains(name)
                        || problems.containsKey(name)
                        || state.progressOf(name).unreachable());
    }

    /** Returns one status line per cluster. If the release is paused, the reason comes first. */
    String status() {
        return ReleaseReports.status(rollouts, problems, state.paused() ? pauseMessage.text() : "");
    }

    /** Returns why a cluster has not finished, or empty if the tracker does not know. */
    Message blockingReason(String cluster) {
        return problems.getOrDefault(cluster, state.paused() ? pauseMessage : Message.NONE);
    }

    /** Sets why the release is blocked in a cluster. An empty message clears the problem. */
    void setProblem(String cluster, Message text) {
        if (text.isEmpty()) {
            problems.remove(cluster);
        } else {
            problems.put(cluster, text);
        }
    }

    void pause(PauseReason pause, Message cause) {
        pauseMessage = cause;
        pausedClusters.clear();
        state = state.paused(pause);
        publisher.publishMessage(Kind.PAUSED, paused(cause));
    }

    /** Publishes a pause or rollback that was started by an earlier process and is still in effect. */
    void publishInheritedState(Message rollbackReason) {
        if (state.paused()) {
            Message cause = state.pause().map(PauseReason::message).orElse(Message.NONE);
            publisher.publishMessage(
                    Kind.PAUSED, paused(Message.of("event.still-paused", "the release is still {0}", cause)));
        } else if (state.intent() == Intent.BACK) {
            reason = rollbackReason;
            onRollbackStart();
        }
    }

    /** Pauses the release in its current state because the run is ending. */
    void leave(String by) {
        leaving = true;
        reason = CommandLabel.rollbackReason(Command.ABORT, by);
        if (!state.paused()) {
            pause(
                    new PauseReason(PauseReason.Cause.ABORT, by),
                    Message.of("release.left", "{0} and left in its current state", reason));
        }
    }

    /** Promotes all clusters to the new version immediately, at a user's request. */
    void promote(String by) {
        pauseMessage = Message.NONE;
        state = state.with(Intent.PROMOTE);
        publisher.publishMessage(
                Kind.PROMOTING,
                Message.of(
                        "event.promoted",
                        "promoted by {0}: updating all clusters to the new version without further checks",
                        Message.actor(by)));
        rollouts.values().forEach(ClusterRollout::retry);
    }

    /** Resumes the release at a user's request. */
    void resume(String by) {
        pauseMessage = Message.NONE;
        state = state.resumed();
        problems.clear();
        publisher.publishMessage(Kind.RESUMED, Message.of("event.resumed", "resumed by {0}", Message.actor(by)));
        rollouts.values().forEach(ClusterRollout::retry);
    }

    /** Rolls back in all clusters. */
    void rollBack(Message cause) {
        reason = cause;
        transition(state.with(Intent.BACK));
    }

    /**
     * Called when a cluster's labels show that the whole release is rolling back. This process might not have known
     * about the rollback: a crashed process's write can arrive after this process first read the labels.
     */
    void onRollbackLabelled(String cluster) {
        state = state.with(state.progressOf(cluster).withRollbackLabelled());
        if (state.intent() != Intent.BACK) {
            rollBack(Message.plain("the previous process had already started a rollback"));
        }
    }

    /** Aborts the release according to {@code onAbort}. */
    void abort(String by) {
        reason = publisher.stopped(CommandLabel.rollbackReason(Command.ABORT, by), spec);
        String failedCluster = rollouts.keySet().iterator().next();
        for (RolloutProgress progress : state.progressByCluster().values()) {
            failedCluster = progress.exposed() ? progress.cluster() : failedCluster;
        }
        transition(FleetDecision.failed(state, failedCluster, spec.failures().onAbort()));
    }

    /** Records that another process has taken over the release. */
    void onTakenOver(String cause) {
        reason = Message.plain(cause);
    }

    /** Sets a new state. If this change starts a pause or a rollback, publishes an event for it. */
    private void transition(FleetState next) {
        boolean startsRollback = next.intent() == Intent.BACK && state.intent() != Intent.BACK;
        if (next.paused() && !state.paused()) {
            pauseMessage = reason;
            pausedClusters.clear();
            publisher.publishMessage(Kind.PAUSED, paused(reason));
        }
        state = next;
        if (startsRollback) {
            onRollbackStart();
        }
    }

    private void onRollbackStart() {
        publisher.publishMessage(Kind.ROLLING_BACK, rollsBack());
        for (ClusterRollout rollout : rollouts.values()) {
            if (rollout.context().alreadyReleased()) {
                // The cluster already ran the new version, so this release has nothing to roll back.
                state = state.with(state.progressOf(rollout.context().name()).at(Stage.UNTOUCHED));
            }
        }
    }

    /** Called when the app's desired pod count changes. */
    void onDesiredPodsChanged(String cluster, int desired) {
        RolloutProgress progress = state.progressOf(cluster);
        // During a rollback, do not ignore the pod count of a finished cluster. The count arrives before the report
        // that the cluster is locked again, so the cluster's stage is still NEW.
        boolean ended = progress.stage() == Stage.NEW && state.intent() != Intent.BACK;
        boolean changing = !ended && progress.stage() != Stage.OLD;
        if (changing && progress.desired() != desired) {
            boolean started = rollouts.get(cluster).pods().stream().anyMatch(pods -> pods.newPods() > 0);
            state = state.with(started ? progress.withDesired(desired) : progress.withInitialDesired(desired))
                    .replanned();
        }
    }

    /** Called when a cluster has reached its target state, or cannot reach that state. */
    void settled(String cluster, RolloutGoal goal, RolloutAction outcome) {
        ClusterRollout rollout = rollouts.get(cluster);
        if (!goal.equals(rollout.goal())) {
            return;
        }
        if (outcome instanceof RolloutAction.Reached reached) {
            if (reached.end() == RolloutAction.End.PAUSED) {
                pausedClusters.add(cluster);
                return;
            }
            problems.remove(cluster);
            reached(rollout, goal, reached);
        } else if (outcome instanceof RolloutAction.Failed failed) {
            problems.put(cluster, failed.message());
            if (state.intent() == Intent.BACK) {
                publisher.emit(Kind.PAUSED, cluster, 0, failed.message());
            } else {
                reason = Message.inCluster(
                        cluster,
                        spec.memberOf().isPresent()
                                ? GroupReports.about(spec.app(), failed.message())
                                : failed.message());
                publisher.emit(Kind.CHECK_FAILED, cluster, batch(goal), failed.message());
                transition(FleetDecision.failed(state, cluster, spec.failures().onFailure()));
            }
        } else if (outcome instanceof RolloutAction.Stop stop) {
            problems.put(cluster, Message.plain(stop.explanation()));
            publisher.publishText(Kind.PAUSED, cluster, batch(goal), stop.explanation());
        }
    }

    private void reached(ClusterRollout rollout, RolloutGoal goal, RolloutAction.Reached reached) {
        String cluster = rollout.context().name();
        RolloutProgress progress = state.progressOf(cluster);
        switch (reached.end()) {
            case BATCH -> {
                boolean isSilent = false;
                if (goal instanceof RolloutGoal.Grow grow) {
                    // The entry of a lane first reaches its batch without pods, to set its routes.
                    isSilent = !grow.check().labels().isEmpty()
                            || grow.canary() == 0 && spec.traffic().isInLane();
                    reachedGoals.put(cluster, grow);
                }
                if (!isSilent) {
                    publisher.emit(Kind.BATCH_REACHED, cluster, batch(goal), reached.message());
                }
                state = state.with(rollout.reverts() ? progress.at(Stage.REGROWN) : progress.reached(batch(goal)));
            }
            case RESERVED -> {
                state = state.with(progress.at(Stage.FORWARD));
                publisher.memberLocked(cluster, spec);
            }
            // Also mark the cluster as reachable. The reconciler that reported the outage has been replaced, so it can
            // no longer report the recovery.
            case CLAIMED -> state = state.with(progress.at(Stage.CLAIMED).withReachable(true));
            case KEPT -> {
                if (rests.put(cluster, reached.end()) != reached.end()) {
                    publisher.emit(Kind.HANDOVER, cluster, 0, reached.message());
                }
            }
            case RETURNED -> {
                rests.put(cluster, reached.end());
                state = rollout.reverts() ? state.with(progress.at(Stage.RETURNED)) : state;
            }
            case NEW -> ended(rollout, rollout.reverts() ? Stage.OLD : Stage.NEW, reached.message());
            case OLD -> ended(rollout, rollout.reverts() ? Stage.NEW : Stage.OLD, reached.message());
        }
    }

    private void ended(ClusterRollout rollout, Stage stage, Message message) {
        String cluster = rollout.context().name();
        if (state.progressOf(cluster).stage() != stage) {
            Kind kind = stage == Stage.NEW ? Kind.CLUSTER_DONE : Kind.ROLLED_BACK;
            publisher.emit(kind, cluster, 0, message);
            state = state.with(state.progressOf(cluster).at(stage));
        }
        WaveGroup group = state.groupOf(cluster);
        if (stage == Stage.OLD && state.intent() != Intent.BACK && !group.abandoned()) {
            // The previous process had started to roll back this group of clusters, but its write arrived only after
            // this process had read the labels.
            state = state.abandon(group);
        }
    }

    /** Called with the verdict of a check. */
    void onVerdict(Action.Check check, Verdict verdict) {
        Wave wave = check.wave();
        String failedCluster = wave.targets().get(0).cluster();
        WaveGroup group = state.groupOf(failedCluster);
        if (state.intent() != Intent.FORWARD || group.abandoned()) {
            // The release is rolling back or was promoted, so the verdict no longer matters.
            return;
        }
        if (verdict instanceof Verdict.Marked marked) {
            String warning = marked.mark().describe() + " in the check of batch " + wave.batch()
                    + ", but the release continues. To fail the check instead, set 'failOnUnstable'";
            publisher.publishText(Kind.WARNING, failedCluster, wave.batch(), warning);
        }
        if (verdict.good()) {
            boolean checked = !(verdict instanceof Verdict.Unchecked);
            Message message = verdict instanceof Verdict.Unchecked none
                    ? Message.of("event.unchecked", "batch {0} was not checked: {1}", wave.batch(), none.why())
                    : Message.of("event.check-passed", "check of batch {0} passed", wave.batch());
            wave.targets()
                    .forEach(target -> publisher.emit(
                            checked ? Kind.CHECK_PASSED : Kind.UNCHECKED, target.cluster(), wave.batch(), message));
            if (group.passed() == check.group().passed()) {
                state = state.passed(group);
            }
            return;
        }
        boolean aborted = verdict instanceof Verdict.Aborted;
        Message cause = publisher.failureReason(verdict, spec);

        if (aborted) {
            reason = Message.of(
                    "release.check-stopped",
                    "check of batch {0} in {1} was stopped: {2}",
                    wave.batch(),
                    failedCluster,
                    cause);
        } else if (cause.text().isEmpty()) {
            reason = Message.plain("check of batch " + wave.batch() + " in " + failedCluster + " failed");
        } else {
            reason = publisher.checkFailed(wave.batch(), failedCluster, cause);
        }
        wave.targets().forEach(target -> publisher.emit(Kind.CHECK_FAILED, target.cluster(), wave.batch(), cause));
        transition(FleetDecision.failed(
                state,
                failedCluster,
                aborted ? spec.failures().onAbort() : spec.failures().onFailure()));
    }

    private static int batch(RolloutGoal goal) {
        return goal instanceof RolloutGoal.Grow grow ? grow.batch() : 0;
    }
}
