package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.cluster.FreezeWaits;
import io.jenkins.plugins.greyrelease.release.cluster.ReleaseFreezes;
import io.jenkins.plugins.greyrelease.release.cluster.RolloutListener;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.decide.FleetDecision;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RemainingChecks;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A started release. It gets the next actions from {@link FleetDecision}, sets the target state of each
 * {@link ClusterRollout}, and runs checks and soaks.
 *
 * <p>Confined to the release's executor.
 */
final class RunningRelease {
    private final ReleaseSpec spec;
    private final String release;
    private final ReleaseStart.Result.Open open;
    private final Parts parts;
    private final Consumer<ReleaseResult> onEnd;
    private final Map<String, ClusterRollout> rollouts = new LinkedHashMap<>();
    private final ClusterRecords records;
    private final UnreachableClusters unreachableClusters;
    private final SoakTimers soaks;
    private final ClusterStartEvents turns;
    private final FleetTracker tracker;
    private final ReleaseCommands commands;
    private final LabelCommands labelCommands;
    private final FrozenCommands frozenCommands;
    private final BatchChecks checks;
    private final TrafficShifts shifts;
    private final Optional<ReleaseHooks.StartedCheck> interrupted;
    private CompletableFuture<Void> pauseWritten = new CompletableFuture<>();
    private boolean closed;

    /** The dependencies shared by the components of a running release. */
    record Parts(
            ProcessContext process,
            Executor serial,
            EventPublisher publisher,
            ReleaseHooks hooks,
            ReleaseReopening owner,
            Optional<GroupControl> group) {}

    RunningRelease(ReleaseStart.Result.Open open, Parts parts, Consumer<ReleaseResult> onEnd) {
        this.spec = open.state().spec();
        this.release = open.release();
        this.open = open;
        this.parts = parts;
        this.onEnd = onEnd;
        this.tracker = new FleetTracker(open.state(), spec, parts.publisher(), rollouts);
        this.soaks = new SoakTimers(parts, tracker, this::step);
        this.checks = new BatchChecks(parts.hooks(), parts.serial());
        this.shifts = new TrafficShifts(tracker, rollouts);
        this.interrupted = open.attached() ? parts.hooks().lastStartedCheck() : Optional.empty();
        ReleaseFreezes freezes = new ReleaseFreezes(
                spec,
                parts.process(),
                () -> tracker.state().intent() == Intent.BACK,
                parts.group().map(GroupControl::freezeWaits).orElseGet(FreezeWaits::new));
        this.frozenCommands = new FrozenCommands(parts, tracker, rollouts, freezes.reader());
        this.commands = new ReleaseCommands(tracker, checks, spec, release, frozenCommands);
        this.labelCommands = new LabelCommands(parts, tracker, commands, rollouts);
        this.records = new ClusterRecords(open, parts);
        this.turns = new ClusterStartEvents(spec, parts, open.contexts().values());
        this.unreachableClusters = new UnreachableClusters(open, parts);
        ClusterRollout.Inbox inbox = new ClusterRollout.Inbox(
                parts.serial(),
                ClusterListener::new,
                () -> rollouts.values().stream().anyMatch(ClusterRollout::holdsLease),
                () -> rollouts.values().stream().anyMatch(ClusterRollout::runsTool),
                freezes);
        open.contexts()
                .forEach((name, context) -> rollouts.put(
                        name, new ClusterRollout(context, spec, release, open.plan(), parts.process(), inbox)));
    }

    /** Publishes the plan, and then decides and starts the first actions. */
    void start() {
        boolean resumed = open.attached();
        Message plan = PlanBinding.describe(ReleaseReports.plan(tracker.state(), rollouts.values()));
        parts.publisher()
                .publishMessage(
                        resumed ? Kind.ATTACHED : Kind.STARTED,
                        resumed
                                ? Message.of(
                                        "event.attached", "resuming release {0} of {1}: {2}", release, spec.app(), plan)
                                : Message.of(
                                        "event.started",
                                        "starting release {0} of {1}: {2}",
                                        release,
                                        spec.app(),
                                        plan));
        rollouts.values().forEach(ClusterRollout::warn);
        tracker.publishInheritedState(open.back());
        unreachableClusters.start(parts.publisher());
        records.reportExcludedClusters();
        step();
    }

    /** Returns the parts that a release group controls. */
    GroupMemberRelease asMember() {
        return new GroupMemberRelease(
                this, release, tracker, rollouts, commands, frozenCommands, shifts, parts.publisher());
    }

    /** One line per cluster. Thread-safe. */
    String status() {
        return tracker.status();
    }

