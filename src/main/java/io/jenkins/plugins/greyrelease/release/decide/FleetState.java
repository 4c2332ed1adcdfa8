package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The whole input of {@link FleetDecision}. Immutable.
 *
 * @param plan with the present desired numbers of pods
 * @param spec what was asked
 * @param intent in which direction the release goes
 * @param pause why the release is paused; empty: it is not
 * @param standings per cluster, in the plan's order
 * @param groups in the plan's order
 * @param soaked the soaks that are over
 * @param checks per cluster, the share that a check has set and the end of the soak
 */
public record FleetState(
        Plan plan,
        ReleaseSpec spec,
        Intent intent,
        Optional<PauseReason> pause,
        Map<String, RolloutProgress> standings,
        List<WaveGroup> groups,
        Set<Action.Soak> soaked,
        Map<String, CheckProgress> checks) {

    public FleetState {
        standings = Collections.unmodifiableMap(new LinkedHashMap<>(standings));
        groups = List.copyOf(groups);
        soaked = Set.copyOf(soaked);
        checks = Map.copyOf(checks);
    }

    /** What the latest check has achieved in a cluster. */
    public CheckProgress progress(String cluster) {
        return checks.getOrDefault(cluster, CheckProgress.NONE);
    }

    public FleetState with(String cluster, CheckProgress progress) {
        Map<String, CheckProgress> changed = new HashMap<>(checks);
        changed.put(cluster, progress);
        return new FleetState(plan, spec, intent, pause, standings, groups, soaked, changed);
    }

    /** Where a release goes. */
    public enum Intent {
        /** Batch by batch to the new version. */
        FORWARD,
        /** All clusters to the new version, without further checks. */
        PROMOTE,
        /** All clusters roll back to the old version. */
        BACK
    }

    public RolloutProgress standing(String cluster) {
        return standings.get(cluster);
    }

    public FleetState with(RolloutProgress standing) {
        if (standing.equals(standings.get(standing.cluster()))) {
            return this; // each step asks this for every cluster of the fleet
        }
        Map<String, RolloutProgress> changed = new LinkedHashMap<>(standings);
        changed.put(standing.cluster(), standing);
        return new FleetState(plan, spec, intent, pause, changed, groups, soaked, checks);
    }

    /** The same state, but with nothing changed in any cluster. */
    public FleetState untouched() {
        Map<String, RolloutProgress> all = new LinkedHashMap<>();
        standings.forEach((cluster, standing) -> all.put(cluster, standing.at(RolloutProgress.Stage.UNTOUCHED)));
        return new FleetState(plan, spec, intent, pause, all, groups, soaked, checks);
    }

    public FleetState with(Intent newIntent) {
        return new FleetState(plan, spec, newIntent, Optional.empty(), standings, groups, soaked, checks);
    }

    /** Whether the release is paused until a person says how to go on. */
    public boolean paused() {
        return pause.isPresent();
    }

    public FleetState paused(PauseReason why) {
        return new FleetState(plan, spec, intent, Optional.of(why), standings, groups, soaked, checks);
    }

    public FleetState resumed() {
        return new FleetState(plan, spec, intent, Optional.empty(), standings, groups, soaked, checks);
    }

    public FleetState soakedNow(Action.Soak soak) {
        Set<Action.Soak> more = new HashSet<>(soaked);
        more.add(soak);
        return new FleetState(plan, spec, intent, pause, standings, groups, more, checks);
    }

    /** The state after one more wave of this group has passed its check. */
    public FleetState passed(WaveGroup group) {
        return replaced(group, group.passed(group.passed() + 1));
    }

    /** The state in which this group alone rolls back. */
    public FleetState left(WaveGroup group) {
        return replaced(group, group.leave());
    }

    private FleetState replaced(WaveGroup before, WaveGroup after) {
        List<WaveGroup> changed = new ArrayList<>(groups);
        changed.set(changed.indexOf(before), after);
        return new FleetState(plan, spec, intent, pause, standings, changed, soaked, checks);
    }

    /** The group of a cluster. */
    public WaveGroup groupOf(String cluster) {
        return groups.stream()
                .filter(l -> l.clusters().contains(cluster))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(cluster + " is no cluster of this release"));
    }

    /**
     * The state with the plan recalculated for the clusters' present desired numbers. Passed waves stay as they are. A
     * wave under way keeps its clusters and its check.
     */
    public FleetState replanned() {
        Map<String, Integer> desired = new LinkedHashMap<>();
        standings.forEach((cluster, standing) -> desired.put(cluster, standing.desired()));
        List<Wave> done = new ArrayList<>();
        Map<String, Integer> started = new LinkedHashMap<>();
        Iterator<List<Wave>> ofGroups = WaveGroup.waves(groups, plan).iterator();
        for (WaveGroup group : groups) {
            List<Wave> waves = ofGroups.next();
            done.addAll(waves.subList(0, Math.min(group.passed(), waves.size())));
            waves.stream().skip(group.passed()).limit(1).forEach(wave -> wave.targets()
                    .forEach(target -> started.put(target.cluster(), wave.batch())));
        }
        return new FleetState(
                plan.resized(desired, done, started), spec, intent, pause, standings, groups, soaked, checks);
    }
}
