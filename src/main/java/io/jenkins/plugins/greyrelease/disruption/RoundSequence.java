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
 * Runs the rounds of a maintenance in sequence: cordon, drain, run the block, and wait for the nodes to return. Each
 * round is planned from the current state; the first plan only estimates the number of rounds.
 *
 * <p>Runs on the maintenance's serial executor.
 */
final class RoundSequence {
    /** The time allowed for changes to reach all caches. */
    private static final Duration SETTLE = Duration.ofMillis(300);

    private final MaintenanceSpec spec;
    private final DrainContext setting;
    private final DrainInformers informers;
    private final MaintenanceHooks hooks;
    private final NodeWriter writer;
    private final ReadyNodesWait room;
    private final MaintenanceProgress tally = new MaintenanceProgress();
    private final BiConsumer<Outcome, String> end;
    private final DoneElsewhere elsewhere;
    private volatile String doing = "reads the cluster";
    private DrainRound round;
    private CompletableFuture<Verdict> block;
    private ReturningNodes back;
    private boolean began;
    private boolean busy;
    private String stoppedBy;

    /** @param end called once, when the maintenance ends */
    RoundSequence(
            MaintenanceSpec spec,
            DrainContext setting,
            DrainInformers informers,
            MaintenanceHooks hooks,
            DoneElsewhere elsewhere,
            BiConsumer<Outcome, String> end) {
        this.spec = spec;
        this.setting = setting;
        this.informers = informers;
        this.hooks = hooks;
        this.elsewhere = elsewhere;
        this.end = end;
        this.room = new ReadyNodesWait(spec, setting);
        this.writer = new NodeWriter(setting, informers::written);
    }

    /** Whether the initial checks have passed. */
    boolean began() {
        return began;
    }

    /** Whether a write is in progress. No decision is made until it completes. */
    boolean busy() {
        return busy;
    }

    /** Describes the current activity. May be called from any thread. */
    String doing() {
        return doing;
    }

    /** The caller must reconcile afterwards. */
    void stop(String by) {
        stoppedBy = stoppedBy == null ? by : stoppedBy;
        if (block != null) {
            block.cancel(false);
        }
    }

    /** Cancels the block and ignores its result. */
    void close() {
        CompletableFuture<Verdict> open = block;
        block = null;
        if (open != null) {
            open.cancel(false);
        }
    }

    MaintenanceResult result(Outcome outcome, String reason) {
        return tally.result(outcome, reason, round);
    }

    /** Decides the next action. Must not be called while {@link #busy} is true. */
    void look() {
        DrainSnapshot objects = informers.objects();
        if (!began) {
            begin(objects);
        } else if (stoppedBy != null && round == null) {
            abort();
        } else if (round != null && block == null) {
            drain(objects);
        } else if (back != null) {
            returning(objects);
        } else if (room.on() && room.changed(objects)) {
            again();
        } else if (room.on() && room.late()) {
            end.accept(Outcome.OPEN, room.lateness());
        }
    }

    private void begin(DrainSnapshot objects) {
        MaintenanceStart opening = MaintenanceStart.of(
                objects, spec, elsewhere.close(), setting.scheduler().now());
        NodeChoice choice = opening.choice();
        tally.left(choice, opening.plan());
        if (!opening.problems().isEmpty()) {
            end.accept(Outcome.REFUSED, String.join("\n", opening.problems()));
            return;
        }
        began = true;
        opening.notes().forEach(hooks::log);
        if (spec.dryRun()) {
            opening.rounds(objects).forEach(hooks::log);
            end.accept(Outcome.DONE, "");
        } else if (stoppedBy != null) {
            abort();
        } else if (choice.ended() || choice.round().isEmpty()) {
            next(choice, opening.plan());
        } else if (choice.returning(objects)) {
            back = ReturningNodes.afterWork(choice.round(), objects, spec, setting);
            waitForThem(choice.round());
        } else {
            cordoned(choice.round(), objects);
        }
    }

    private void next(NodeChoice choice, RoundPlan plan) {
        if (choice.ended() || choice.todo().isEmpty()) {
            tidy(choice.marked(tally.through()));
            return;
        }
        NextRound next = NextRound.of(informers.objects(), plan.rounds().get(0), choice.todo(), spec.maxParallel());
        if (next.nodes().isEmpty()) {
            doing = "waits until fewer nodes are down";
            room.waitFor(next.down());
            return;
        }
        room.over();
        doing = "cordons " + next.nodes();
        tally.begin();
        hooks.log("round " + tally.number() + " of " + tally.rounds() + ": cordons " + String.join(", ", next.nodes()));
        after(writer.take(next.nodes(), tally.number()), taken -> {
            if (taken.isEmpty()) {
                // Another client has cordoned all of these nodes since they were read.
                again();
            } else {
                cordoned(taken, informers.objects());
            }
        });
    }

