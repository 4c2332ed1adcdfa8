package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.ImageChange;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.ApprovalNote;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import io.jenkins.plugins.greyrelease.release.preflight.GroupMember;
import io.jenkins.plugins.greyrelease.release.preflight.ImageChanges;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseRemarks;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A release group from preflight to its end. To its callers, it is one release of an app with the group's name. All
 * members share one serial executor.
 */
final class GroupRelease implements Release {

    private final ProcessContext process;
    private final ReleaseSpec spec;
    private final ReleaseSpec.Change.Group group;
    private final ReleaseHooks hooks;
    private final SerialExecutor serial;
    private final ReleaseLog log;
    private final EventPublisher publisher;
    private final GroupEvents events;
    private final PendingCommands pendingCommands;
    private final GroupOpener opener;
    private final CompletableFuture<ReleaseResult> result = new CompletableFuture<>();
    private final Set<String> handledExclusions = new HashSet<>();
    private final Map<String, ReleaseResult> ended = new LinkedHashMap<>();
    private IfBusyChoice choice = IfBusyChoice.REFUSE;
    private volatile Identity identity;
    private volatile Optional<RunningGroup> running = Optional.empty();
    private volatile GroupSummary summary = GroupSummary.NONE;

    /**
     * What names a group in reports.
     *
     * @param release the group's release ID; empty until preflight has passed
     */
    record Identity(String release, GroupLayout layout, List<String> clusters, String planHash) {}

    GroupRelease(ProcessContext process, ReleaseSpec spec, ReleaseHooks hooks) {
        this.process = process;
        this.spec = spec;
        this.group = (ReleaseSpec.Change.Group) spec.change();
        this.hooks = hooks;
        this.serial = new SerialExecutor(process.scheduler(), this::onUnexpectedError);
        this.log = new ReleaseLog(spec, hooks.by());
        this.publisher = new EventPublisher(process.scheduler(), hooks, log, spec.isRollback());
        this.events = new GroupEvents(hooks);
        this.pendingCommands = new PendingCommands(spec.app());
        this.opener = new GroupOpener(
                group, member -> parts(member, Optional.empty()), serial, pendingCommands, new OpenListener());
        this.identity = identity("");
    }

    private Identity identity(String release) {
        return new Identity(
                release,
                group.layout(),
                spec.inRemainingClusters().clusters(),
                PlanBinding.of(spec).hash());
    }

    private RunningRelease.Parts parts(ReleaseSpec member, Optional<GroupControl> control) {
        ReleaseHooks own = events.of(member.app());
        ReleaseLog memberLog = new ReleaseLog(member, hooks.by());
        return new RunningRelease.Parts(
                process,
                serial,
                new EventPublisher(process.scheduler(), own, memberLog, member.isRollback()),
                own,
                new Reopening(member.app()),
                control);
    }

    /** Starts or resumes the group. Call only once. */
    void start() {
        serial.execute(() -> opener.open(new GroupMember(process.ids().next(5), false, Optional.empty()), choice));
    }

    /** Rolls back the group with this ID, using only the state in the clusters. Call instead of {@link #start}. */
    void rollBack(String release, Message reason) {
        serial.execute(() -> {
            choice = IfBusyChoice.TAKE_BACK;
            opener.open(new GroupMember(release, true, Optional.of(reason)), choice);
        });
    }

    /** Rejects the group before anything is changed. */
    void refuse(String message) {
        serial.execute(() -> end(Outcome.REFUSED, Message.plain(message)));
    }

    private final class OpenListener implements GroupOpener.Listener {

        @Override
        public boolean hasStarted() {
            return hooks.hasStarted();
        }

        @Override
        public void startGroup(String release, boolean isResumed, List<ReleaseStart.Result.Open> members) {
            List<String> objections = members.stream()
                    .filter(each -> !isResumed)
                    .flatMap(each -> hooks.objections(each.state().plan(), ReleaseForecast.running(each)).stream())
                    .toList();
            if (pendingCommands.stopped() && !isResumed) {
                refuse(
                        false,
                        Message.of(
                                "status.stopped-early",
                                "stopped by {0} before anything was changed",
                                pendingCommands.by()));
            } else if (objections.isEmpty()) {
                run(
                        release,
                        isResumed,
                        members.stream().filter(GroupRelease::hasWork).toList());
            } else {
                refuse(false, Message.plain(String.join("; ", objections)));
            }
        }

        @Override
        public void refuse(boolean isInProgress, Message reason) {
            end(isInProgress ? Outcome.OPEN : Outcome.REFUSED, reason);
        }
    }

    private static boolean hasWork(ReleaseStart.Result.Open member) {
        return !member.contexts().values().stream().allMatch(RolloutContext::alreadyReleased);
    }

