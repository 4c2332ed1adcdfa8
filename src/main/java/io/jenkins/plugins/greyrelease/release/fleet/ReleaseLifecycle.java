package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.ImageChange;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.ApprovalNote;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Course;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.preflight.ConfigChanges;
import io.jenkins.plugins.greyrelease.release.preflight.ImageChanges;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** One release from preflight to its end. All work runs on the release's own serial executor, and no thread blocks. */
final class ReleaseLifecycle implements Release {
    private final ProcessContext engine;
    private final ReleaseSpec spec;
    private final ReleaseLog log;
    private final EventPublisher publisher;
    private final ReleaseHooks hooks;
    private final SerialExecutor serial;
    private final CompletableFuture<ReleaseResult> result = new CompletableFuture<>();
    private final PendingCommands early;
    private final RunningRelease.Parts parts;
    private final ReleaseOpener opener;
    private IfBusyChoice opening = IfBusyChoice.REFUSE;
    /** The reason for the rollback, kept in case the release is reopened. */
    private Message reason = Message.NONE;
    /** The cluster-excluding commands for which the release has already been reopened. */
    private final Set<String> leavings = new HashSet<>();

    private boolean superseded;
    private volatile String id = "";
    private volatile RunningRelease running;
    /** The clusters as they were when the release started or resumed. */
    private volatile Collection<RolloutContext> places = List.of();

    private volatile CompletableFuture<List<String>> config = CompletableFuture.completedFuture(List.of());

    ReleaseLifecycle(ProcessContext engine, ReleaseSpec spec, ReleaseHooks hooks) {
        this.engine = engine;
        this.spec = spec;
        this.hooks = hooks;
        this.log = new ReleaseLog(spec, hooks.by());
        this.publisher =
                new EventPublisher(engine.scheduler(), hooks, log, spec.change() instanceof ReleaseSpec.Change.Earlier);
        this.early = new PendingCommands(spec.app());
        this.serial = new SerialExecutor(engine.scheduler(), this::broken);
        this.parts = new RunningRelease.Parts(engine, serial, publisher, hooks, new Reopening());
        this.opener = new ReleaseOpener(spec, parts, serial, early, new Beginning());
    }

    /** Starts the release. Call only once. */
    void start(IfBusyChoice choice) {
        serial.execute(() -> opener.open(choice));
    }

    /** Rejects the release before anything is changed. */
    void refuse(String why) {
        serial.execute(() -> ended(Outcome.REFUSED, Message.plain(why)));
    }

    /** Whether this rollback was rejected because its release is no longer in progress. */
    boolean gone() {
        return opener.gone();
    }

