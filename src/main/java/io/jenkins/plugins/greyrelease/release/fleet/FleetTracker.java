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
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Holds the state of a release, updates it on events from clusters, checks and users, and publishes each change.
 *
 * <p>Confined to the release's executor, but getters may be called on any thread.
 */
final class FleetTracker {

    private final ReleaseSpec spec;
    private final EventPublisher publisher;
    private final Map<String, ClusterRollout> rollouts;
    private final Map<String, Message> trouble = new ConcurrentSkipListMap<>();
    private final Set<String> still = new TreeSet<>();
    private final Map<String, RolloutGoal.Grow> reachedGoals = new HashMap<>();
    private volatile FleetState state;
    private volatile Message pausedFor = Message.NONE;
    private volatile Message reason = Message.NONE;
    private boolean leaving;

    FleetTracker(FleetState state, ReleaseSpec spec, EventPublisher publisher, Map<String, ClusterRollout> rollouts) {
        this.state = state;
        this.spec = spec;
        this.publisher = publisher;
        this.rollouts = rollouts;
        this.pausedFor = state.pause().map(PauseReason::message).orElse(Message.NONE);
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

    /** The message of a pause, with the commands that end it. */
    static Message paused(Message why) {
        return Message.of("release.paused", "{0}. Resume to go on, promote now, or roll back now", why);
    }

    Message rollsBack() {
        return Message.of("release.rolls-back", "rolls back in all clusters: {0}", reason);
    }

    /** Returns why the release is paused, or empty if it is not. */
    Message pausedFor() {
        return pausedFor;
    }

    /** Returns the clusters that are unreachable or need user action. */
    Set<String> troubled() {
        return Collections.unmodifiableSet(trouble.keySet());
    }

    /** Returns the cluster's current batch goal if it has been reached, and otherwise empty. */
    Optional<RolloutGoal.Grow> reachedGoal(String cluster) {
        return Optional.ofNullable(reachedGoals.get(cluster));
    }

    /** Called when a cluster gets another goal. */
    void leftGoal(String cluster) {
        reachedGoals.remove(cluster);
    }

    /** Whether the run was stopped and only waits until the pause is written to all clusters. */
    boolean leaving() {
        return leaving;
    }

    /** Whether the pause is written to every cluster that accepts writes. */
    boolean pauseIsWritten() {
        return rollouts.values().stream()
                .filter(rollout -> rollout.goal() instanceof RolloutGoal.Pause)
                .map(rollout -> rollout.place().name())
                .allMatch(name -> still.contains(name)
                        || trouble.containsKey(name)
                        || state.standing(name).unreachable());
    }

    /** One line per cluster, after the reason of a pause. */
    String status() {
        return ReleaseReports.status(rollouts, trouble, state.paused() ? pausedFor.text() : "");
    }

    /** Returns why a cluster has not finished, or empty if the tracker does not know. */
    Message standsFor(String cluster) {
        return trouble.getOrDefault(cluster, state.paused() ? pausedFor : Message.NONE);
    }

    /** Sets why the release is blocked in a cluster. An empty message clears the problem. */
    void trouble(String cluster, Message text) {
        if (text.isEmpty()) {
            trouble.remove(cluster);
        } else {
            trouble.put(cluster, text);
        }
    }

    void pause(PauseReason pause, Message why) {
        pausedFor = why;
        still.clear();
        state = state.paused(pause);
        publisher.say(Kind.PAUSED, paused(why));
    }

    /** Publishes a pause or rollback inherited from an earlier process. */
    void begin(Message whyBack) {
        if (state.paused()) {
            Message why = state.pause().map(PauseReason::message).orElse(Message.NONE);
            publisher.say(Kind.PAUSED, paused(Message.of("event.still-paused", "it was {0} and still is", why)));
        } else if (state.intent() == Intent.BACK) {
            reason = whyBack;
            publisher.say(Kind.ROLLING_BACK, rollsBack());
        }
    }

    /** Pauses the release in its current state because the run is ending. */
    void leave(String by) {
        leaving = true;
        reason = CommandLabel.rollbackReason(Command.ABORT, by);
        if (!state.paused()) {
            pause(
                    new PauseReason(PauseReason.Cause.ABORT, by),
                    Message.of("release.left", "{0}, and left where it is", reason));
        }
    }

    /** Promotes all clusters to the new version immediately, at a user's request. */
    void promote(String by) {
        pausedFor = Message.NONE;
        state = state.with(Intent.PROMOTE);
        publisher.say(
                Kind.PROMOTING,
                Message.of(
                        "event.promoted",
                        "promoted by {0}: all clusters go to the new version without further checks",
                        Message.actor(by)));
        rollouts.values().forEach(ClusterRollout::retry);
    }

    /** Resumes the release at a user's request. */
    void resume(String by) {
        pausedFor = Message.NONE;
        state = state.resumed();
        trouble.clear();
        publisher.say(Kind.RESUMED, Message.of("event.resumed", "resumed by {0}", Message.actor(by)));
        rollouts.values().forEach(ClusterRollout::retry);
    }

    /** Rolls back in all clusters. */
    void back(Message why) {
        reason = why;
        turn(state.with(Intent.BACK));
    }

    /**
     * Called when a cluster's labels record that the whole release is rolling back. That write may come from a dead
     * process, and arrive after this process has read the labels.
     */
    void toldToReturn(String cluster) {
        state = state.with(state.standing(cluster).toldToReturn());
        if (state.intent() != Intent.BACK) {
            back(Message.plain("the process before this one had begun to roll back"));
        }
    }

    /** Aborts the release according to {@code onAbort}. */
    void abort(String by) {
        reason = publisher.stopped(CommandLabel.rollbackReason(Command.ABORT, by), spec);
        String where = rollouts.keySet().iterator().next();
        for (RolloutProgress standing : state.standings().values()) {
            where = standing.exposed() ? standing.cluster() : where;
        }
        turn(FleetDecision.failed(state, where, spec.failures().onAbort()));
    }

    /** Records that another process has taken over the release. */
    void overtaken(String why) {
        reason = Message.plain(why);
    }

    /** Sets a new state, and publishes any pause or rollback that it starts. */
    private void turn(FleetState next) {
        boolean turned = next.intent() == Intent.BACK && state.intent() != Intent.BACK;
        if (next.paused() && !state.paused()) {
            pausedFor = reason;
            still.clear();
            publisher.say(Kind.PAUSED, paused(reason));
        }
        state = next;
        if (turned) {
            publisher.say(Kind.ROLLING_BACK, rollsBack());
            for (ClusterRollout rollout : rollouts.values()) {
                if (rollout.place().already()) {
                    // The cluster already ran the new version, so this release has nothing to roll back.
                    state = state.with(state.standing(rollout.place().name()).at(Stage.UNTOUCHED));
                }
            }
        }
    }

    /** Called when the app's desired pod count changes. */
    void wants(String cluster, int desired) {
        RolloutProgress standing = state.standing(cluster);
        // A cluster that is locked for the rollback reports its count before it reports the lock.
        boolean ended = standing.stage() == Stage.NEW && state.intent() != Intent.BACK;
        boolean changing = !ended && standing.stage() != Stage.OLD;
        if (changing && standing.desired() != desired) {
            boolean begun = rollouts.get(cluster).pods().stream().anyMatch(pods -> pods.newPods() > 0);
            state = state.with(begun ? standing.wants(desired) : standing.wantsFirst(desired))
                    .replanned();
        }
    }

    /** Called when a cluster has reached its goal, or cannot reach it. */
    void settled(String cluster, RolloutGoal goal, RolloutAction outcome) {
        ClusterRollout rollout = rollouts.get(cluster);
        if (!goal.equals(rollout.goal())) {
            return;
        }
        if (outcome instanceof RolloutAction.Reached reached) {
            if (reached.end() == RolloutAction.End.PAUSED) {
                still.add(cluster);
                return;
            }
            trouble.remove(cluster);
            reached(rollout, goal, reached);
        } else if (outcome instanceof RolloutAction.Failed failed) {
            trouble.put(cluster, failed.message());
            if (state.intent() == Intent.BACK) {
                publisher.say(Kind.PAUSED, cluster, 0, failed.message());
            } else {
                reason = Message.inCluster(cluster, failed.message());
                publisher.say(Kind.CHECK_FAILED, cluster, batch(goal), failed.message());
                turn(FleetDecision.failed(state, cluster, spec.failures().onFailure()));
            }
        } else if (outcome instanceof RolloutAction.Stop stop) {
            trouble.put(cluster, Message.plain(stop.why()));
            publisher.say(Kind.PAUSED, cluster, batch(goal), stop.why());
        }
    }

    private void reached(ClusterRollout rollout, RolloutGoal goal, RolloutAction.Reached reached) {
        String cluster = rollout.place().name();
        RolloutProgress standing = state.standing(cluster);
        switch (reached.end()) {
            case BATCH -> {
                boolean again = false;
                if (goal instanceof RolloutGoal.Grow grow) {
                    again = !grow.check().labels().isEmpty();
                    reachedGoals.put(cluster, grow);
                }
                if (!again) {
                    publisher.say(Kind.BATCH_REACHED, cluster, batch(goal), reached.message());
                }
                state = state.with(rollout.reverts() ? standing.at(Stage.REGROWN) : standing.reached(batch(goal)));
            }
            case RESERVED -> state = state.with(standing.at(Stage.FORWARD));
            // The reconciler that lost contact was replaced before it could report that the cluster is reachable again.
            case CLAIMED -> state = state.with(standing.at(Stage.CLAIMED).answering(true));
            case RETURNED -> state = rollout.reverts() ? state.with(standing.at(Stage.RETURNED)) : state;
            case NEW -> ended(rollout, rollout.reverts() ? Stage.OLD : Stage.NEW, reached.message());
            case OLD -> ended(rollout, rollout.reverts() ? Stage.NEW : Stage.OLD, reached.message());
        }
    }

    private void ended(ClusterRollout rollout, Stage stage, Message what) {
        String cluster = rollout.place().name();
        if (state.standing(cluster).stage() != stage) {
            Kind kind = stage == Stage.NEW ? Kind.CLUSTER_DONE : Kind.ROLLED_BACK;
            publisher.say(kind, cluster, 0, what);
            state = state.with(state.standing(cluster).at(stage));
        }
        WaveGroup group = state.groupOf(cluster);
        if (stage == Stage.OLD && state.intent() != Intent.BACK && !group.left()) {
            // The previous process had abandoned this group, and its write arrived after this process had read the
            // labels.
            state = state.left(group);
        }
    }

    /** Called with the verdict of a check. */
    void judged(Action.Check check, Verdict verdict) {
        Wave wave = check.wave();
        String where = wave.targets().get(0).cluster();
        WaveGroup group = state.groupOf(where);
        if (state.intent() != Intent.FORWARD || group.left()) {
            // The release is rolling back or was promoted, so the verdict no longer matters.
            return;
        }
        if (verdict instanceof Verdict.Marked marked) {
            String warning = marked.mark().describe() + " in the check of batch " + wave.batch()
                    + ", but the release continues. To fail the check instead, set 'failOnUnstable: true'";
            publisher.say(Kind.WARNING, where, wave.batch(), warning);
        }
        if (verdict.good()) {
            boolean checked = !(verdict instanceof Verdict.Unchecked);
            Message what = verdict instanceof Verdict.Unchecked none
                    ? Message.plain("batch " + wave.batch() + " was not checked: " + none.why())
                    : Message.of("event.check-passed", "check of batch {0} passed", wave.batch());
            wave.targets()
                    .forEach(target -> publisher.say(
                            checked ? Kind.CHECK_PASSED : Kind.UNCHECKED, target.cluster(), wave.batch(), what));
            if (group.passed() == check.group().passed()) {
                state = state.passed(group);
            }
            return;
        }
        boolean aborted = verdict instanceof Verdict.Aborted;
        Message why = publisher.against(verdict, spec);

        if (aborted) {
            reason = Message.of(
                    "release.check-stopped", "check of batch {0} in {1} was stopped: {2}", wave.batch(), where, why);
        } else if (why.text().isEmpty()) {
            reason = Message.plain("check of batch " + wave.batch() + " in " + where + " failed");
        } else {
            reason = publisher.checkFailed(wave.batch(), where, why);
        }
        wave.targets().forEach(target -> publisher.say(Kind.CHECK_FAILED, target.cluster(), wave.batch(), why));
        turn(FleetDecision.failed(
                state,
                where,
                aborted ? spec.failures().onAbort() : spec.failures().onFailure()));
    }

    private static int batch(RolloutGoal goal) {
        return goal instanceof RolloutGoal.Grow grow ? grow.batch() : 0;
    }
}
