package io.jenkins.plugins.greyrelease.disruption;

import io.jenkins.plugins.greyrelease.disruption.MaintenanceResult.Outcome;
import io.jenkins.plugins.greyrelease.disruption.round.RoundPlan;
import io.jenkins.plugins.greyrelease.disruption.round.RoundPlanner;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs the rounds of a maintenance in sequence. A round cordons and drains a group of nodes, runs the body of the
 * {@code nodeMaintenance} step, and waits for the nodes to become healthy. Each round is planned from the current
 * cluster state. The initial plan only provides an estimate of the number of rounds.
 *
 * <p>Runs on the maintenance's serial executor.
 */
final class RoundSequence {
    /** The time allowed for changes to reach all caches. */
    private static final Duration SETTLE_DELAY = Duration.ofMillis(300);

    private final MaintenanceSpec spec;
    private final DrainContext context;
    private final DrainInformers informers;
    private final MaintenanceHooks hooks;
    private final NodeWriter writer;
    private final ReadyNodesWait readyNodesWait;
    private final MaintenanceProgress progress = new MaintenanceProgress();
    private final BiConsumer<Outcome, String> end;
    private final ExternallyCompletedNodes elsewhere;
    private volatile String activity = "reading the cluster state";
    private DrainRound round;
    private CompletableFuture<Verdict> block;
    private NodeRecoveryWait returningNodes;
    private boolean started;
    private boolean busy;
    private String stoppedBy;

    /** @param end called once, when the maintenance ends */
    RoundSequence(
            MaintenanceSpec spec,
            DrainContext context,
            DrainInformers informers,
            MaintenanceHooks hooks,
            ExternallyCompletedNodes elsewhere,
            BiConsumer<Outcome, String> end) {
        this.spec = spec;
        this.context = context;
        this.informers = informers;
        this.hooks = hooks;
        this.elsewhere = elsewhere;
        this.end = end;
        this.readyNodesWait = new ReadyNodesWait(spec, context);
        this.writer = new NodeWriter(context, informers::written, informers::daemonSetPods);
    }

    /** Whether the initial checks have passed. */
    boolean hasStarted() {
        return started;
    }

    /** Whether a write is in progress. No decision is made until it completes. */
    boolean busy() {
        return busy;
    }

    /** Describes the current activity. May be called from any thread. */
    String activity() {
        return activity;
    }

    /**
     * Asks the maintenance to stop. If the body of the {@code nodeMaintenance} step is running, it is cancelled. The
     * caller must call {@link #reconcile} afterwards.
     */
    void stop(String by) {
        stoppedBy = stoppedBy == null ? by : stoppedBy;
        if (block != null) {
            block.cancel(false);
        }
    }

    /** Cancels the body of the {@code nodeMaintenance} step if it is running, and ignores the body's result. */
    void close() {
        CompletableFuture<Verdict> open = block;
        block = null;
        if (open != null) {
            open.cancel(false);
        }
    }

    MaintenanceResult result(Outcome outcome, String reason) {
        return progress.result(outcome, reason, round);
    }

    /** Decides the next action. Must not be called while {@link #busy} is true. */
    void reconcile() {
        DrainSnapshot snapshot = informers.snapshot();
        if (!started) {
            start(snapshot);
        } else if (stoppedBy != null && round == null) {
            abort();
        } else if (round != null && block == null) {
            drain(snapshot);
        } else if (returningNodes != null) {
            returning(snapshot);
        } else if (readyNodesWait.isWaiting() && readyNodesWait.changed(snapshot)) {
            planNextRound();
        } else if (readyNodesWait.isWaiting() && readyNodesWait.isTimedOut()) {
            end.accept(Outcome.OPEN, readyNodesWait.timeoutMessage());
        }
    }