    private void run(String release, boolean isResumed, List<ReleaseStart.Result.Open> members) {
        identity = identity(release);
        log.setReleaseId(release);
        RunningGroup started = new RunningGroup(identity, hooks, process.scheduler(), serial);
        ended.clear();
        for (ReleaseStart.Result.Open each : members) {
            ReleaseSpec member = each.state().spec();
            started.add(new RunningRelease(
                            each, parts(member, Optional.of(started)), end -> onMemberEnd(started, member.app(), end))
                    .asMember());
        }
        summary = GroupSummary.of(started.members());
        running = Optional.of(started).filter(any -> !members.isEmpty());
        String plan = GroupReports.plan(group.layout(), started.members());
        publisher.publishMessage(
                isResumed ? Kind.ATTACHED : Kind.STARTED,
                isResumed
                        ? Message.of("event.attached", "resuming release {0} of {1}: {2}", release, spec.app(), plan)
                        : Message.of("event.started", "starting release {0} of {1}: {2}", release, spec.app(), plan));
        if (members.isEmpty()) {
            end(
                    Outcome.RELEASED,
                    Message.plain("nothing to release: every member was already running the new version"));
            return;
        }
        started.members().forEach(each -> each.release().start());
        if (pendingCommands.isPauseRequested()) {
            started.command(Command.PAUSE, pendingCommands.by(), new CompletableFuture<>());
        }
        pendingCommands
                .stop()
                .ifPresent(given -> started.command(given.command(), given.by(), new CompletableFuture<>()));
    }

    private void onMemberEnd(RunningGroup owner, String app, ReleaseResult end) {
        if (running.filter(owner::equals).isEmpty()) {
            return;
        }
        ended.put(app, end);
        if (ended.size() == owner.members().size()) {
            owner.cancelCheck();
            owner.close();
            Outcome outcome = owner.conflict().isPresent() && end.outcome() == Outcome.ROLLED_BACK
                    ? Outcome.REFUSED
                    : end.outcome();
            end(outcome, outcome == Outcome.RELEASED ? Message.NONE : owner.reason());
        } else if (end.outcome() == Outcome.OPEN && !owner.isLeaving()) {
            // Another process has taken over this member, and needs the other members too.
            owner.cancelCheck();
            stop().thenRunAsync(() -> end(Outcome.OPEN, end.message()), serial);
        }
    }

    /** Stops all work and gives up the Leases. */
    private CompletableFuture<Void> stop() {
        opener.close();
        running.ifPresent(RunningGroup::close);
        return CompletableFuture.allOf(members().stream()
                .filter(each -> !ended.containsKey(each.app()))
                .map(each -> {
                    each.publisher().startFlush();
                    return each.release().detachAndReleaseLeases();
                })
                .toArray(CompletableFuture<?>[]::new));
    }

    private void end(Outcome outcome, Message reason) {
        if (result.isDone()) {
            return;
        }
        Map<String, ReleaseResult> results = new LinkedHashMap<>();
        members()
                .forEach(each -> results.put(
                        each.app(),
                        ended.getOrDefault(each.app(), each.release().result(outcome, reason))));
        boolean hasClusters = !results.isEmpty() || outcome == Outcome.RELEASED;
        ReleaseResult all = GroupReports.result(
                hasClusters
                        ? identity
                        : new Identity(identity.release(), group.layout(), List.of(), identity.planHash()),
                outcome,
                reason,
                results);
        Message complete = ReleaseReports.withOpenClusters(reason, all.clusters());
        if (identity.release().isEmpty()) {
            publisher.endBeforeStart(outcome, reason);
        } else {
            members().forEach(each -> log.redact(each.tracker().reason()));
            publisher.end(all, complete, cluster -> Optional.empty());
        }
        result.complete(opener.withAbandoned(
                new ReleaseResult(all.release(), outcome, all.image(), all.planHash(), all.clusters(), complete)));
    }

    /** Nothing more is written after a bug in this program. A new run resumes from the clusters' labels. */
    private void onUnexpectedError(RuntimeException error) {
        log.unexpectedError(error);
        opener.close();
        running.ifPresent(RunningGroup::close);
        members().forEach(each -> each.release().detach());
        end(
                Outcome.OPEN,
                Message.plain(
                        "an internal error stopped the release: " + error + ". Run the release again to resume it"));
    }

    /** Detaches from the clusters and reopens all members, the same way as another process would resume them. */
    private final class Reopening implements ReleaseReopening {
        private final String app;

        Reopening(String app) {
            this.app = app;
        }

        @Override
        public void onReachable(String cluster) {
            reopen(Kind.REACHABLE, "cluster " + cluster + " is reachable again and will also be rolled back");
        }

