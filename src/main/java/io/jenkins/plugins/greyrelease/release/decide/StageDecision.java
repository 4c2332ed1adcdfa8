package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Moves the members of one stage through their batches in one cluster.
 *
 * <p>A member with few pods has fewer waves than the others. Its last wave, which replaces all its pods, waits for the
 * last batch of the stage.
 */
final class StageDecision {

    private final GroupState state;
    private final int stage;
    private final List<MemberCluster> members;
    private final GroupGoals goals;

    /** The members whose pods go through batches. */
    private final List<MemberCluster> checked;

    private final int batches;

    /** @param stage counted from 0 */
    StageDecision(GroupState state, int stage, List<MemberCluster> members, GroupGoals goals) {
        this.state = state;
        this.stage = stage;
        this.members = members;
        this.goals = goals;
        // As for a single app, a stage that has no pod anywhere is checked once.
        boolean hasPods = state.stages().get(stage).stream().anyMatch(each -> each.hasPods() || each.isFinished());
        this.checked =
                members.stream().filter(each -> each.hasPods() || !hasPods).toList();
        this.batches =
                checked.stream().mapToInt(each -> waves(each).size()).max().orElse(0);
    }

    void decide() {
        if (state.pause().isPresent()) {
            members.stream().filter(each -> !each.isFinished()).forEach(this::pause);
            return;
        }
        // One member's promotion proves that the last check has passed, even if a crash kept the others from storing
        // it.
        boolean skipsChecks =
                state.intent() == Intent.PROMOTE || members.stream().anyMatch(MemberCluster::isPromoting);
        OptionalInt batch = skipsChecks ? OptionalInt.empty() : currentBatch();
        if (batch.isPresent()) {
            grow(batch.getAsInt());
        } else if (skipsChecks || soak()) {
            promote();
        }
    }

    private void pause(MemberCluster member) {
        boolean hasPassed = member.started() > 0 && passed(member) >= member.started();
        goals.set(
                member,
                new RolloutGoal.Pause(
                        state.pause().orElseThrow().label(),
                        hasPassed ? member.check(member.started()).withPassed() : CheckProgress.NONE));
    }

    private static List<Wave> waves(MemberCluster member) {
        return member.state().plan().wavesOf(member.cluster());
    }

    private static int passed(MemberCluster member) {
        return member.state().groupOf(member.cluster()).passed();
    }

    /** Returns the batch of the stage in which a member's wave runs. Both are counted from 1. */
    private int batchOf(MemberCluster member, int wave) {
        return wave > 1 && wave >= waves(member).size() ? batches : wave;
    }

    /** Returns the batch whose check has not passed yet. It is never lower than a batch that a member has started. */
    private OptionalInt currentBatch() {
        int started = checked.stream()
                .mapToInt(each -> batchOf(each, each.started()))
                .max()
                .orElse(0);
        return checked.stream()
                .filter(each -> passed(each) < waves(each).size())
                .mapToInt(each -> Math.max(started, batchOf(each, passed(each) + 1)))
                .min();
    }

    private Wave waveIn(MemberCluster member, int batch) {
        return waves(member).stream()
                .filter(wave -> batchOf(member, wave.batch()) <= batch)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static RolloutGoal.Grow goal(MemberCluster member, Wave wave) {
        CheckProgress check = member.check(wave.batch());
        return new RolloutGoal.Grow(
                wave.batch(),
                wave.in(member.cluster()).orElseThrow().to(),
                member.progress().startsIn(wave.batch()),
                passed(member) >= wave.batch() ? check.withPassed() : check);
    }

    private void grow(int batch) {
        Function<MemberCluster, RolloutGoal.Grow> wanted = each -> goal(each, waveIn(each, batch));
        List<MemberCluster> growing =
                checked.stream().filter(MemberCluster::hasPods).toList();
        Optional<Lane> lane = Lane.of(growing, goals);
        if (lane.isPresent()) {
            lane.get().grow(wanted);
        } else {
            growing.forEach(each -> goals.set(each, wanted.apply(each)));
        }
        if (growing.stream().allMatch(each -> each.hasReached(wanted.apply(each)))) {
            Map<String, Wave> waves = new LinkedHashMap<>();
            checked.forEach(each -> waves.put(each.app(), waveIn(each, batch)));
            Set<String> due = checked.stream()
                    .filter(each -> passed(each) < waveIn(each, batch).batch())
                    .map(MemberCluster::app)
                    .collect(Collectors.toSet());
            goals.check(new GroupActions.Check(stage + 1, members.get(0).cluster(), batch, batches, waves, due));
        }
    }

    /** Keeps all members at their last batch, and returns whether the soak is over for all of them. */
    private boolean soak() {
        boolean isOver = true;
        for (MemberCluster each :
                checked.stream().filter(MemberCluster::hasPods).toList()) {
            RolloutGoal.Grow last = lastGoal(each);
            FleetActions.Action.Soak soak = new FleetActions.Action.Soak(each.cluster(), last.batch());
            if (!each.state().spec().timing().soak().isZero()
                    && !each.state().soaked().contains(soak)) {
                goals.soak(each, soak);
                isOver = false;
            }
            goals.set(each, last);
        }
        return isOver;
    }

    private static RolloutGoal.Grow lastGoal(MemberCluster member) {
        List<Wave> waves = waves(member);
        return goal(member, waves.get(waves.size() - 1));
    }

    /** Completes the stage in this cluster, without further checks. */
    void promote() {
        List<MemberCluster> withPods =
                members.stream().filter(MemberCluster::hasPods).toList();
        members.stream()
                .filter(each -> !each.isAt(Stage.NEW))
                .forEach(each -> goals.set(each, new RolloutGoal.Promote(true)));
        Lane.of(withPods, goals).ifPresent(lane -> lane.promote(StageDecision::lastGoal));
    }
}
