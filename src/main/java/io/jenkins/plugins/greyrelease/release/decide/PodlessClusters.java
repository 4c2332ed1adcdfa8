package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import java.util.List;
import java.util.Map;

/**
 * Clusters where the app has 0 replicas, so that a check would find nothing. They get the new template after the
 * clusters with pods, whose checks count for them too. If no cluster has a pod, one check runs before anything is
 * changed. Pure functions of {@link FleetState}.
 */
final class PodlessClusters {
    private PodlessClusters() {}

    /**
     * Whether a cluster has no pods and waits for the clusters that do. A cluster that has started its batches
     * continues them.
     */
    static boolean isPodless(FleetState state, String cluster) {
        RolloutProgress progress = state.progressOf(cluster);
        boolean open = progress.stage() == Stage.UNTOUCHED
                || progress.stage() == Stage.RESERVED
                || progress.stage() == Stage.FORWARD;
        return progress.desired() == 0
                && progress.entered() == 0
                && open
                && state.intent() == Intent.FORWARD
                && !state.groupOf(cluster).abandoned();
    }

    /** The wave without clusters that have no pods; if no target is left, there is nothing to check. */
    static Wave without(FleetState state, Wave wave) {
        return new Wave(
                wave.batch(),
                wave.batches(),
                wave.targets().stream()
                        .filter(target -> !isPodless(state, target.cluster()))
                        .toList());
    }

    /**
     * Sets the goals of these clusters once every cluster with pods has ended.
     *
     * @return whether there is anything left to do
     */
    static boolean assignGoals(FleetState state, Map<String, RolloutGoal> goals, List<Action> actions) {
        List<String> open = state.progressByCluster().keySet().stream()
                .filter(cluster -> isPodless(state, cluster))
                .toList();
        if (open.isEmpty()) {
            return false;
        }
        if (approved(state)) {
            boolean sequential = state.plan().request().spread() == Spread.SEQUENCE;
            open.stream()
                    .limit(sequential ? state.spec().batches().maxParallel() : open.size())
                    .forEach(cluster -> goals.put(
                            cluster, locked(state, cluster) ? new RolloutGoal.Promote() : new RolloutGoal.Reserve()));
            return true;
        }
        if (state.groups().stream().anyMatch(WaveGroup::abandoned)) {
            // No cluster has kept the new version.
            List<String> locked =
                    open.stream().filter(cluster -> locked(state, cluster)).toList();
            locked.forEach(cluster -> goals.put(cluster, new RolloutGoal.Back(false)));
            return !locked.isEmpty();
        }
        List<Wave.Target> all =
                open.stream().map(cluster -> new Wave.Target(cluster, 0, 0)).toList();
        actions.add(new Action.Check(state.groupOf(open.get(0)), new Wave(1, 1, all)));
        return true;
    }

    private static boolean locked(FleetState state, String cluster) {
        return state.progressOf(cluster).stage() == Stage.FORWARD;
    }

    /** Whether a check has passed, or pods in another cluster already run the version. */
    private static boolean approved(FleetState state) {
        return state.groups().stream().anyMatch(group -> group.passed() > 0 && !group.abandoned())
                || state.progressByCluster().values().stream().anyMatch(s -> s.stage() == Stage.NEW && s.desired() > 0);
    }
}