        @Override
        public boolean onExclusion(Cluster in, String commandLabel) {
            boolean first = handledExclusions.add(commandLabel);
            if (first) {
                ExcludedCluster.in(in, spec.namespace(), app)
                        .thenAcceptAsync(opener::exclude, serial)
                        .whenComplete((done, failure) -> serial.execute(() -> reopen(
                                Kind.ASKED,
                                "clusters were excluded from the release. Rechecking the remaining clusters")));
            }
            return first;
        }

        private void reopen(Kind kind, String message) {
            running.filter(any -> !result.isDone()).ifPresent(before -> {
                publisher.publish(kind, message);
                Optional<Message> back = Optional.of(before.reason())
                        .filter(any -> before.members().get(0).rollsBack());
                before.cancelCheck();
                before.close();
                for (GroupMemberRelease each : before.members()) {
                    each.release().detachForReopening();
                    each.publisher().reset();
                }
                running = Optional.empty();
                opener.open(new GroupMember(identity.release(), true, back), choice);
            });
        }
    }

    private List<GroupMemberRelease> members() {
        return running.map(RunningGroup::members).orElse(List.of());
    }

    @Override
    public String id() {
        return identity.release();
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
                answer.completeExceptionally(new ReleaseCommands.Refused(ReleaseCommands.ended(id(), command)));
            } else if (running.isPresent()) {
                running.get().command(command, by, answer);
            } else {
                pendingCommands.accept(new PendingCommands.IssuedCommand(command, by), false, answer);
            }
        });
        return answer;
    }

    @Override
    public CompletableFuture<String> shift(TrafficShift shift) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        serial.execute(() -> {
            if (result.isDone() && result.join().outcome() == Outcome.OPEN) {
                answer.completeExceptionally(new DetachedException(id()));
            } else if (running.isEmpty() || result.isDone()) {
                answer.completeExceptionally(
                        new ReleaseCommands.Refused("the release is not currently running the check of any batch"));
            } else {
                running.get().shift(shift, answer);
            }
        });
        return answer;
    }

    @Override
    public CompletableFuture<Void> detach() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        serial.execute(() -> {
            stop().thenRun(() -> done.complete(null));
            end(
                    Outcome.OPEN,
                    Message.plain("this process has stopped running the release. Run the release again to resume it"));
        });
        return done;
    }

    @Override
    public void approval(ApprovalNote note) {
        serial.execute(() -> members().stream().filter(each -> !result.isDone()).forEach(each -> each.publisher()
                .approval(note)));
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
    public List<Message> changes() {
        return summary.changes();
    }

    @Override
    public List<String> configChanges() {
        return summary.configChanges();
    }

    @Override
    public List<String> patchedLines() {
        return summary.lines(
                each -> ReleaseRemarks.patched(each.spec(), each.release().contexts()));
    }

    @Override
    public List<String> objectChanges() {
        return summary.lines(each -> ReleaseRemarks.objectChanges(each.release().contexts()));
    }

    @Override
    public List<String> downtime() {
        return summary.lines(
                each -> ReleaseRemarks.downtime(each.spec(), each.release().contexts()));
    }

    @Override
    public List<String> images() {
        return summary.lines(each -> ImageChanges.of(each.app(), each.release().contexts()));
    }

    @Override
    public Map<String, ImageChange> imagesByCluster() {
        return summary.imagesByCluster();
    }

    @Override
    public List<String> checksLeft() {
        return result.isDone()
                ? List.of()
                : summary.lines(each -> each.release().checksLeft());
    }

    @Override
    public List<String> notApplied() {
        return summary.lines(each -> ReleaseRemarks.notApplied(each.release().contexts()));
    }

    @Override
    public List<String> overloads() {
        return summary.overloads();
    }

    @Override
    public List<ReleaseEvent> soFar() {
        return summary.soFar();
    }

    @Override
    public String status() {
        if (result.isDone()) {
            return "ended";
        }
        ReleaseStatus now = picture();
        return running.isEmpty()
                ? "preflight"
                : now.clusters().stream()
                        .map(each -> each.cluster() + ": " + each.standing())
                        .collect(Collectors.joining("\n"));
    }

    @Override
    public ReleaseStatus picture() {
        List<ReleaseStatus> members =
                members().stream().map(each -> each.release().statusSnapshot()).toList();
        ReleaseStatus now = members.isEmpty()
                ? StatusReports.before(
                        spec,
                        ReleaseStatus.Phase.PREFLIGHT,
                        Message.of("status.preflight", "preflight: checking all clusters before making any changes"))
                : GroupReports.status(identity, members);
        return result.isDone() ? StatusReports.ended(now, result.join(), spec.isRollback()) : now;
    }

    @Override
    public ReleaseOutline outline() {
        return new ReleaseOutline(members().stream()
                .map(each -> each.release().outline(group.layout().stage(each.app())))
                .toList());
    }
}
