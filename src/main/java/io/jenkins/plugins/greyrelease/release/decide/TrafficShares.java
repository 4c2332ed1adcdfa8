package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.traffic.Division;
import java.util.List;
import java.util.OptionalInt;

/**
 * Computes the new version's share of requests, in tenths of a percent.
 *
 * @param after the replica counts that will apply once the next action has been executed
 */
record TrafficShares(RolloutView view, RolloutView.RequestedPods after) {

    /** Whether the next action removes pods. */
    boolean removesPods() {
        return after.canary() < view.requested().canary()
                || after.stable() < view.requested().stable();
    }

    /**
     * Returns the traffic split for the given share. The split includes the {@code match}, {@code users} and
     * {@code mirror} rules if they apply.
     */
    Division division(int share) {
        Division full = Division.of(share, view.settings().traffic(), batch());
        boolean needsStable = share < TrafficPolicy.ALL
                || full.keepsUsersOnStable()
                        && !marksAll()
                        && view.goal() instanceof RolloutGoal.Grow
                        && view.oldPods().available() > 0;
        return view.newPods().available() > 0
                        && needsStable
                        && !view.rollsBack()
                        && (!view.settings().revert()
                                || !view.settings().traffic().followsLane().isEmpty())
                ? full
                : Division.of(share);
    }

    /**
     * Whether the entry of a lane must mark all requests. The other members lose their old pods next, so the requests
     * that are still unmarked must finish first.
     */
    private boolean marksAll() {
        return !view.settings().traffic().marksLane().isEmpty()
                && view.goal() instanceof RolloutGoal.Grow grow
                && grow.passed()
                && grow.check().share().equals(OptionalInt.of(TrafficPolicy.ALL));
    }

    /**
     * Whether the entry of a lane must wait for its requests in flight. Each request keeps the mark that it got on
     * arrival, and the other members are about to start or stop obeying that mark.
     */
    boolean drainsLane() {
        return !view.settings().traffic().marksLane().isEmpty() && (removesPods() || marksAll() || clearsMarks());
    }

    /** Whether the entry is ready for the other members to start. Until then, a client could set the mark itself. */
    private boolean clearsMarks() {
        return view.goal() instanceof RolloutGoal.Grow grow
                && view.newPods().available() >= grow.canary()
                && (grow.canary() == 0 || view.settings().revert());
    }

    /**
     * Returns the batch whose percentage of users currently applies. Until a batch is complete, the percentage of the
     * previous batch applies.
     */
    private int batch() {
        if (!(view.goal() instanceof RolloutGoal.Grow grow)) {
            return Integer.MAX_VALUE;
        }
        return view.newPods().available() >= grow.canary() ? grow.batch() : grow.batch() - 1;
    }

    /**
     * Returns the new version's traffic share while the release moves forward. The traffic share is proportional to the
     * number of new pods, so that each pod gets the same load. The result is clamped between the weights of the
     * previous and the current batch.
     *
     * @param isSwitched whether the new version already gets all requests
     */
    int forward(boolean isSwitched) {
        int newPods = view.newPods().available();
        int oldPods = Math.min(view.oldPods().available(), after.stable());
        int pods = newPods + oldPods == 0 ? 0 : Math.round((float) TrafficPolicy.ALL * newPods / (newPods + oldPods));
        List<Integer> weights = view.settings().traffic().weights();
        if (view.goal() instanceof RolloutGoal.Promote && newPods >= view.desired()) {
            return TrafficPolicy.ALL;
        }
        if (view.settings().traffic().switches() && oldPods > 0 && newPods > 0) {
            // If traffic has already been switched, leave it on the new version while the check is repeated. Earlier
            // versions of this program switched traffic without recording that the check had passed.
            boolean passed = view.goal() instanceof RolloutGoal.Grow grow && grow.passed();
            return passed || isSwitched ? TrafficPolicy.ALL : 0;
        }
        if (newPods == 0 || oldPods == 0 || !(view.goal() instanceof RolloutGoal.Grow grow)) {
            return pods;
        }
        if (grow.check().share().isPresent()) {
            return grow.check().share().getAsInt();
        }
        if (weights.isEmpty()) {
            return pods;
        }
        int minShare = grow.batch() < 2 ? 0 : weights.get(Math.min(grow.batch() - 1, weights.size()) - 1);
        int maxShare = weights.get(Math.min(grow.batch(), weights.size()) - 1);
        return newPods >= grow.canary() ? maxShare : Math.max(minShare, Math.min(pods, maxShare));
    }

    /**
     * Returns the new version's traffic share during a rollback. The old pods get at most 125 % of their usual load,
     * and the new version gets the remainder.
     *
     * <p>For example, if 10 pods are desired and 5 old pods are serving, they get 62.5 % of the traffic, which leaves
     * 37.5 % for the new version. With 8 or more old pods, the new version gets no traffic.
     */
    int backward() {
        int oldPods = Math.min(view.oldPods().available(), after.stable());
        int newPods = Math.min(view.newPods().available(), after.canary());
        return newPods == 0 || view.desired() == 0
                ? 0
                : Math.max(0, TrafficPolicy.ALL - TrafficPolicy.ALL * 5 / 4 * oldPods / view.desired());
    }
}
