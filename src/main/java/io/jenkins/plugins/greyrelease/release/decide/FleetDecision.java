package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Makes the fleet-wide decisions: which cluster is next, when a check runs, when a cluster is promoted, and how to roll
 * back. The decisions are pure functions of {@link FleetState}.
 *
 * <p>Clusters without pods come last; see {@link PodlessClusters}.
 *
 * <p>In a rollback, clusters in the middle of their batches roll back immediately and in parallel, because their users
 * are getting a bad version.
 *
 * <p>Clusters that were already fully updated are all locked again before any of them rolls back. If the process
 * crashes, the next process then finds the rollback recorded in the labels of every cluster. These clusters roll back
 * in reverse order, {@code maxParallel} at a time.
 *
 * <p>No cluster is unlocked until the rollback is recorded in the labels of every cluster. Otherwise, the only labels
 * left could be those of an unreachable cluster, which do not record the rollback yet.
 */
public final class FleetDecision {
    private FleetDecision() {}

    public static FleetActions next(FleetState state) {
        if (state.intent() == Intent.BACK) {
            return rollBack(state);
        }
        boolean allEnded = state.groups().stream()
                .allMatch(group -> group.clusters().stream().allMatch(cluster -> ended(state, group, cluster)));
        return allEnded
                ? forward(state)
                : state.pause().map(reason -> paused(state, reason)).orElseGet(() -> forward(state));
    }

    /**
     * Returns the actions for a paused release. No canary is scaled up. However, if an individual cluster is already
     * rolling back, its rollback continues. At least one unfinished cluster stays locked and gets the pause label, so
     * that the pause survives a restart of the process.
     */
    private static FleetActions paused(FleetState state, PauseReason reason) {
        RolloutGoal pause = new RolloutGoal.Pause(reason.label());
        Map<String, RolloutGoal> goals = goals(state, new RolloutGoal.Hold());
        Optional<String> next = Optional.empty();
        boolean pauseLabelled = false;
        for (WaveGroup group : state.groups()) {
            for (String cluster : group.clusters()) {
                Stage stage = state.progressOf(cluster).stage();
                if (stage == Stage.BACK || group.abandoned() && stage != Stage.OLD && stage != Stage.UNTOUCHED) {
                    goals.put(cluster, new RolloutGoal.Back(false));
                } else if (stage == Stage.RESERVED || stage == Stage.FORWARD || stage == Stage.PROMOTING) {
                    goals.put(cluster, new RolloutGoal.Pause(reason.label(), progressInPause(state, group, cluster)));
                    pauseLabelled = true;
                } else if (stage == Stage.UNTOUCHED && !group.abandoned() && next.isEmpty()) {
                    next = Optional.of(cluster);
                }
            }
        }
        if (!pauseLabelled) {
            next.ifPresent(cluster -> goals.put(cluster, pause));
        }
        return new FleetActions(goals, Set.of(), List.of());
    }

    /**
     * Returns the check progress to store in the cluster during a pause. Normally, the start of the next batch implies
     * that the previous check has passed. No batch starts during a pause, so a passed check must be stored explicitly.
     */
    private static CheckProgress progressInPause(FleetState state, WaveGroup group, String cluster) {
        int batch = state.progressOf(cluster).reached();
        boolean passed =
                group.waves(state.plan()).stream().limit(group.passed()).anyMatch(w -> w.batch() == batch);
        return passed ? state.checkProgress(cluster).in(batch).withPassed() : CheckProgress.NONE;
    }

    /**
     * Returns the state after a failure.
     *
     * @param cluster the cluster that failed
     * @param policy {@code onFailure} or {@code onAbort}
     */
    public static FleetState failed(FleetState state, String cluster, OnFailure policy) {
        if (state.intent() == Intent.BACK) {
            return state;
        }
        WaveGroup group = state.groupOf(cluster);
        return switch (policy) {
            case PAUSE -> state.paused() ? state : state.paused(PauseReason.failure(cluster, group.passed() + 1));
            case ROLLBACK -> state.with(Intent.BACK);
            case CONTINUE -> {
                long before =
                        state.groups().stream().filter(WaveGroup::abandoned).count();
                boolean tooMany = before >= state.spec().failures().maxFailedClusters();
                yield group.abandoned() ? state : tooMany ? state.with(Intent.BACK) : state.abandon(group);
            }
        };
    }

