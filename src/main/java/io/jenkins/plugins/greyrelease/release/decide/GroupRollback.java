package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rolls a release group back. Each cluster goes through the stages in reverse order, so an unreachable cluster delays
 * only itself. Where a stage had finished, it is rolled back in one cluster at a time.
 */
record GroupRollback(GroupState state, GroupGoals goals) {

    void decide() {
        if (state.all().stream().allMatch(MemberCluster::isReturned)) {
            unlock();
            return;
        }
        state.all().forEach(each -> waiting(each).ifPresent(goal -> goals.set(each, goal)));
        List<String> clusters = new ArrayList<>(state.clusters());
        Collections.reverse(clusters);
        Set<String> waitingClusters = new HashSet<>();
        for (int stage = state.stages().size() - 1; stage >= 0; stage--) {
            boolean isReverting = false;
            for (String cluster : clusters) {
                List<MemberCluster> members = state.in(stage, cluster);
                if (!waitingClusters.contains(cluster) && !members.stream().allMatch(MemberCluster::isReturned)) {
                    isReverting |= rollBack(stage, members, isReverting);
                }
                if (members.stream().anyMatch(each -> each.hasStarted() && !each.isReturned())) {
                    waitingClusters.add(cluster);
                }
            }
        }
    }

    /** Returns the goal of a member whose turn has not come, or has passed. */
    private Optional<RolloutGoal> waiting(MemberCluster member) {
        if (member.isAt(Stage.NEW, Stage.CLAIMED)) {
            return Optional.of(new RolloutGoal.Claim());
        }
        if (member.isAt(Stage.RETURNED)) {
            return Optional.of(new RolloutGoal.Promote(true));
        }
        boolean isOnlyLocked = member.progress().exposed() && !member.hasStarted();
        return member.isAt(Stage.BACK) || isOnlyLocked ? Optional.of(back(member)) : Optional.empty();
    }

    private RolloutGoal back(MemberCluster member) {
        boolean guardsLane = member.isEntry()
                && state.stages().stream()
                        .filter(stage -> stage.contains(member))
                        .flatMap(List::stream)
                        .anyMatch(each ->
                                each.cluster().equals(member.cluster()) && !each.isEntry() && !each.isReturned());
        return new RolloutGoal.Back(true, true, guardsLane);
    }

    /**
     * Rolls back one stage in one cluster.
     *
     * @param mustWait whether a finished cluster must wait for another one
     * @return whether other finished clusters must wait for this one
     */
    private boolean rollBack(int stage, List<MemberCluster> members, boolean mustWait) {
        Optional<Lane> lane =
                Lane.of(members.stream().filter(MemberCluster::hasPods).toList(), goals);
        boolean isBlocked = members.stream().anyMatch(MemberCluster::isBlocked);
        // After an outage, each member acts on its goal as soon as it reconnects, so the goals must keep the lane's
        // order.
        boolean keepsLane = members.stream()
                .noneMatch(each -> each.isBlocked() && !each.progress().unreachable());
        if (lane.isPresent() && keepsLane && isHalfPromoted(members)) {
            // Some members no longer have old pods, so only the new version is complete.
            new StageDecision(state, stage, members, goals).promote();
            return false;
        }
        boolean isFinished = members.stream()
                .allMatch(each -> each.isFinished() || each.progress().isReverting() || each.isReturned());
        boolean waits = mustWait && isFinished && members.stream().noneMatch(each -> each.isAt(Stage.REGROWN));
        if (waits) {
            return false;
        }
        boolean awaitsEntry = lane.filter(each -> each.entry().progress().exposed()
                        && !each.entry().isPromoting()
                        && !each.entry().isReturned())
                .isPresent();
        for (MemberCluster each : members) {
            if (each.progress().exposed() && (!awaitsEntry || each.isEntry() || each.isPromoting())) {
                goals.set(each, back(each));
            }
        }
        revert(members, lane.filter(each -> keepsLane && isWhole(each)));
        return !isBlocked && members.stream().anyMatch(MemberCluster::hasLeftOldVersion);
    }

    private static boolean isHalfPromoted(List<MemberCluster> members) {
        return members.stream().allMatch(each -> each.isAt(Stage.FORWARD, Stage.PROMOTING))
                && members.stream().anyMatch(MemberCluster::isPromoting)
                && !members.stream().allMatch(MemberCluster::isFinished);
    }

    /** Whether all members of the lane had finished. A member that never did has its old pods back much sooner. */
    private static boolean isWhole(Lane lane) {
        return Stream.concat(Stream.of(lane.entry()), lane.followers().stream())
                .noneMatch(each -> each.isReturned() && !each.isAt(Stage.RETURNED));
    }

    private void revert(List<MemberCluster> members, Optional<Lane> lane) {
        for (MemberCluster each : members) {
            if (lane.isPresent() && each.hasPods()) {
                continue;
            }
            if (each.isAt(Stage.CLAIMED)) {
                goals.set(each, new RolloutGoal.Grow(1, each.progress().desired()));
            } else if (each.isAt(Stage.REGROWN)) {
                goals.set(each, new RolloutGoal.Promote(true));
            }
        }
        if (members.stream().filter(MemberCluster::hasPods).allMatch(each -> each.progress()
                .isReverting())) {
            lane.ifPresent(Lane::revert);
        }
    }

    private void unlock() {
        for (MemberCluster each : state.all()) {
            if (each.isAt(Stage.BACK)) {
                goals.set(each, new RolloutGoal.Back(true, false));
            } else if (each.isAt(Stage.RETURNED)) {
                goals.set(each, new RolloutGoal.Promote());
            }
        }
        if (state.all().stream().allMatch(each -> each.progress().isRolledBack())) {
            goals.end(ReleaseResult.Outcome.ROLLED_BACK);
        }
    }
}