    /** See {@code Release.checksLeft}. */
    List<String> checksLeft() {
        return RemainingChecks.describe(tracker.state());
    }

    /** The release's state for pages and commands. Thread-safe. */
    ReleaseStatus statusSnapshot() {
        return StatusReports.of(release, tracker, rollouts);
    }

    /** The versions and batches for pages. Thread-safe. */
    ReleaseOutline.Member outline(int stage) {
        return new OutlineReports(tracker.state(), rollouts).member(statusSnapshot(), stage);
    }

    /** See {@link FleetTracker#reason}. */
    Message reason() {
        return tracker.reason();
    }

    /** Stops running the release and writes nothing more. */
    void detach() {
        closed = true;
        shifts.fail(new Release.DetachedException(release));
        unreachableClusters.close();
        pauseWritten.completeExceptionally(new ReleaseCommands.Refused("this process is no longer running release "
                + release + ", and your command might not have been recorded in the"
                + " clusters. Run the release again to see its state"));
        soaks.cancel();
        rollouts.values().forEach(ClusterRollout::detach);
    }

    /**
     * Like {@link #detach}, but also gives up the Leases, so that the next process need not wait for them to expire.
     */
    CompletableFuture<Void> detachAndReleaseLeases() {
        detach();
        return CompletableFuture.allOf(rollouts.values().stream()
                .map(ClusterRollout::releaseLeaseEarly)
                .toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Like {@link #detach}, but also cancels a running check. Called before the release resumes with a different set of
     * clusters. The resumed release starts the check again.
     */
    void detachForReopening() {
        checks.cancel();
        detach();
    }

    /**
     * Executes an operator's command. For a pause command, the response is delayed until the pause has been written to
     * the clusters.
     */
    void command(Command command, String by, CompletableFuture<String> answer) {
        frozenCommands.submit(Optional.of(command), () -> execute(command, by, answer));
    }

    private void execute(Command command, String by, CompletableFuture<String> answer) {
        if (closed) {
            answer.completeExceptionally(new ReleaseCommands.Refused("release " + release + " is about to end"));
            return;
        }
        try {
            String sentence = commands.execute(command, by);
            CompletableFuture<Void> done =
                    command == Command.PAUSE ? pauseWritten : CompletableFuture.completedFuture(null);
            done.whenComplete((all, ended) -> {
                if (ended == null) {
                    answer.complete(sentence);
                } else {
                    answer.completeExceptionally(ended);
                }
            });
        } catch (ReleaseCommands.Refused refusal) {
            answer.completeExceptionally(refusal);
        }
        step();
    }

    /** See {@code Release.shift}. */
    void shift(TrafficShift shift, CompletableFuture<String> answer) {
        shifts.request(shift, checks.running(), answer);
        step();
    }

    /** Converts the release's current state to a {@link ReleaseResult}. */
    ReleaseResult result(Outcome outcome, Message message) {
        return ReleaseReports.of(
                release,
                outcome,
                tracker,
                rollouts,
                outcome == Outcome.RELEASED || !message.isEmpty() ? message : reason());
    }

    /** Thread-safe. */
    List<RolloutContext> contexts() {
        return rollouts.values().stream().map(ClusterRollout::context).toList();
    }

    /** Reacts to the events of one cluster, until the release is closed. */
    private final class ClusterListener implements RolloutListener {
        private final String cluster;

        ClusterListener(String cluster) {
            this.cluster = cluster;
        }

        @Override
        public void ownershipAcquired() {
            thenStep(() -> records.open(cluster));
        }

        @Override
        public void templatesCaptured() {
            thenStep(() -> turns.recordTemplates(rollouts.get(cluster).context(), tracker.state()));
        }

        /**
         * Handles a conflict with another release. If this release has changed nothing yet, it is rejected. Otherwise,
         * it pauses in this cluster.
         */
        @Override
        public void occupied(String description) {
            if (!closed && hasChangedNothing()) {
                refuse(description);
            } else {
                parts.group().ifPresent(group -> group.onConflict(description));
                settled(rollouts.get(cluster).goal(), new RolloutAction.Stop(RolloutAction.Stop.LOCKED, description));
            }
        }

        @Override
        public void settled(RolloutGoal goal, RolloutAction outcome) {
            thenStep(() -> {
                if (outcome instanceof RolloutAction.Stop stop && stop.takenOver()) {
                    endTakenOver(stop.explanation(), Outcome.OPEN);
                } else if (outcome instanceof RolloutAction.Stop stop
                        && stop.code().equals(RolloutAction.Stop.LOCKED)
                        && hasChangedNothing()) {
                    refuse("cluster " + cluster + ": " + stop.explanation());
                } else {
                    if (outcome instanceof RolloutAction.Stop stop && goal instanceof RolloutGoal.Reserve) {
                        parts.group()
                                .ifPresent(group -> group.onConflict("cluster " + cluster + ": " + stop.explanation()));
                    }
                    tracker.settled(cluster, goal, outcome);
                }
            });
        }

        @Override
        public void resumed() {
            thenStep(() -> {
                tracker.setProblem(cluster, Message.NONE);
                parts.publisher()
                        .publishText(
                                Kind.RESUMED, cluster, 0, "resuming, because the cause of the pause has been resolved");
            });
        }

        @Override
        public void unreachable(Message description) {
            thenStep(() -> {
                tracker.setProblem(cluster, description);
                parts.publisher().emit(Kind.UNREACHABLE, cluster, 0, description);
                setReachable(false);
            });
        }

        @Override
        public void reachable() {
            thenStep(() -> {
                tracker.setProblem(cluster, Message.NONE);
                parts.publisher()
                        .emit(
                                Kind.REACHABLE,
                                cluster,
                                0,
                                Message.of("event.reachable", "the cluster is reachable again, resuming"));
                setReachable(true);
                records.findReleaseExcluding(cluster, message -> endTakenOver(message, Outcome.OPEN));
            });
        }

        @Override
        public void lockLabelled() {
            // Queue the step, because this callback runs in the middle of a reconciliation that must finish first.
            parts.serial()
                    .execute(() -> thenStep(() -> tracker.state(tracker.state()
                            .with(tracker.state().progressOf(cluster).withLockLabelled()))));
        }

        @Override
        public void rollbackLabelled() {
            thenStep(() -> tracker.onRollbackLabelled(cluster));
        }

        @Override
        public void commandReceived(String label) {
            if (!closed) {
                // Queue the command, because this callback runs in the middle of a reconciliation that must finish
                // first.
                Optional<Command> command = CommandLabel.read(label).map(CommandLabel::command);
                Runnable execute = () -> onCommandLabel(cluster, label);
                parts.serial().execute(() -> parts.group()
                        .ifPresentOrElse(
                                group -> group.submit(command, execute),
                                () -> frozenCommands.submit(command, execute)));
            }
        }

        @Override
        public void desiredPodsChanged(int desired) {
            thenStep(() -> tracker.onDesiredPodsChanged(cluster, desired));
        }

        @Override
        public void observed() {
            if (!closed) {
                parts.hooks().changed();
            }
        }

        @Override
        public void log(Kind kind, Message text) {
            if (!closed) {
                parts.publisher().emit(kind, cluster, 0, text);
            }
        }

        private void setReachable(boolean reachable) {
            tracker.state(
                    tracker.state().with(tracker.state().progressOf(cluster).withReachable(reachable)));
        }

        private void thenStep(Runnable change) {
            if (!closed) {
                change.run();
                step();
            }
        }
    }

    private boolean hasChangedNothing() {
        return !open.attached()
                && parts.group().isEmpty()
                && rollouts.values().stream().noneMatch(ClusterRollout::hasWritten);
    }

    private void refuse(String message) {
        // Stop the rollouts first, so that they cannot lock a cluster while the release records are being flushed.
        rollouts.values().forEach(ClusterRollout::detach);
        tracker.state(tracker.state().untouched());
        endTakenOver(message, Outcome.REFUSED);
    }

    /**
     * Ends the release in this process, because another process has taken the release over or another release has
     * replaced it.
     */
    private void endTakenOver(String message, Outcome outcome) {
        if (!closed) {
            tracker.onTakenOver(message);
            end(outcome);
        }
    }

    /** Called when another process has sent a command by setting a label. */
    private void onCommandLabel(String cluster, String label) {
        if (!closed && labelCommands.execute(cluster, label)) {
            step();
            rollouts.get(cluster).onCommandHandled(label);
        }
    }

    private void step() {
        if (!closed) {
            parts.group().ifPresentOrElse(GroupControl::changed, () -> apply(decide()));
        }
    }

    /** Sets the goals of the clusters and starts the actions. */
    void apply(FleetActions decision) {
        if (closed) {
            return;
        }
        decision.goals().forEach((cluster, goal) -> assignGoal(cluster, goal, decision));
        for (Action action : decision.actions()) {
            if (action instanceof Action.Check check) {
                check(check);
            } else if (action instanceof Action.End end) {
                end(end.outcome());
            }
        }
        settle();
    }

    /**
     * Decides the next actions and starts any soak timers. The timers start before the clusters get their target
     * states, so that a single write stores both the passed check and the end time of the soak.
     */
    private FleetActions decide() {
        FleetActions decision = FleetDecision.next(tracker.state());
        return startSoaks(decision) ? FleetDecision.next(tracker.state()) : decision;
    }

    /** Returns whether a timer was started, which changes the state. */
    boolean startSoaks(FleetActions decision) {
        boolean started = false;
        for (Action action : decision.actions()) {
            started |= action instanceof Action.Soak soak && soaks.start(soak);
        }
        return started;
    }

    /**
     * Does the follow-up work after a step. Responds to a pause command once the pause is written to the clusters, ends
     * a run that was aborted, and cancels a check that is no longer needed.
     */
    private void settle() {
        labelCommands.settle();
        shifts.settle();
        boolean pauseComplete = tracker.state().paused() && tracker.pauseIsWritten();
        if (pauseComplete || !tracker.state().paused()) {
            pauseWritten.complete(null);
            pauseWritten = new CompletableFuture<>();
        }
        if (pauseComplete && tracker.leaving()) {
            end(Outcome.OPEN);
        }
        if (tracker.state().intent() != Intent.FORWARD) {
            shifts.end("release " + release + " is being promoted or rolled back and runs no further checks");
            checks.cancel();
        }
    }

    private void assignGoal(String cluster, RolloutGoal goal, FleetActions decision) {
        ClusterRollout rollout = rollouts.get(cluster);
        boolean reverts = decision.reverts().contains(cluster);
        if (rollout.context().isUnreachable()) {
            return;
        }
        if (!(goal instanceof RolloutGoal.Hold)) {
            records.start(cluster);
        }
        turns.publishStart(rollout, goal, tracker.state(), reverts);
        tracker.state(tracker.state().with(tracker.state().progressOf(cluster).toward(goal, reverts)));
        if (!goal.equals(rollout.goal())) {
            tracker.leftGoal(cluster, goal);
        }
        rollout.setGoal(goal, reverts);
    }

    /**
     * Whether the given check must wait for an earlier check that was running when Jenkins restarted. Jenkins continues
     * to run the earlier check's pipeline block after the restart. Starting a check for another cluster would interrupt
     * that block.
     */
    private boolean yieldsToInterrupted(Action.Check check) {
        return interrupted
                .filter(first -> rollouts.containsKey(first.cluster()))
                .filter(first -> !check.group().clusters().contains(first.cluster()))
                .filter(first -> !tracker.blockedClusters().contains(first.cluster()))
                .filter(first -> rollouts.get(first.cluster()).goal() instanceof RolloutGoal.Grow grow
                        && grow.batch() == first.batch()
                        && !grow.passed())
                .isPresent();
    }

    private void check(Action.Check check) {
        if (yieldsToInterrupted(check)) {
            return;
        }
        boolean runs = checks.start(
                check, () -> ReleaseReports.report(release, tracker.state(), check.wave(), rollouts), verdict -> {
                    if (!closed) {
                        tracker.onVerdict(check, verdict);
                        step();
                    }
                });
        if (runs) {
            parts.publisher().checkStarted(check.wave());
        }
    }

    void end(Outcome outcome) {
        if (closed) {
            return;
        }
        closed = true;
        shifts.end("release " + release + " has already ended");
        unreachableClusters.close();
        records.end(tracker.state());
        pauseWritten.completeExceptionally(
                new ReleaseCommands.Refused("release " + release + " has already ended: " + outcome));
        soaks.cancel();
        checks.cancel();
        Message reason = outcome == Outcome.RELEASED
                ? Message.plain(ReleaseReports.released(rollouts, open.nothingToDoReason()))
                : reason();
        ReleaseResult result = result(outcome, reason);
        parts.publisher()
                .end(
                        result,
                        ReleaseReports.withOpenClusters(reason, result.clusters()),
                        ReleaseReports.rolledBackVersions(result.outcome(), spec, rollouts));
        parts.publisher().flush().whenComplete((done, failure) -> parts.serial().execute(() -> {
            CompletableFuture<?>[] ends =
                    rollouts.values().stream().map(this::end).toArray(CompletableFuture<?>[]::new);
            CompletableFuture.allOf(ends)
                    .whenComplete((all, failed) -> parts.serial().execute(() -> onEnd.accept(result)));
        }));
    }

    private CompletableFuture<Void> end(ClusterRollout rollout) {
        return rollout.end(text ->
                parts.publisher().publishText(Kind.WARNING, rollout.context().name(), 0, text));
    }
}
