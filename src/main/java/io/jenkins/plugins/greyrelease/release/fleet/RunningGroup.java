package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import io.jenkins.plugins.greyrelease.release.cluster.FreezeWaits;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.GroupActions;
import io.jenkins.plugins.greyrelease.release.decide.GroupDecision;
import io.jenkins.plugins.greyrelease.release.decide.GroupState;
import io.jenkins.plugins.greyrelease.release.decide.MemberCluster;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A started release group. It gets the next actions from {@link GroupDecision} and passes them to the members'
 * releases. A rollback, a promotion or a pause of one member becomes one of the whole group.
 *
 * <p>Confined to the group's executor.
 */
final class RunningGroup implements GroupControl {

    /**
     * How long the group waits for the Lease of one member before it gives way. It covers the expiry of a dead holder.
     */
    private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(5);

    private final GroupRelease.Identity group;
    private final Scheduler scheduler;
    private final Executor serial;
    private final Map<String, GroupMemberRelease> members = new LinkedHashMap<>();
    private final GroupChecks checks;
    private final FreezeWaits freezeWaits = new FreezeWaits();
    private final List<CompletableFuture<Void>> pauseAnswers = new ArrayList<>();
    private Optional<String> conflict = Optional.empty();
    private Optional<Scheduler.Timer> lockTimer = Optional.empty();
    private String locking = "";
    private boolean isStepQueued;
    private boolean closed;

    RunningGroup(GroupRelease.Identity group, ReleaseHooks hooks, Scheduler scheduler, Executor serial) {
        this.group = group;
        this.scheduler = scheduler;
        this.serial = serial;
        this.checks = new GroupChecks(group, hooks, serial, members, this::changed);
    }

    /** Adds a member. Call in the order of the layout, before the first step. */
    void add(GroupMemberRelease member) {
        members.put(member.app(), member);
    }

    List<GroupMemberRelease> members() {
        return List.copyOf(members.values());
    }

    /** Returns why the group is rolling back or was stopped. */
    Message reason() {
        return members.values().stream()
                .map(each -> each.tracker().reason())
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(Message.NONE);
    }

    /** Returns why the group gave way to another release before it had changed a pod. */
    Optional<String> conflict() {
        return conflict;
    }

    /**
     * Steps are queued, because one event often changes several members, and a member reports it in mid-reconciliation.
     */
    @Override
    public void changed() {
        if (!isStepQueued) {
            isStepQueued = true;
            serial.execute(this::step);
        }
    }

    @Override
    public FreezeWaits freezeWaits() {
        return freezeWaits;
    }

    @Override
    public void onConflict(String description) {
        if (!state().hasStarted() && state().intent() != Intent.BACK) {
            conflict = Optional.of(description);
            members.values().forEach(each -> each.tracker().rollBack(Message.plain(description)));
            changed();
        }
    }

    private GroupState state() {
        List<List<MemberCluster>> stages = group.layout().stages().stream()
                .map(stage -> stage.stream()
                        .flatMap(member -> Stream.ofNullable(members.get(GroupLayout.app(member))))
                        .flatMap(GroupMemberRelease::clusters)
                        .toList())
                .toList();
        FleetState first = members().get(0).tracker().state();
        return new GroupState(first.intent(), first.pause(), stages, group.clusters());
    }

    private void step() {
        isStepQueued = false;
        if (closed) {
            return;
        }
        align();
        GroupActions actions = decide();
        GroupState before = state();
        members.forEach(
                (app, member) -> member.release().apply(actions.members().getOrDefault(app, FleetActions.NONE)));
        if (before.intent() == Intent.FORWARD) {
            actions.check().ifPresent(checks::start);
        } else {
            checks.cancel();
        }
        watchLocking(state());
        if (members.values().stream()
                .allMatch(each ->
                        !each.tracker().state().paused() || each.tracker().pauseIsWritten())) {
            pauseAnswers.forEach(each -> each.complete(null));
            pauseAnswers.clear();
        }
        actions.end().ifPresent(outcome -> {
            close();
            members.values().forEach(each -> each.release().end(outcome));
        });
    }

    private GroupActions decide() {
        GroupActions actions = GroupDecision.next(state());
        boolean hasChanged = false;
        for (Map.Entry<String, FleetActions> each : actions.members().entrySet()) {
            hasChanged |= members.get(each.getKey()).release().startSoaks(each.getValue());
        }
        return hasChanged ? GroupDecision.next(state()) : actions;
    }