    private void start(DrainSnapshot snapshot) {
        MaintenanceStart opening = MaintenanceStart.of(
                snapshot, spec, elsewhere.close(), context.scheduler().now());
        NodeChoice choice = opening.choice();
        progress.updatePlan(choice, opening.plan());
        if (!opening.problems().isEmpty()) {
            end.accept(Outcome.REFUSED, String.join("\n", opening.problems()));
            return;
        }
        started = true;
        opening.notes().forEach(hooks::log);
        if (spec.dryRun()) {
            opening.rounds(snapshot).forEach(hooks::log);
            end.accept(Outcome.DONE, "");
        } else if (stoppedBy != null) {
            abort();
        } else if (choice.ended() || choice.round().isEmpty()) {
            next(choice, opening.plan());
        } else if (choice.returning(snapshot)) {
            returningNodes = NodeRecoveryWait.afterWork(choice.round(), snapshot, spec, context);
            awaitReturn(choice.round());
        } else {
            cordoned(choice.round(), snapshot);
        }
    }

    private void next(NodeChoice choice, RoundPlan plan) {
        if (choice.ended() || choice.todo().isEmpty()) {
            cleanUp(choice.marked(progress.finishedNodes()));
            return;
        }
        NextRound next = NextRound.of(informers.snapshot(), plan.rounds().get(0), choice.todo(), spec.maxParallel());
        if (next.nodes().isEmpty()) {
            activity = "waiting until more nodes are Ready";
            readyNodesWait.waitFor(next.down());
            return;
        }
        readyNodesWait.end();
        activity = "cordoning " + next.nodes();
        progress.startRound();
        hooks.log("round " + progress.number() + " of " + progress.rounds() + ": cordoning "
                + String.join(", ", next.nodes()));
        after(writer.take(next.nodes(), progress.number()), taken -> {
            if (taken.isEmpty()) {
                // Another client has cordoned all of these nodes since they were read.
                planNextRound();
            } else {
                cordoned(taken, informers.snapshot());
            }
        });
    }

    private void cordoned(List<String> nodes, DrainSnapshot snapshot) {
        round = new DrainRound(nodes, spec.pods(), context);
        activity = "draining " + String.join(", ", nodes);
        round.adoptReservations(snapshot);
        context.reconcileAfter(Duration.ZERO);
        context.reconcileAfter(spec.drainTimeout());
    }

    private void drain(DrainSnapshot snapshot) {
        Optional<String> interference = round.interference(snapshot);
        boolean timedOut = round.elapsed().compareTo(spec.drainTimeout()) >= 0;
        if (stoppedBy != null || interference.isPresent() || timedOut) {
            round.stop();
        }
        round.reconcile(snapshot);
        if (!round.isIdle() && (stoppedBy != null || interference.isPresent() || timedOut)) {
            return;
        }
        if (stoppedBy != null) {
            abort();
        } else if (interference.isPresent()) {
            end.accept(
                    Outcome.OPEN,
                    interference.get()
                            + ". No further changes are made. Rerun the maintenance to drain the node again");
        } else if (round.done(snapshot)) {
            work();
        } else if (timedOut) {
            end.accept(Outcome.OPEN, round.timeoutMessage(snapshot, spec.drainTimeout()));
        }
    }

    private void work() {
        List<String> nodes = round.nodes();
        after(writer.phase(nodes, NodeLabels.Phase.WORKING), done -> {
            if (stoppedBy != null) {
                abort();
                return;
            }
            activity = "running the nodeMaintenance block on " + String.join(", ", nodes);
            NodeRecoveryWait beforeWork = NodeRecoveryWait.beforeWork(nodes, informers.snapshot(), spec, context);
            block = hooks.work(nodes, progress.number(), progress.rounds());
            block.whenComplete(
                    (verdict, failure) -> context.serial().execute(() -> worked(nodes, beforeWork, verdict, failure)));
        });
    }

