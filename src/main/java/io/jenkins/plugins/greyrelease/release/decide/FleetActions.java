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
 * The output of {@link FleetDecision}.
 *
 * @param goals one for each cluster
 * @param reverts clusters that had finished on the new template and whose goal is now the old one
 * @param actions other actions to start unless they are already in progress
 */
public record FleetActions(Map<String, RolloutGoal> goals, Set<String> reverts, List<Action> actions) {
    public FleetActions {
        goals = Collections.unmodifiableMap(new LinkedHashMap<>(goals));
        reverts = Collections.unmodifiableSet(new TreeSet<>(reverts));
        actions = List.copyOf(actions);
    }

    /** An action for the release to start. */
    public sealed interface Action {
        /** Run the check of a wave whose pods are all serving. */
        record Check(WaveGroup group, Wave wave) implements Action {}

        /** Watch this cluster at full size after its last batch, for the requested soak time. */
        record Soak(String cluster, int batch) implements Action {}

        /** The release has ended. */
        record End(ReleaseResult.Outcome outcome) implements Action {}
    }
}