    private void cordoned(List<String> nodes, DrainSnapshot objects) {
        round = new DrainRound(nodes, spec.pods(), setting);
        doing = "drains " + String.join(", ", nodes);
        round.takeUpClaims(objects);
        setting.lookAfter(Duration.ZERO);
        setting.lookAfter(spec.drainTimeout());
    }

    private void drain(DrainSnapshot objects) {
        Optional<String> interfered = round.interfered(objects);
        boolean late = round.lasts().compareTo(spec.drainTimeout()) >= 0;
        if (stoppedBy != null || interfered.isPresent() || late) {
            round.stop();
        }
        round.look(objects);
        if (!round.quiet() && (stoppedBy != null || interfered.isPresent() || late)) {
            return;
        }
        if (stoppedBy != null) {
            abort();
        } else if (interfered.isPresent()) {
            end.accept(
                    Outcome.OPEN, interfered.get() + "; nothing more is touched. Run it again to begin again with it");
        } else if (round.done(objects)) {
            work();
        } else if (late) {
            end.accept(Outcome.OPEN, round.late(objects, spec.drainTimeout()));
        }
    }

    private void work() {
        List<String> nodes = round.nodes();
        after(writer.phase(nodes, NodeLabels.Phase.WORKING), done -> {
            if (stoppedBy != null) {
                abort();
                return;
            }
            doing = "works on " + String.join(", ", nodes);
            ReturningNodes asTheyWere = ReturningNodes.beforeWork(nodes, informers.objects(), spec, setting);
            block = hooks.work(nodes, tally.number(), tally.rounds());
            block.whenComplete(
                    (verdict, failure) -> setting.serial().execute(() -> worked(nodes, asTheyWere, verdict, failure)));
        });
    }

    private void worked(List<String> nodes, ReturningNodes asTheyWere, Verdict verdict, Throwable failure) {
        if (block == null) {
            return;
        }
        block = null;
        if (stoppedBy == null && verdict != null && verdict.good()) {
            tally.worked(round);
            round = null;
            back = asTheyWere;
            after(writer.phase(nodes, NodeLabels.Phase.RETURNING), done -> waitForThem(nodes));
        } else if (stoppedBy != null || verdict instanceof Verdict.Aborted) {
            stoppedBy = stoppedBy != null ? stoppedBy : ((Verdict.Aborted) verdict).reason();
            abort();
        } else {
            end.accept(Outcome.FAILED, round.failed(verdict, failure));
        }
    }

    private void waitForThem(List<String> nodes) {
        doing = "waits until " + String.join(", ", nodes) + (nodes.size() == 1 ? " is" : " are") + " back";
        hooks.log("round " + tally.number() + ": the block is through; " + doing);
        back.begin();
        setting.lookAfter(Duration.ZERO);
    }

    private void returning(DrainSnapshot objects) {
        List<String> here = back.look(objects);
        if (!here.isEmpty()) {
            after(writer.phase(here, NodeLabels.Phase.DONE), done -> setting.lookAfter(Duration.ZERO));
        } else if (back.left().isEmpty()) {
            back = null;
            hooks.log("round " + tally.number() + " is through");
            again();
        } else if (back.late()) {
            end.accept(Outcome.OPEN, back.lateness());
        }
    }

    /** Plans the next round from a new snapshot, because the previous round has moved pods. */
    private void again() {
        busy = true;
        setting.scheduler().after(SETTLE, () -> setting.serial().execute(() -> {
            busy = false;
            if (stoppedBy != null) {
                abort();
                return;
            }
            DrainSnapshot objects = informers.objects();
            NodeChoice choice = NodeChoice.of(objects, spec, new Problems())
                    .without(tally.through())
                    .without(elsewhere.close());
            RoundPlan plan = RoundPlanner.plan(DrainTasks.of(objects, choice.todo(), spec.maxParallel()));
            tally.left(choice, plan);
            next(choice, plan);
        }));
    }

    /**
     * Removes the labels after all nodes are finished. The node marked ENDED is cleaned last, so that a crash here does
     * not make the next process start over.
     */
    private void tidy(List<String> done) {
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
        StoppedDrain leaving = StoppedDrain.of(informers.objects(), spec, round == null ? List.of() : round.nodes());
        doing = "uncordons " + leaving.open();
        after(
                writer.release(leaving.open()),
                // The block's effect on these nodes is unknown, so a rerun works on them again.
                done -> after(
                        writer.phase(leaving.closed(), NodeLabels.Phase.DRAINING),
                        noted -> end.accept(Outcome.ABORTED, "stopped by " + stoppedBy + "; " + leaving.words())));
    }

    /** Continues after the write completes. Nothing else starts in the meantime. */
    private <T> void after(CompletableFuture<T> writing, Consumer<T> then) {
        busy = true;
        writing.whenComplete((written, failure) -> setting.serial().execute(() -> {
            busy = false;
            if (failure == null) {
                then.accept(written);
            } else {
                end.accept(Outcome.OPEN, Evictor.cause(failure).getMessage() + "; run it again when that is settled");
            }
        }));
    }
}