    private void worked(List<String> nodes, NodeRecoveryWait beforeWork, Verdict verdict, Throwable failure) {
        if (block == null) {
            return;
        }
        block = null;
        if (stoppedBy == null && verdict != null && verdict.good()) {
            progress.worked(round);
            round = null;
            returningNodes = beforeWork;
            after(writer.phase(nodes, NodeLabels.Phase.RETURNING), done -> awaitReturn(nodes));
        } else if (stoppedBy != null || verdict instanceof Verdict.Aborted) {
            stoppedBy = stoppedBy != null ? stoppedBy : ((Verdict.Aborted) verdict).reason();
            abort();
        } else {
            end.accept(Outcome.FAILED, round.failureMessage(verdict, failure));
        }
    }

    private void awaitReturn(List<String> nodes) {
        activity =
                "waiting until " + String.join(", ", nodes) + (nodes.size() == 1 ? " is" : " are") + " healthy again";
        hooks.log("round " + progress.number() + ": the nodeMaintenance block has finished. Now " + activity);
        returningNodes.start();
        context.reconcileAfter(Duration.ZERO);
    }

    private void returning(DrainSnapshot snapshot) {
        List<String> returned = returningNodes.poll(snapshot);
        if (!returned.isEmpty()) {
            after(writer.phase(returned, NodeLabels.Phase.DONE), done -> context.reconcileAfter(Duration.ZERO));
        } else if (returningNodes.left().isEmpty()) {
            returningNodes = null;
            hooks.log("round " + progress.number() + " is complete");
            planNextRound();
        } else if (returningNodes.isTimedOut()) {
            end.accept(Outcome.OPEN, returningNodes.timeoutMessage());
        }
    }

    /**
     * Plans the next group of nodes to drain. Uses a new snapshot, because draining the previous group has moved pods.
     */
    private void planNextRound() {
        busy = true;
        context.scheduler().after(SETTLE_DELAY, () -> context.serial().execute(() -> {
            busy = false;
            if (stoppedBy != null) {
                abort();
                return;
            }
            DrainSnapshot snapshot = informers.snapshot();
            NodeChoice choice = NodeChoice.of(snapshot, spec, new Problems())
                    .without(progress.finishedNodes())
                    .without(elsewhere.close());
            RoundPlan plan = RoundPlanner.plan(DrainTasks.of(snapshot, choice.todo(), spec.maxParallel()));
            progress.updatePlan(choice, plan);
            next(choice, plan);
        }));
    }

    /**
     * Removes the maintenance labels after all nodes are finished. One node is first marked ENDED, and its labels are
     * removed last. After a crash during the cleanup, that mark prevents a rerun from draining the nodes whose labels
     * were already removed.
     */
    private void cleanUp(List<String> done) {
        if (done.isEmpty()) {
            end.accept(Outcome.DONE, "");
            return;
        }
        String last = done.get(done.size() - 1);
        after(
                writer.phase(List.of(last), NodeLabels.Phase.ENDED),
                noted -> after(writer.release(done), released -> end.accept(Outcome.DONE, "")));
    }

    private void abort() {
        StoppedDrain stopped = StoppedDrain.of(informers.snapshot(), spec, round == null ? List.of() : round.nodes());
        activity = "uncordoning " + stopped.uncordoned();
        after(
                writer.release(stopped.uncordoned()),
                // It is unknown whether the body of the {@code nodeMaintenance} step finished on these nodes. Reset
                // their phase, so that the body runs on them again when the maintenance is rerun.
                done -> after(
                        writer.phase(stopped.stillCordoned(), NodeLabels.Phase.DRAINING),
                        noted -> end.accept(Outcome.ABORTED, "stopped by " + stoppedBy + ". " + stopped.describe())));
    }

    /** Runs the callback after the write completes. No other action starts in the meantime. */
    private <T> void after(CompletableFuture<T> writing, Consumer<T> then) {
        busy = true;
        writing.whenComplete((written, failure) -> context.serial().execute(() -> {
            busy = false;
            if (failure == null) {
                then.accept(written);
            } else {
                end.accept(
                        Outcome.OPEN,
                        Evictor.cause(failure).getMessage() + ". Fix the cause and rerun the maintenance");
            }
        }));
    }
}
