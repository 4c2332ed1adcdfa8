package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Orders the members of a traffic lane in one cluster, so that a request never mixes versions. The entry's route marks
 * the requests for its canary. The routes of the followers send marked requests to their canaries, and all others to
 * their stable pods.
 *
 * <ol>
 *   <li>The entry removes the mark from all requests before a follower obeys it. A client cannot choose the version
 *       then.
 *   <li>The followers have their pods and routes before the entry marks more requests.
 *   <li>The entry marks all requests before a follower loses its stable pods.
 *   <li>The entry keeps marking until no follower has stable pods.
 * </ol>
 *
 * <p>The rollback of a finished cluster takes the same steps, with the old version in the canaries.
 */
record Lane(MemberCluster entry, List<MemberCluster> followers, GroupGoals goals) {

    /** Returns empty if the members have no lane. */
    static Optional<Lane> of(List<MemberCluster> members, GroupGoals goals) {
        List<MemberCluster> followers =
                members.stream().filter(each -> !each.isEntry()).toList();
        return members.stream()
                .filter(each -> each.isEntry() && !followers.isEmpty())
                .findFirst()
                .map(entry -> new Lane(entry, followers, goals));
    }

    /** Moves all members to a batch. */
    void grow(Function<MemberCluster, RolloutGoal.Grow> wanted) {
        RolloutGoal.Grow empty = new RolloutGoal.Grow(1, 0, entry.progress().startsIn(1));
        if (followers.stream().noneMatch(MemberCluster::hasStarted) && !entry.hasReached(empty)) {
            goals.set(entry, empty);
            followers.forEach(each -> goals.set(each, new RolloutGoal.Idle()));
            return;
        }
        followers.forEach(each -> goals.set(each, wanted.apply(each)));
        boolean areReady = followers.stream()
                .allMatch(
                        each -> each.progress().reached() >= wanted.apply(each).batch());
        goals.set(entry, areReady ? wanted.apply(entry) : new RolloutGoal.Idle());
    }

    /** Postpones the promotions that are not safe yet. The caller has given all members the goal to be promoted. */
    void promote(Function<MemberCluster, RolloutGoal.Grow> last) {
        if (followers.stream().allMatch(MemberCluster::isFinished) || entry.isPromoting()) {
            return;
        }
        RolloutGoal.Grow switched = allRequests(last.apply(entry));
        if (followers.stream().anyMatch(MemberCluster::isPromoting)) {
            // A scale-up can add a batch to the entry's plan, but no check runs once the promotion has started.
            goals.set(
                    entry,
                    new RolloutGoal.Grow(
                            entry.started(),
                            switched.canary(),
                            switched.first(),
                            entry.check(entry.started()).withPassed().withShare(TrafficPolicy.ALL)));
        } else if (entry.hasReached(switched)) {
            goals.set(entry, switched);
        } else {
            grow(each -> each.isEntry() ? switched : last.apply(each));
        }
    }

    /** Rolls back a cluster in which all members had finished, and have been locked again. */
    void revert() {
        RolloutGoal.Grow full = new RolloutGoal.Grow(1, entry.progress().desired());
        RolloutGoal.Grow none =
                new RolloutGoal.Grow(1, full.canary(), true, CheckProgress.of(1).withShare(0));
        boolean areGrown = followers.stream().noneMatch(each -> each.isAt(Stage.CLAIMED));
        boolean isSwitched = entry.hasReached(allRequests(full));
        boolean areReturned = followers.stream().allMatch(MemberCluster::isReturned);
        if (!entry.isReturned()) {
            goals.set(
                    entry,
                    areReturned && entry.isAt(Stage.REGROWN)
                            ? new RolloutGoal.Promote(true)
                            : areGrown ? allRequests(full) : none);
        }
        for (MemberCluster each : followers) {
            if (each.isAt(Stage.REGROWN) && (isSwitched || entry.isReturned())) {
                goals.set(each, new RolloutGoal.Promote(true));
            } else if (each.isAt(Stage.CLAIMED) && !entry.isAt(Stage.CLAIMED)) {
                goals.set(each, new RolloutGoal.Grow(1, each.progress().desired()));
            }
        }
    }

    private static RolloutGoal.Grow allRequests(RolloutGoal.Grow goal) {
        return new RolloutGoal.Grow(
                goal.batch(),
                goal.canary(),
                goal.first(),
                goal.check().withPassed().withShare(TrafficPolicy.ALL));
    }
}
