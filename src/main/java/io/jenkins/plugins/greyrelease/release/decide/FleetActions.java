package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What {@link FleetDecision} wants now.
 *
 * @param goals one for each cluster
 * @param reverts clusters whose goal is for the old template: they had ended on the new one
 * @param actions what else to begin, unless it is under way
 */
public record FleetActions(Map<String, RolloutGoal> goals, Set<String> reverts, List<Action> actions) {
    public FleetActions {
        goals = Collections.unmodifiableMap(new LinkedHashMap<>(goals));
        reverts = Collections.unmodifiableSet(new TreeSet<>(reverts));
        actions = List.copyOf(actions);
    }

    /** Something to begin. */
    public sealed interface Action {
        /** Run the check of a wave whose pods are all there. */
        record Check(WaveGroup group, Wave wave) implements Action {}

        /** Watch this cluster at full size after its last batch, for as long as was asked. */
        record Soak(String cluster, int batch) implements Action {}

        /** The release has ended. */
        record End(ReleaseResult.Outcome outcome) implements Action {}
    }
}