    /** Called when a newer release of the app takes over: rolls back and ends as superseded. */
    void supersede() {
        serial.execute(() -> {
            superseded = true;
            command(Command.ROLL_BACK_NOW, "a newer release").whenComplete((answer, failure) -> {
                if (failure != null) {
                    publisher.say(Kind.PAUSED, "cannot be superseded now: " + failure.getMessage());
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
                early.take(
                        new PendingCommands.Given(command, by), opener.other().isPresent(), answer);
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
                answer.completeExceptionally(new ReleaseCommands.Refused("no check of a batch is running"));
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
        return TemplateChanges.of(spec.app(), places);
    }

    @Override
    public List<String> configChanges() {
        return config.getNow(List.of("its lines are still being read"));
    }

    @Override
    public List<String> patchedLines() {
        return ReleaseRemarks.patched(spec, places);
    }

    @Override
    public List<String> images() {
        return ImageChanges.of(spec.app(), places);
    }

    @Override
    public Map<String, ImageChange> imagesByCluster() {
        return ImageChanges.byCluster(places);
    }

    @Override
    public List<String> checksLeft() {
        RunningRelease under = running;
        return under == null || result.isDone() ? List.of() : under.checksLeft();
    }

    @Override
    public List<String> notApplied() {
        return ReleaseRemarks.notApplied(places);
    }

    @Override
    public List<ReleaseEvent> soFar() {
        return publisher.soFar();
    }

    @Override
    public String status() {
        RunningRelease under = running;
        if (result.isDone()) {
            return "ended";
        }
        if (under != null) {
            return under.status();
        }
        return opener.other()
                .map(before -> "rolls the release before it back\n" + before.status())
                .orElse("preflight");
    }

    @Override
    public ReleaseStatus picture() {
        RunningRelease under = running;
        boolean over = result.isDone();
        ReleaseStatus now = under != null
                ? under.picture()
                : StatusReports.before(
                        spec,
                        Course.PREFLIGHT,
                        opener.other()
                                .map(before -> Message.of(
                                        "status.superseding",
                                        "rolls the release before it back first: {0}",
                                        before.picture().message()))
                                .orElse(Message.of(
                                        "status.preflight",
                                        "preflight: every cluster is looked at before anything is changed")));
        return over ? StatusReports.ended(now, result.join()) : now;
    }

    @Override
    public CompletableFuture<Void> detach() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        serial.execute(() -> {
            publisher.hurry();
            CompletableFuture<Void> given = running == null ? CompletableFuture.completedFuture(null) : running.letGo();
            CompletableFuture<Void> before = opener.close();
            ended(Outcome.OPEN, Message.plain("this process stops driving it; run it again to go on"));
            CompletableFuture.allOf(given, before).thenRun(() -> done.complete(null));
        });
        return done;
    }

    /** Receives the result of opening the release. */
    private final class Beginning implements ReleaseOpener.Door {
        @Override
        public boolean hasBegun() {
            return !id.isEmpty() || hooks.hasBegun();
        }

        @Override
        public void begin(ReleaseStart.Result.Open open, IfBusyChoice choice) {
            if (early.stopped() && !open.attached()) {
                refuse(Message.of("status.stopped-early", "stopped by {0} before anything was changed", early.by()));
            } else if (!id.isEmpty() && !open.release().equals(id) && !over(open)) {
                ended(
                        Outcome.OPEN,
                        Message.plain("release " + id + " is not under way any more: somebody else has ended it"));
            } else {
                // A release that has already started is reopened, whatever its clusters run by now.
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
        private boolean over(ReleaseStart.Result.Open open) {
            return open.places().values().stream().allMatch(RolloutContext::already);
        }

        @Override
        public void refuse(Message why) {
            // A release that has started cannot end as rejected.
            ended(id.isEmpty() ? Outcome.REFUSED : Outcome.OPEN, why);
        }
    }

    private void running(ReleaseStart.Result.Open open, IfBusyChoice choice) {
        opening = choice;
        id = open.release();
        log.named(id);
        places = open.places().values();
        config = ConfigChanges.of(spec, places);
        FleetState state = open.state();
        boolean waits = early.waits() && state.intent() != Intent.BACK;
        running = new RunningRelease(
                (waits ? open.with(state.paused(new PauseReason(PauseReason.Cause.PERSON, early.by()))) : open)
                        .because(reason),
                parts,
                end -> result.complete(opener.withAbandoned(
                        superseded && end.outcome() == Outcome.ROLLED_BACK ? end.superseded() : end)));
        running.begin();
        early.stop().ifPresent(given -> running.command(given.command(), given.by(), new CompletableFuture<>()));
    }

    /** Detaches from the clusters and reopens the release, the same way as another process would resume it. */
    private final class Reopening implements ReleaseReopening {
        @Override
        public void answers(String cluster) {
            anew(Kind.REACHABLE, "cluster " + cluster + " answers again: it rolls back too");
        }

        @Override
        public boolean leavesOut(Cluster in, String order) {
            boolean first = leavings.add(order);
            if (first) {
                ExcludedCluster.in(in, spec.namespace(), spec.app())
                        .thenAccept(opener::leaveOut)
                        .whenComplete((done, failure) -> serial.execute(
                                () -> anew(Kind.ASKED, "clusters are left out: the others are looked at again")));
            }
            return first;
        }

        private void anew(Kind kind, String why) {
            publisher.say(kind, why);
            RunningRelease before = running;
            reason = before.reason();
            running = null;
            before.makeWay();
            publisher.anew();
            opener.open(opening);
        }
    }

    private void ended(Outcome outcome, Message reason) {
        if (result.isDone()) {
            return;
        }
        if (running != null) {
            log.left(reason.text());
            result.complete(running.result(outcome, reason));
            return;
        }
        publisher.say(
                Kind.ENDED,
                outcome == Outcome.OPEN
                        ? Message.of("event.left-open", "left open: {0}", reason)
                        : Message.of("event.refused", "refused: {0}", reason));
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
    private void broken(RuntimeException error) {
        log.broken(error);
        opener.close();
        if (running != null) {
            running.detach();
        }
        ended(Outcome.OPEN, Message.plain("an error in the program stopped it: " + error + "; run it again to go on"));
    }
}
