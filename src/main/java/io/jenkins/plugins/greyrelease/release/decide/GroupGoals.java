package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the parts of one {@link GroupActions}. Members without a goal keep their lock and do nothing. */
final class GroupGoals {

    private final GroupState state;
    private final Map<String, Map<String, RolloutGoal>> goals = new LinkedHashMap<>();
    private final Map<String, List<FleetActions.Action>> soaks = new HashMap<>();
    private Optional<GroupActions.Check> check = Optional.empty();
    private Optional<ReleaseResult.Outcome> end = Optional.empty();

    GroupGoals(GroupState state) {
        this.state = state;
        state.all().forEach(each -> set(each, waiting(each)));
    }

    private static RolloutGoal waiting(MemberCluster member) {
        if (member.isAt(Stage.UNTOUCHED, Stage.NEW, Stage.OLD)) {
            return new RolloutGoal.Hold();
        }
        if (member.isAt(Stage.RESERVED)) {
            return new RolloutGoal.Reserve();
        }
        return member.isPromoting() ? new RolloutGoal.Promote(true) : new RolloutGoal.Idle();
    }

    void set(MemberCluster member, RolloutGoal goal) {
        goals.computeIfAbsent(member.app(), app -> new LinkedHashMap<>()).put(member.cluster(), goal);
    }

    void soak(MemberCluster member, FleetActions.Action.Soak soak) {
        soaks.computeIfAbsent(member.app(), app -> new ArrayList<>()).add(soak);
    }

    void check(GroupActions.Check due) {
        check = Optional.of(due);
    }

    void end(ReleaseResult.Outcome outcome) {
        end = Optional.of(outcome);
    }

    /** Withdraws everything except the goal of one member. */
    void keepOnly(MemberCluster member) {
        RolloutGoal goal = goals.get(member.app()).get(member.cluster());
        goals.values().forEach(Map::clear);
        set(member, goal);
        soaks.clear();
        check = Optional.empty();
    }

    GroupActions actions() {
        Map<String, FleetActions> members = new LinkedHashMap<>();
        goals.forEach((app, own) ->
                members.put(app, new FleetActions(own, reverts(app), soaks.getOrDefault(app, List.of()))));
        return new GroupActions(members, check, end);
    }

    private Set<String> reverts(String app) {
        return state.all().stream()
                .filter(each -> each.app().equals(app))
                .filter(each -> each.progress().isReverting() || state.intent() == Intent.BACK && each.isAt(Stage.NEW))
                .map(MemberCluster::cluster)
                .collect(Collectors.toSet());
    }
}