    /**
     * Gives all members the direction of the one that has failed, or whose labels have recorded a rollback or a pause.
     */
    private void align() {
        Optional<GroupMemberRelease> back =
                members.values().stream().filter(GroupMemberRelease::rollsBack).findFirst();
        Optional<GroupMemberRelease> paused = members.values().stream()
                .filter(each -> each.tracker().state().paused())
                .findFirst();
        for (GroupMemberRelease each : members.values()) {
            FleetState state = each.tracker().state();
            if (back.isPresent() && state.intent() != Intent.BACK) {
                Message reason = back.get().tracker().reason();
                each.tracker()
                        .rollBack(
                                reason.isEmpty()
                                        ? Message.plain("the previous process had already started a rollback")
                                        : reason);
            } else if (back.isEmpty() && paused.isPresent() && !state.paused()) {
                FleetTracker source = paused.get().tracker();
                each.tracker().pause(source.state().pause().orElseThrow(), source.pauseMessage());
            }
        }
    }

    /**
     * A release of one app keeps its Leases until it ends, and might itself be waiting for a member that the group has
     * locked.
     */
    private void watchLocking(GroupState state) {
        Optional<MemberCluster> next =
                GroupDecision.unlocked(state).filter(each -> state.intent() != Intent.BACK && !each.isBlocked());
        String current =
                next.map(each -> each.app() + " in cluster " + each.cluster()).orElse("");
        if (current.equals(locking)) {
            return;
        }
        locking = current;
        lockTimer.ifPresent(Scheduler.Timer::cancel);
        lockTimer = next.map(each -> scheduler.after(
                LOCK_TIMEOUT,
                () -> serial.execute(() -> {
                    if (!closed && current.equals(locking)) {
                        onConflict("cannot lock " + current + ", because another process has held its Lease for "
                                + Durations.brief(LOCK_TIMEOUT)
                                + ". Check the app with 'grey status', and then run the group again");
                    }
                })));
    }

    @Override
    public void submit(Optional<Command> command, Runnable execute) {
        AtomicInteger pending = new AtomicInteger(members.size());
        members.values().forEach(each -> each.freezes().submit(command, () -> {
            if (pending.decrementAndGet() == 0) {
                execute.run();
            }
        }));
    }

    @Override
    public String execute(Command command, String by) {
        if (closed) {
            throw new ReleaseCommands.Refused("release " + group.release() + " is about to end");
        }
        align();
        changed();
        String name =
                "release " + group.release() + " of group " + group.layout().name();
        if (command == Command.NEXT && state().intent() == Intent.FORWARD) {
            members.values()
                    .forEach(each -> each.freezes().require("skip the check of " + name, each.startedClusters()));
            return next(name, by);
        }
        if (command == Command.PROMOTE_NOW && state().intent() == Intent.FORWARD) {
            // No member may accept a promotion that another one rejects.
            members.values().forEach(each -> each.freezes()
                    .require("promote " + name, each.rollouts().keySet()));
        }
        List<String> answers = new ArrayList<>();
        List<ReleaseCommands.Refused> refusals = new ArrayList<>();
        for (GroupMemberRelease each : members.values()) {
            try {
                answers.add(each.commands().execute(command, by));
            } catch (ReleaseCommands.Refused refusal) {
                // A command to resume concerns only the members that are paused or blocked.
                refusals.add(refusal);
            }
        }
        if (answers.isEmpty()) {
            throw refusals.get(0);
        }
        return answers.get(0);
    }

    private String next(String name, String by) {
        if (state().pause().isPresent()) {
            members.values().forEach(each -> each.tracker().resume(by));
        }
        checks.skip(by);
        return name + " is skipping the check of its current batch. Later batches will be checked as planned";
    }

    /** Like {@link #execute}, but answers a pause only when it has been written to the clusters. */
    void command(Command command, String by, CompletableFuture<String> answer) {
        submit(Optional.of(command), () -> answer(command, by, answer));
    }

    private void answer(Command command, String by, CompletableFuture<String> answer) {
        try {
            String sentence = execute(command, by);
            CompletableFuture<Void> done = new CompletableFuture<>();
            done.whenComplete((written, failure) -> {
                if (failure == null) {
                    answer.complete(sentence);
                } else {
                    answer.completeExceptionally(failure);
                }
            });
            if (command == Command.PAUSE) {
                pauseAnswers.add(done);
            } else {
                done.complete(null);
            }
        } catch (ReleaseCommands.Refused refusal) {
            answer.completeExceptionally(refusal);
        }
    }

    void shift(TrafficShift shift, CompletableFuture<String> answer) {
        checks.shift(shift, answer);
        changed();
    }

    /** Whether the run was aborted, and each member ends by itself when its pause is written. */
    boolean isLeaving() {
        return members.values().stream().allMatch(each -> each.tracker().leaving());
    }

    /** Interrupts the running block, whose verdict is no longer needed. */
    void cancelCheck() {
        checks.cancel();
    }

    /** Stops deciding. The members must be ended or detached separately. */
    void close() {
        closed = true;
        checks.close();
        lockTimer.ifPresent(Scheduler.Timer::cancel);
        pauseAnswers.forEach(each -> each.completeExceptionally(new ReleaseCommands.Refused(
                "this process is no longer running release " + group.release() + ". Check its status")));
    }
}
