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
 * @param goals the target state of each cluster
 * @param reverts the clusters that were fully updated to the new pod template and must now return to the old template
 * @param actions fleet-wide actions, which the caller starts unless they are already in progress
 */
public record FleetActions(Map<String, RolloutGoal> goals, Set<String> reverts, List<Action> actions) {
    public static final FleetActions NONE = new FleetActions(Map.of(), Set.of(), List.of());

    public FleetActions {
        goals = Collections.unmodifiableMap(new LinkedHashMap<>(goals));
        reverts = Collections.unmodifiableSet(new TreeSet<>(reverts));
        actions = List.copyOf(actions);
    }

    /** A fleet-wide action, such as running a check, that the caller must start. */
    public sealed interface Action {
        /** Run the check of a wave whose pods are all serving. */
        record Check(WaveGroup group, Wave wave) implements Action {}

        /** After the cluster's last batch, watch the new pods for the requested soak time. */
        record Soak(String cluster, int batch) implements Action {}

        /** The release has ended. */
        record End(ReleaseResult.Outcome outcome) implements Action {}
    }
}
