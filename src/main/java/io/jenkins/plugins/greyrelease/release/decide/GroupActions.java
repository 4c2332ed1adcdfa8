package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a release group does next.
 *
 * @param members the goals and soaks of each member, by app
 * @param check the check that is due
 * @param end the outcome, if the group has ended
 */
public record GroupActions(
        Map<String, FleetActions> members, Optional<Check> check, Optional<ReleaseResult.Outcome> end) {

    public GroupActions {
        members = Collections.unmodifiableMap(new LinkedHashMap<>(members));
    }

    /**
     * One execution of the block.
     *
     * @param stage counted from 1
     * @param waves the current wave of each member, by app
     * @param due the members whose wave has not passed yet. A member with fewer batches than the others is checked
     *     again without a new wave
     */
    public record Check(int stage, String cluster, int batch, int batches, Map<String, Wave> waves, Set<String> due) {

        public Check {
            waves = Collections.unmodifiableMap(new LinkedHashMap<>(waves));
            due = Set.copyOf(due);
        }
    }
}
