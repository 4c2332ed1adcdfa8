package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.ImageChange;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.ApprovalNote;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseDiff;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.preflight.ConfigChanges;
import io.jenkins.plugins.greyrelease.release.preflight.ImageChanges;
import io.jenkins.plugins.greyrelease.release.preflight.OverloadCheck;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseRemarks;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.preflight.TemplateChanges;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** One release from preflight to its end. All work runs on the release's own serial executor, and no thread blocks. */
final class ReleaseLifecycle implements Release {
    private final ProcessContext process;
    private final ReleaseSpec spec;
    private final ReleaseLog log;
    private final EventPublisher publisher;
    private final ReleaseHooks hooks;
    private final SerialExecutor serial;
    private final CompletableFuture<ReleaseResult> result = new CompletableFuture<>();
    private final PendingCommands pendingCommands;
    private final RunningRelease.Parts parts;
    private final ReleaseOpener opener;
    private IfBusyChoice opening = IfBusyChoice.REFUSE;
    /**
     * The reason for the rollback. It is kept here so that it is not lost when the release reruns preflight and resumes
     * with different clusters.
     */
    private Message reason = Message.NONE;
    /**
     * The labels of the exclusion commands that have already been handled. An exclusion command removes clusters from
     * the release. Each command reopens the release only once.
     */
    private final Set<String> handledExclusions = new HashSet<>();

    private boolean superseded;
    private volatile String id = "";
    private volatile RunningRelease running;
    /** The clusters as they were when the release started or resumed. */
    private volatile Collection<RolloutContext> contexts = List.of();

    private volatile List<String> overloads = List.of();

    private volatile CompletableFuture<List<String>> config = CompletableFuture.completedFuture(List.of());

    ReleaseLifecycle(ProcessContext process, ReleaseSpec spec, ReleaseHooks hooks) {
        this.process = process;
        this.spec = spec;
        this.hooks = hooks;
        this.log = new ReleaseLog(spec, hooks.by());
        this.publisher = new EventPublisher(process.scheduler(), hooks, log, spec.isRollback());
        this.pendingCommands = new PendingCommands(spec.app());
        this.serial = new SerialExecutor(process.scheduler(), this::onUnexpectedError);
        this.parts = new RunningRelease.Parts(process, serial, publisher, hooks, new Reopening(), Optional.empty());
        this.opener = new ReleaseOpener(spec, parts, serial, pendingCommands, new OpenListener());
    }

    /** Starts the release. Call only once. */
    void start(IfBusyChoice choice) {
        serial.execute(() -> opener.open(choice));
    }

    /** Rejects the release before anything is changed. */
    void refuse(String message) {
        serial.execute(() -> ended(Outcome.REFUSED, Message.plain(message)));
    }

    /** Whether this rollback was rejected because the release to undo is no longer in progress. */
    boolean gone() {
        return opener.gone();
    }

    /**
     * Supersedes other releases of this process, unless this release could not start afterwards because of a freeze.
     * A cluster that cannot be read does not prevent their rollback.
     */
    void unlessFrozen(Runnable supersede) {
        new FreezeCheck(process, spec)
                .inAllClusters()
                .thenAccept(obstacle -> serial.execute(() -> {
                    if (obstacle.orElse(null) instanceof ReleaseStart.Result.Refused refused) {
                        ended(Outcome.REFUSED, Message.lines(refused.problems()));
                    } else {
                        supersede.run();
                    }
                }));
    }

    /** Rolls this release back and ends it as superseded. Called when a newer release of the app takes over. */
    void supersede() {
        serial.execute(() -> {
            superseded = true;
            command(Command.ROLL_BACK_NOW, "a newer release").whenComplete((answer, failure) -> {
                if (failure != null) {
                    publisher.publish(Kind.PAUSED, "this release cannot be superseded now: " + failure.getMessage());
                }
            });
        });
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public CompletableFuture<ReleaseResult> result() {
        return result;
    }

    @Override
    public CompletableFuture<String> command(Command command, String by) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        serial.execute(() -> {
            if (result.isDone()) {
                answer.completeExceptionally(new ReleaseCommands.Refused(ReleaseCommands.ended(id, command)));
            } else if (running != null) {
                running.command(command, by, answer);
            } else {
                pendingCommands.accept(
                        new PendingCommands.IssuedCommand(command, by),
                        opener.other().isPresent(),
                        answer);
            }
        });
        return answer;
    }