    private static FleetActions forward(FleetState state) {
        Map<String, RolloutGoal> goals = goals(state, new RolloutGoal.Hold());
        List<String> unheld = unheld(state);
        if (!unheld.isEmpty()) {
            unheld.forEach(cluster -> goals.put(cluster, new RolloutGoal.Reserve()));
            return new FleetActions(goals, Set.of(), List.of());
        }
        List<Action> actions = new ArrayList<>();
        int limit = state.intent() == Intent.PROMOTE
                ? state.groups().size()
                : state.spec().batches().maxParallel();
        List<WaveGroup> active = state.groups().stream()
                .filter(group -> group.clusters().stream()
                        .anyMatch(
                                cluster -> !ended(state, group, cluster) && !PodlessClusters.isPodless(state, cluster)))
                .limit(limit)
                .toList();
        Iterator<List<Wave>> waves = WaveGroup.waves(active, state.plan()).iterator();
        active.forEach(group -> decideGroup(state, group, waves.next(), goals, actions));
        if (active.isEmpty() && !PodlessClusters.assignGoals(state, goals, actions)) {
            boolean partly = state.groups().stream().anyMatch(WaveGroup::abandoned);
            actions.add(new Action.End(partly ? ReleaseResult.Outcome.PARTLY : ReleaseResult.Outcome.RELEASED));
        }
        if (state.intent() == Intent.FORWARD) {
            reserve(state, goals);
        }
        return new FleetActions(goals, Set.of(), actions);
    }

    /**
     * Locks the next cluster early, in two cases.
     *
     * <p>In the first case, only one cluster is locked, and it is about to finish and be unlocked. If the process died
     * before locking the next cluster, no label would show that a release is in progress. If the next cluster is
     * already starting a batch, the finishing cluster waits until that lock has been seen.
     *
     * <p>In the second case, no locked cluster is reachable. Commands are sent through labels, so a command can arrive
     * only through a cluster that is both locked and reachable.
     */
    private static void reserve(FleetState state, Map<String, RolloutGoal> goals) {
        Predicate<RolloutProgress> ending = s -> goals.get(s.cluster()) instanceof RolloutGoal.Promote;
        boolean ends =
                state.progressByCluster().values().stream().anyMatch(ending.or(s -> s.exposed() && s.unreachable()));
        Predicate<RolloutProgress> starting =
                s -> goals.get(s.cluster()) instanceof RolloutGoal.Grow && !s.lockLabelled() && !s.unreachable();
        boolean isNextStarting = state.progressByCluster().values().stream().anyMatch(starting);
        boolean held = state.progressByCluster().values().stream()
                .anyMatch(s -> s.stage() == Stage.FORWARD
                        && !s.unreachable()
                        && !ending.or(starting).test(s));
        Optional<String> next = state.groups().stream()
                .filter(group -> !group.abandoned())
                .flatMap(group -> group.clusters().stream())
                .map(state::progressOf)
                .filter(s -> s.stage() == Stage.UNTOUCHED || s.stage() == Stage.RESERVED)
                .filter(s -> !s.unreachable() && goals.get(s.cluster()) instanceof RolloutGoal.Still)
                .map(RolloutProgress::cluster)
                .min(Comparator.comparing(cluster -> PodlessClusters.isPodless(state, cluster)));
        if (!ends || held || next.isEmpty() && !isNextStarting) {
            return;
        }
        state.progressByCluster().values().stream()
                .filter(ending)
                .forEach(s -> goals.put(s.cluster(), new RolloutGoal.Promote(true)));
        next.filter(cluster -> !isNextStarting).ifPresent(cluster -> goals.put(cluster, new RolloutGoal.Reserve()));
    }

    /** Returns the clusters that must be held before the release changes any cluster. */
    private static List<String> unheld(FleetState state) {
        return !state.spec().holdsAllClusters()
                ? List.of()
                : state.progressByCluster().values().stream()
                        .filter(each -> each.stage() == Stage.UNTOUCHED || each.stage() == Stage.RESERVED)
                        .map(RolloutProgress::cluster)
                        .filter(cluster -> !state.groupOf(cluster).abandoned())
                        .toList();
    }

    private static boolean ended(FleetState state, WaveGroup group, String cluster) {
        RolloutProgress standing = state.progressOf(cluster);
        return group.abandoned() ? standing.isRolledBack() : standing.stage() == Stage.NEW;
    }

    private static void decideGroup(
            FleetState state, WaveGroup group, List<Wave> waves, Map<String, RolloutGoal> goals, List<Action> actions) {
        for (String cluster : group.clusters()) {
            Stage stage = state.progressOf(cluster).stage();
            if (group.abandoned() || stage == Stage.BACK) {
                goals.put(cluster, new RolloutGoal.Back(false));
            } else if (stage == Stage.NEW) {
                continue;
            } else if (state.intent() == Intent.PROMOTE || stage == Stage.PROMOTING) {
                goals.put(cluster, new RolloutGoal.Promote());
            } else if (!PodlessClusters.isPodless(state, cluster)) {
                clusterGoal(state, group.passed(), waves, cluster, goals, actions);
            }
        }
        if (!group.abandoned() && state.intent() == Intent.FORWARD && group.passed() < waves.size()) {
            Wave wave = PodlessClusters.without(state, waves.get(group.passed()));
            boolean reached = !wave.targets().isEmpty()
                    && wave.targets().stream()
                            .map(t -> state.progressOf(t.cluster()))
                            .allMatch(s -> s.stage() == Stage.NEW || s.reached() >= wave.batch() && !s.unreachable());
            if (reached) {
                actions.add(new Action.Check(group, wave));
            }
        }
    }

