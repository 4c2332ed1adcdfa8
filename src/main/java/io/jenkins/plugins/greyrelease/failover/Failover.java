package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.failover.FailoverPlan.Move;
import io.jenkins.plugins.greyrelease.failover.FailoverResult.Outcome;
import io.jenkins.plugins.greyrelease.failover.MoveProgress.State;
import io.jenkins.plugins.greyrelease.failover.MoveRun.Result;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Ending;
import io.jenkins.plugins.greyrelease.failover.Transfer.Scope;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves apps from source clusters to target clusters, or back. A failover computes a plan, asks a user to confirm that
 * unreachable source clusters are shut down, and then moves all apps concurrently. All state is stored in the clusters,
 * so an interrupted failover can be resumed by running it again.
 *
 * <p>Call {@link #start} once. The other methods are thread-safe.
 */
public final class Failover {

    private final FailoverScope scope;
    private final FailoverSettings settings;
    private final Registries registries;
    private final Scheduler scheduler;
    private final Ids ids;
    private final FailoverHooks hooks;
    private final SerialExecutor serial;
    private final CompletableFuture<FailoverResult> result = new CompletableFuture<>();
    private final List<MoveRun> runs = new ArrayList<>();
    private final Map<Move, MoveProgress> progress = new LinkedHashMap<>();
    private CompletableFuture<String> confirmation;
    private RequestSwitch requests;
    private Rollbacks rollbacks;
    private volatile String status = "reading the cluster state";
    private String stoppedBy;

    /** Creates the failover. No request is sent until {@link #start} is called. */
    public Failover(
            FailoverScope scope,
            FailoverSettings settings,
            Registries registries,
            Scheduler scheduler,
            Ids ids,
            FailoverHooks hooks) {
        this.scope = scope;
        this.settings = settings;
        this.registries = registries;
        this.scheduler = scheduler;
        this.ids = ids;
        this.hooks = hooks;
        this.serial = new SerialExecutor(scheduler, result::completeExceptionally);
    }

    /** Starts the failover. The future fails only because of a bug. */
    public CompletableFuture<FailoverResult> start() {
        SiteSurvey.of(scope, settings.back(), registries, scheduler)
                .whenComplete((survey, failure) -> serial.execute(() -> {
                    if (failure == null) {
                        survey.errors().forEach(hooks::log);
                        FailoverVerdict.beforePlan(survey, settings.partly())
                                .ifPresentOrElse(this::end, () -> plan(survey));
                    } else {
                        end(Outcome.REFUSED, Causes.describe(failure), FailoverPlan.NOTHING);
                    }
                }));
        return result;
    }

    /** Stops the failover after the requests in flight have completed. */
    public void stop(String by) {
        serial.execute(() -> {
            stoppedBy = by;
            if (confirmation != null) {
                confirmation.cancel(false);
            }
            stopMoves();
        });
    }

    /** Returns a human-readable description of the current activity. */
    public String status() {
        return status;
    }

    private void stopMoves() {
        if (requests != null) {
            requests.stop();
            rollbacks.stop();
        }
        runs.forEach(MoveRun::stop);
    }

    private void plan(SiteSurvey survey) {
        survey.unknownNamespaces()
                .forEach(namespace -> hooks.log("warning: namespace " + namespace + " has no workloads"));
        if (settings.note()) {
            note(survey);
            return;
        }
        FailoverPlan plan = settings.back() ? ReturnPlanner.of(survey) : FailoverPlanner.of(survey);
        hooks.planned(PlanText.table(plan));
        Optional<FailoverResult> rejected = FailoverVerdict.ofPlan(survey, plan, settings.partly());
        if (rejected.isPresent()) {
            end(rejected.get());
        } else if (settings.dryRun()) {
            end(Outcome.DONE, "", plan);
        } else if (needsSourcesOff(plan)) {
            confirmSourcesOff(survey, plan);
        } else {
            execute(survey, plan);
        }
    }

    private static boolean needsSourcesOff(FailoverPlan plan) {
        return plan.moves().stream().anyMatch(move -> move.transfer().scope() == Scope.GIVER_OFF);
    }

    private void note(SiteSurvey survey) {
        List<SiteNote> notes = SiteNote.of(survey);
        status = "recording " + CountText.of(notes.size(), "replica count");
        Futures.all(notes.stream()
                        .map(note -> note.write(cluster(note.cluster())))
                        .toList())
                .whenComplete((written, failure) -> serial.execute(() -> {
                    if (failure != null) {
                        end(
                                Outcome.FAILED,
                                "failed to record some replica counts: " + Causes.describe(failure)
                                        + ". Rerun the failover step",
                                FailoverPlan.NOTHING);
                        return;
                    }
                    if (!notes.isEmpty()) {
                        hooks.log("recorded the replica counts of " + CountText.of(notes.size(), "app"));
                    } else if (survey.errors().isEmpty()) {
                        hooks.log("all recorded replica counts are up to date");
                    }
                    if (survey.errors().isEmpty()) {
                        end(Outcome.DONE, "", FailoverPlan.NOTHING);
                    } else {
                        end(Outcome.OPEN, FailoverVerdict.unreachable(survey), FailoverPlan.NOTHING);
                    }
                }));
    }

    private boolean endsBecauseStopped(FailoverPlan plan) {
        if (stoppedBy != null) {
            end(Outcome.ABORTED, "stopped by " + stoppedBy + " before anything was changed", plan);
        }
        return stoppedBy != null;
    }

    private void confirmSourcesOff(SiteSurvey survey, FailoverPlan plan) {
        if (endsBecauseStopped(plan)) {
            return;
        }
        List<String> unreachable = List.copyOf(survey.unreachableGivers().keySet());
        String names = String.join(", ", unreachable);
        String targets = survey.receivers().stream().map(SiteSnapshot::cluster).collect(Collectors.joining(", "));
        status = "waiting for a user to confirm the shutdown of " + names;
        confirmation = hooks.areOff(
                unreachable,
                names + (unreachable.size() == 1 ? " is" : " are")
                        + " unreachable. The old pods may still be running and writing"
                        + " to the same data as the pods that would start in " + targets + ". " + PlanText.summary(plan)
                        + ". Are you sure that " + names
                        + (unreachable.size() == 1 ? " is shut down?" : " are shut down?"));
        confirmation.whenComplete((objection, failure) -> serial.execute(() -> {
            if (failure == null && objection.isEmpty()) {
                execute(survey, plan);
            } else if (!endsBecauseStopped(plan)) {
                end(
                        Outcome.REFUSED,
                        "nothing was changed because the shutdown of " + names + " was not confirmed: "
                                + (failure == null ? objection : Causes.describe(failure)),
                        plan);
            }
        }));
    }

    private void execute(SiteSurvey survey, FailoverPlan plan) {
        if (endsBecauseStopped(plan)) {
            return;
        }
        Map<AppKey, List<Move>> byApp = plan.moves().stream()
                .collect(Collectors.groupingBy(Move::app, LinkedHashMap::new, Collectors.toList()));
        requests = new RequestSwitch(hooks, serial, byApp.keySet(), settings.partly());
        List<String> off =
                needsSourcesOff(plan) ? List.copyOf(survey.unreachableGivers().keySet()) : List.of();
        rollbacks = new Rollbacks(hooks, off, scheduler, serial);
        MoveContext context = new MoveContext(
                settings,
                survey.lastTurn().next(ids.next(5)),
                scheduler,
                ids,
                serial,
                requests,
                rollbacks,
                hooks.holdStarts(),
                hooks::log,
                new HashSet<>());
        status = "moving " + CountText.of(byApp.size(), "app");
        plan.moves().forEach(move -> progress.put(move, MoveProgress.of(move, State.MOVING, "")));
        publish(plan);
        Duration startedAt = scheduler.elapsed();
        List<CompletableFuture<Result>> ends = new ArrayList<>();
        for (List<Move> moves : byApp.values()) {
            MoveRun run = new MoveRun(moves, clusters(moves), context);
            runs.add(run);
            ends.add(run.start().thenCompose(end -> {
                ended(end);
                publish(plan);
                return addToHistory(end).thenApply(written -> end);
            }));
        }
        Futures.all(ends)
                .thenComposeAsync(all -> rollbacks.finish(timeLeft(startedAt)).thenApply(done -> all), serial)
                .whenComplete((all, bug) -> serial.execute(() -> {
                    if (bug != null) {
                        result.completeExceptionally(bug);
                        return;
                    }
                    FailoverResult verdict = FailoverVerdict.ofMoves(
                            survey, plan, all, Optional.ofNullable(stoppedBy), requests.progress());
                    if (verdict.outcome() == Outcome.DONE) {
                        hooks.log(PlanText.conclusion(plan, verdict.moved().size(), settings.back()));
                    }
                    end(verdict);
                }));
    }

    private Duration timeLeft(Duration startedAt) {
        Duration left = settings.timeout().minus(scheduler.elapsed().minus(startedAt));
        return left.isNegative() ? Duration.ZERO : left;
    }

    private SortedMap<String, Cluster> clusters(List<Move> moves) {
        SortedMap<String, Cluster> clusters = new TreeMap<>();
        moves.forEach(move -> move.transfer().clusters().forEach(name -> clusters.put(name, cluster(name))));
        return clusters;
    }

    private void ended(Result end) {
        State state =
                switch (end.ending()) {
                    case DONE -> settings.back() ? State.RETURNED : State.FAILED_OVER;
                    case OPEN -> State.SOURCE_OFF;
                    case SUPERSEDED, INCOMPLETE -> State.INCOMPLETE;
                };
        end.moves().forEach(move -> progress.put(move, MoveProgress.of(move, state, end.message())));
        if (end.ending() == Ending.INCOMPLETE) {
            hooks.log("failed to move " + end.app().describe() + ": " + end.message());
        }
        // If a newer failover run has taken over one app, stop moving all apps, because the newer run reflects what the
        // user wants now.
        if (end.ending() == Ending.SUPERSEDED) {
            stopMoves();
        }
        requests.ended(end.app());
    }

    private void publish(FailoverPlan plan) {
        List<MoveProgress> all = new ArrayList<>(progress.values());
        plan.refused().forEach(refusal -> all.add(MoveProgress.of(refusal)));
        plan.arrived().forEach(app -> all.add(MoveProgress.arrived(app)));
        hooks.progress(all);
    }

    /**
     * Adds an entry about the completed move to the app's history. A write failure is only logged, because the app has
     * already moved.
     */
    private CompletableFuture<Void> addToHistory(Result end) {
        CompletableFuture<Void> written = CompletableFuture.completedFuture(null);
        if (!end.hasScaled() || end.ending() != Ending.DONE && end.ending() != Ending.OPEN) {
            return written;
        }
        for (Move move : end.moves()) {
            Message text = settings.back()
                    ? Message.of("deed.returned", "returned from {0} to {1}", move.giver(), move.receiver())
                    : Message.of(
                            "deed.moved",
                            "moved from {0} to {1} with {2} {3}",
                            move.giver(),
                            move.receiver(),
                            move.pods(),
                            move.pods() == 1 ? "pod" : "pods");
            AppActionLog.Entry entry = new AppActionLog.Entry(scheduler.now(), hooks.by(), text);
            written = written.thenCompose(before -> AppActionLog.add(
                    cluster(move.receiver()), move.app().namespace(), move.app().app(), entry));
        }
        return written.exceptionally(failure -> {
            serial.execute(() -> hooks.log(
                    end.app().describe() + ": cannot add the move to the app's history: " + Causes.describe(failure)));
            return null;
        });
    }

    private Cluster cluster(String name) {
        return Stream.concat(scope.from().stream(), scope.to().stream())
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow()
                .cluster();
    }

    private void end(Outcome outcome, String reason, FailoverPlan plan) {
        end(FailoverVerdict.unchanged(outcome, reason, plan));
    }

    private void end(FailoverResult verdict) {
        status = "ended";
        result.complete(verdict);
    }
}
