package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides how the members of a release group move. It takes the place of {@link FleetDecision} for each of them, and is
 * a pure function of {@link GroupState}. These things must never happen:
 *
 * <ol>
 *   <li>A member gets a new pod before all members are locked in all clusters.
 *   <li>A member gets a new pod before all earlier stages have finished in all clusters, and before its own stage has
 *       finished in all earlier clusters.
 *   <li>A member starts a batch before the previous batch has passed the check for the whole stage.
 *   <li>A member rolls back in a cluster in which a later stage still has new pods.
 *   <li>A member is unlocked for good before all members are new, or all are old.
 *   <li>Two groups wait for each other. All groups lock in the same order.
 * </ol>
 */
public final class GroupDecision {

    private static final Comparator<MemberCluster> LOCK_ORDER =
            Comparator.comparing(MemberCluster::app).thenComparing(MemberCluster::cluster);

    private GroupDecision() {}

    public static GroupActions next(GroupState state) {
        GroupGoals goals = new GroupGoals(state);
        if (state.intent() == Intent.BACK) {
            new GroupRollback(state, goals).decide();
        } else {
            forward(state, goals);
        }
        firstLease(state).ifPresent(goals::keepOnly);
        return goals.actions();
    }

    /**
     * Returns the member whose Lease a resumed group must acquire before any other. Two processes that resume the same
     * group could otherwise get some of the Leases each, and wait for each other.
     */
    private static Optional<MemberCluster> firstLease(GroupState state) {
        return state.all().stream()
                        .anyMatch(each -> each.ownsLease() && !each.progress().unreachable())
                ? Optional.empty()
                : state.all().stream()
                        .filter(each -> each.progress().lockLabelled()
                                && !each.progress().unreachable())
                        .filter(each -> !each.isAt(Stage.NEW, Stage.OLD))
                        .min(LOCK_ORDER);
    }

    /** Returns the member that the group is locking, or must lock next. */
    public static Optional<MemberCluster> unlocked(GroupState state) {
        return state.all().stream()
                .filter(each -> each.isAt(Stage.UNTOUCHED, Stage.RESERVED))
                .min(LOCK_ORDER);
    }

    private static void forward(GroupState state, GroupGoals goals) {
        Optional<MemberCluster> unlocked = unlocked(state);
        if (unlocked.isPresent()) {
            goals.set(unlocked.get(), new RolloutGoal.Reserve());
            return;
        }
        for (int stage = 0; stage < state.stages().size(); stage++) {
            Optional<List<MemberCluster>> current = current(state, stage);
            if (current.isPresent()) {
                new StageDecision(state, stage, current.get(), goals).decide();
                return;
            }
        }
        List<MemberCluster> locked =
                state.all().stream().filter(each -> !each.isAt(Stage.NEW)).toList();
        locked.forEach(each -> goals.set(each, new RolloutGoal.Promote()));
        if (locked.isEmpty()) {
            goals.end(ReleaseResult.Outcome.RELEASED);
        }
    }

    /**
     * Returns the members in the first cluster in which the stage has not finished. Clusters without pods come last.
     */
    private static Optional<List<MemberCluster>> current(GroupState state, int stage) {
        return state.clusters().stream()
                .map(cluster -> state.in(stage, cluster))
                .filter(members -> !members.stream().allMatch(MemberCluster::isFinished))
                .min(Comparator.<List<MemberCluster>, Boolean>comparing(
                                members -> members.stream().noneMatch(MemberCluster::hasStarted))
                        .thenComparing(members -> members.stream().noneMatch(MemberCluster::hasPods)));
    }
}