    /**
     * Sets the target canary size of a cluster from its group's current wave. If that wave does not include the
     * cluster, the cluster keeps the size from its last wave.
     *
     * @param passed how many of the group's waves have passed
     */
    private static void clusterGoal(
            FleetState state,
            int passed,
            List<Wave> waves,
            String cluster,
            Map<String, RolloutGoal> goals,
            List<Action> actions) {
        List<Wave> allowed = waves.subList(0, Math.min(passed + 1, waves.size()));
        List<Wave> own = allowed.stream().filter(w -> w.in(cluster).isPresent()).toList();
        if (own.isEmpty()) {
            return;
        }
        Wave last = own.get(own.size() - 1);
        boolean lastPassed = waves.indexOf(last) < passed;
        CheckProgress progress = state.checkProgress(cluster).in(last.batch());
        goals.put(
                cluster,
                new RolloutGoal.Grow(
                        last.batch(),
                        last.in(cluster).orElseThrow().to(),
                        state.progressOf(cluster).startsIn(last.batch()),
                        lastPassed ? progress.withPassed() : progress));
        boolean isLastWave =
                waves.stream().filter(w -> w.in(cluster).isPresent()).count() == own.size();
        if (isLastWave && lastPassed) {
            Action.Soak soak = new Action.Soak(cluster, last.batch());
            if (state.spec().timing().soak().isZero() || state.soaked().contains(soak)) {
                goals.put(cluster, new RolloutGoal.Promote());
            } else {
                actions.add(soak);
            }
        }
    }

    private static FleetActions rollBack(FleetState state) {
        Map<String, RolloutGoal> goals = goals(state, new RolloutGoal.Hold());
        boolean keepsLock = !state.progressByCluster().values().stream().allMatch(RolloutProgress::recordsRollback);
        List<String> reversed = new ArrayList<>(state.progressByCluster().keySet());
        Collections.reverse(reversed);
        for (String cluster : reversed) {
            RolloutProgress standing = state.progressOf(cluster);
            if (standing.exposed()) {
                goals.put(cluster, new RolloutGoal.Back(true, keepsLock));
            } else if (standing.stage() == Stage.NEW) {
                goals.put(cluster, new RolloutGoal.Claim());
            } else if (standing.stage() == Stage.RETURNED) {
                goals.put(cluster, new RolloutGoal.Promote(keepsLock));
            }
        }
        boolean allClaimed =
                state.progressByCluster().values().stream().noneMatch(s -> s.stage() == Stage.NEW && !s.unreachable());
        // A cluster can wait indefinitely for a revert in Git, and must not keep the bad version in the others.
        int active = 0;
        for (String cluster : reversed) {
            RolloutProgress standing = state.progressOf(cluster);
            boolean open = standing.stage() == Stage.CLAIMED || standing.stage() == Stage.REGROWN;
            if (allClaimed
                    && open
                    && !standing.unreachable()
                    && (state.spec().commitsToGit()
                            || active++ < state.spec().batches().maxParallel())) {
                goals.put(
                        cluster,
                        standing.stage() == Stage.REGROWN
                                ? new RolloutGoal.Promote(keepsLock)
                                : new RolloutGoal.Grow(1, standing.desired()));
            }
        }
        List<Action> actions = state.progressByCluster().values().stream().allMatch(RolloutProgress::isRolledBack)
                ? List.of(new Action.End(ReleaseResult.Outcome.ROLLED_BACK))
                : List.of();
        return new FleetActions(goals, claimed(state), actions);
    }

    private static Set<String> claimed(FleetState state) {
        Set<String> reverts = new TreeSet<>();
        state.progressByCluster().values().stream()
                .filter(s -> s.isReverting() || state.intent() == Intent.BACK && s.stage() == Stage.NEW)
                .forEach(s -> reverts.add(s.cluster()));
        return reverts;
    }

    private static Map<String, RolloutGoal> goals(FleetState state, RolloutGoal goal) {
        Map<String, RolloutGoal> goals = new LinkedHashMap<>();
        state.progressByCluster().keySet().forEach(cluster -> goals.put(cluster, goal));
        return goals;
    }
}