    @Override
    public CompletableFuture<String> shift(TrafficShift shift) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        serial.execute(() -> {
            if (result.isDone() && result.join().outcome() == Outcome.OPEN) {
                answer.completeExceptionally(new DetachedException(id));
            } else if (running == null || result.isDone()) {
                answer.completeExceptionally(
                        new ReleaseCommands.Refused("the release is not currently running the check of any batch"));
            } else {
                running.shift(shift, answer);
            }
        });
        return answer;
    }

    @Override
    public TrafficPolicy traffic() {
        return spec.traffic();
    }

    @Override
    public boolean failsOnUnstable() {
        return hooks.failsOnUnstable();
    }

    @Override
    public CheckNotes notes() {
        return hooks.notes();
    }

    @Override
    public void approval(ApprovalNote note) {
        serial.execute(() -> {
            if (!result.isDone()) {
                publisher.approval(note);
            }
        });
    }

    @Override
    public List<Message> changes() {
        return TemplateChanges.of(spec.app(), contexts());
    }

    @Override
    public List<String> configChanges() {
        return config.getNow(List.of(ReleaseDiff.LOADING));
    }

    @Override
    public List<String> patchedLines() {
        return ReleaseRemarks.patched(spec, contexts());
    }

    @Override
    public List<String> objectChanges() {
        return ReleaseRemarks.objectChanges(contexts());
    }

    @Override
    public List<String> downtime() {
        return ReleaseRemarks.downtime(spec, contexts());
    }

    @Override
    public List<String> images() {
        return ImageChanges.of(spec.app(), contexts());
    }

    @Override
    public Map<String, ImageChange> imagesByCluster() {
        return ImageChanges.byCluster(contexts());
    }

    @Override
    public List<String> checksLeft() {
        RunningRelease current = running;
        return current == null || result.isDone() ? List.of() : current.checksLeft();
    }

    @Override
    public List<String> notApplied() {
        return ReleaseRemarks.notApplied(contexts());
    }

    @Override
    public List<String> overloads() {
        return overloads;
    }

    @Override
    public List<ReleaseEvent> soFar() {
        return publisher.soFar();
    }

    @Override
    public String status() {
        RunningRelease current = running;
        if (result.isDone()) {
            return "ended";
        }
        if (current != null) {
            return current.status();
        }
        return opener.other()
                .map(before -> "rolling back the previous release before this release starts\n" + before.status())
                .orElse("preflight");
    }

    @Override
    public ReleaseStatus picture() {
        RunningRelease current = running;
        boolean over = result.isDone();
        ReleaseStatus now = current != null
                ? current.statusSnapshot()
                : StatusReports.before(
                        spec,
                        Phase.PREFLIGHT,
                        opener.other()
                                .map(before -> Message.of(
                                        "status.superseding",
                                        "rolling back the previous release before this release starts: {0}",
                                        before.picture().message()))
                                .orElse(Message.of(
                                        "status.preflight",
                                        "preflight: checking all clusters before making any changes")));
        return over ? StatusReports.ended(now, result.join(), spec.isRollback()) : now;
    }

    @Override
    public ReleaseOutline outline() {
        RunningRelease current = running;
        return current == null ? ReleaseOutline.NONE : new ReleaseOutline(List.of(current.outline(0)));
    }

    @Override
    public CompletableFuture<Void> detach() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        serial.execute(() -> {
            publisher.startFlush();
            CompletableFuture<Void> given =
                    running == null ? CompletableFuture.completedFuture(null) : running.detachAndReleaseLeases();
            CompletableFuture<Void> before = opener.close();
            ended(
                    Outcome.OPEN,
                    Message.plain("this process has stopped running the release. Run the release again to resume it"));
            CompletableFuture.allOf(given, before).thenRun(() -> done.complete(null));
        });
        return done;
    }

    /** Receives the result of preflight, and then either starts the release or rejects it. */
    private final class OpenListener implements ReleaseOpener.Listener {
        @Override
        public boolean hasStarted() {
            return !id.isEmpty() || hooks.hasStarted();
        }

        @Override
        public void startRelease(ReleaseStart.Result.Open open, IfBusyChoice choice) {
            if (pendingCommands.stopped() && !open.attached()) {
                refuse(Message.of(
                        "status.stopped-early", "stopped by {0} before anything was changed", pendingCommands.by()));
            } else if (!id.isEmpty() && !open.release().equals(id) && !hasEnded(open)) {
                ended(
                        Outcome.OPEN,
                        Message.plain(
                                "release " + id + " is no longer in progress: another process or user has ended it"));
            } else {
                // The hooks can reject a release only if it is new. A release that has already started must resume,
                // regardless of the versions that its clusters now run.
                List<String> objections = open.attached() || !id.isEmpty()
                        ? List.of()
                        : hooks.objections(open.state().plan(), ReleaseForecast.running(open));
                if (objections.isEmpty()) {
                    running(open, choice);
                } else {
                    refuse(Message.plain(String.join("; ", objections)));
                }
            }
        }

        /** Whether the release has ended in all clusters that are not excluded. */
        private boolean hasEnded(ReleaseStart.Result.Open open) {
            return open.contexts().values().stream().allMatch(RolloutContext::alreadyReleased);
        }

        @Override
        public void refuse(Message message) {
            // If the release has already started, report it as unfinished. "Rejected" would imply that nothing was
            // changed.
            ended(id.isEmpty() ? Outcome.REFUSED : Outcome.OPEN, message);
        }
    }

    private Collection<RolloutContext> contexts() {
        RunningRelease current = running;
        return current == null ? contexts : current.contexts();
    }

    private void running(ReleaseStart.Result.Open open, IfBusyChoice choice) {
        opening = choice;
        id = open.release();
        log.setReleaseId(id);
        contexts = open.contexts().values();
        config = ConfigChanges.of(spec, contexts);
        FleetState state = open.state();
        overloads = OverloadCheck.warnings(state.spec().traffic(), state.plan());
        boolean pauseRequested = pendingCommands.isPauseRequested() && state.intent() != Intent.BACK;
        running = new RunningRelease(
                (pauseRequested
                                ? open.with(
                                        state.paused(new PauseReason(PauseReason.Cause.PERSON, pendingCommands.by())))
                                : open)
                        .withRollbackReason(reason),
                parts,
                end -> result.complete(opener.withAbandoned(
                        superseded && end.outcome() == Outcome.ROLLED_BACK ? end.superseded() : end)));
        running.start();
        pendingCommands
                .stop()
                .ifPresent(given -> running.command(given.command(), given.by(), new CompletableFuture<>()));
    }

    /** Detaches from the clusters and reopens the release, the same way as another process would resume it. */
    private final class Reopening implements ReleaseReopening {
        @Override
        public void onReachable(String cluster) {
            reopen(Kind.REACHABLE, "cluster " + cluster + " is reachable again and will also be rolled back");
        }

        @Override
        public boolean onExclusion(Cluster in, String commandLabel) {
            boolean first = handledExclusions.add(commandLabel);
            if (first) {
                ExcludedCluster.in(in, spec.namespace(), spec.app())
                        .thenAccept(opener::exclude)
                        .whenComplete((done, failure) -> serial.execute(() -> reopen(
                                Kind.ASKED,
                                "clusters were excluded from the release. Rechecking the remaining clusters")));
            }
            return first;
        }

        private void reopen(Kind kind, String message) {
            publisher.publish(kind, message);
            RunningRelease before = running;
            reason = before.reason();
            running = null;
            before.detachForReopening();
            publisher.reset();
            opener.open(opening);
        }
    }

    private void ended(Outcome outcome, Message reason) {
        if (result.isDone()) {
            return;
        }
        if (running != null) {
            log.detached(reason.text());
            result.complete(running.result(outcome, reason));
            return;
        }
        publisher.endBeforeStart(outcome, reason);
        result.complete(opener.withAbandoned(new ReleaseResult(
                id,
                outcome,
                PlanBinding.change(spec.change()),
                PlanBinding.of(spec).hash(),
                List.of(),
                reason)));
    }

    /**
     * Ends the release after a bug in this program. Nothing more is written; a new run resumes from the clusters'
     * labels.
     */
    private void onUnexpectedError(RuntimeException error) {
        log.unexpectedError(error);
        opener.close();
        if (running != null) {
            running.detach();
        }
        ended(
                Outcome.OPEN,
                Message.plain(
                        "an internal error stopped the release: " + error + ". Run the release again to resume it"));
    }
}
