package io.jenkins.plugins.greyrelease.release.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanRequest;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.CheckProgress;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FleetDecisionTest {

    @Test
    void inSequenceOnlyTheFirstClusterGrows() {
        FleetActions decision = FleetDecision.next(state(Spread.SEQUENCE, 1, Duration.ZERO));
        assertThat(decision.goals())
                .containsEntry("a", new RolloutGoal.Grow(1, 1))
                .containsEntry("b", new RolloutGoal.Hold())
                .containsEntry("c", new RolloutGoal.Hold());
        assertThat(decision.actions()).isEmpty();
    }

    @Test
    void nextWaveStartsOnlyAfterCheckPasses() {
        FleetState reached = grown(state(Spread.SEQUENCE, 1, Duration.ZERO), "a", 1);
        assertThat(FleetDecision.next(reached).goals()).containsEntry("a", new RolloutGoal.Grow(1, 1));
        assertThat(FleetDecision.next(reached).actions()).singleElement().isInstanceOf(Action.Check.class);
        FleetState passed = reached.passed(reached.groupOf("a"));
        assertThat(FleetDecision.next(passed).goals()).containsEntry("a", new RolloutGoal.Grow(2, 5));
        assertThat(FleetDecision.next(passed).actions()).isEmpty();
    }

    @Test
    void anEvenWaveWaitsForAllItsClusters() {
        FleetState state = state(Spread.EVEN, 1, Duration.ZERO);
        FleetState one = grown(state, "a", 2);
        assertThat(state.plan().waves().get(1).targets()).hasSize(3);
        FleetState second = one.passed(one.groupOf("a"));
        assertThat(FleetDecision.next(second).actions()).isEmpty();
        FleetState all = grown(grown(second, "b", 2), "c", 2);
        assertThat(FleetDecision.next(all).actions()).singleElement().isInstanceOf(Action.Check.class);
    }

    @Test
    void clusterThatMissedItsFirstWaveMayStillCreateCanary() {
        FleetState state = state(Spread.EVEN, 1, Duration.ZERO);
        FleetState second = grown(state.passed(state.groupOf("a")), "a", 2);
        second = second.with(second.progressOf("a").entered(1));
        second = second.with(second.progressOf("c").toward(new RolloutGoal.Grow(2, 1), false));
        FleetState third = second.passed(second.groupOf("a"));

        Map<String, RolloutGoal> goals = FleetDecision.next(third).goals();
        FleetState reached =
                third.with(third.progressOf("c").toward(goals.get("c"), false).reached(3));

        assertThat(((RolloutGoal.Grow) goals.get("a")).first()).isFalse();
        assertThat(((RolloutGoal.Grow) goals.get("c")).first()).isTrue();
        assertThat(FleetDecision.next(reached).goals()).containsEntry("c", goals.get("c"));
    }

    @Test
    void fullSizeIsSoakedBeforeThePromotion() {
        FleetState full = state(Spread.SEQUENCE, 1, Duration.ofMinutes(5));
        for (int batch = 1; batch <= 3; batch++) {
            full = grown(full, "a", batch);
            full = full.passed(full.groupOf("a"));
        }
        assertThat(FleetDecision.next(full).goals())
                .containsEntry(
                        "a",
                        new RolloutGoal.Grow(3, 10, false, CheckProgress.of(3).withPassed()));
        assertThat(FleetDecision.next(full).actions()).containsExactly(new Action.Soak("a", 3));
        FleetState soaked = at(full.withSoaked(new Action.Soak("a", 3)), "b", Stage.FORWARD);
        assertThat(FleetDecision.next(soaked).goals())
                .containsEntry("a", new RolloutGoal.Promote())
                .containsEntry("b", new RolloutGoal.Hold());
    }

    @Test
    void theLastLockedClusterKeepsItsLockUntilTheNextOneIsLocked() {
        FleetState full = state(Spread.SEQUENCE, 1, Duration.ZERO);
        for (int batch = 1; batch <= 3; batch++) {
            full = grown(full, "a", batch);
            full = full.passed(full.groupOf("a"));
        }
        assertThat(FleetDecision.next(full).goals())
                .containsEntry("a", new RolloutGoal.Promote(true))
                .containsEntry("b", new RolloutGoal.Reserve())
                .containsEntry("c", new RolloutGoal.Hold());
        assertThat(FleetDecision.next(at(full, "b", Stage.RESERVED)).goals())
                .containsEntry("a", new RolloutGoal.Promote(true))
                .containsEntry("b", new RolloutGoal.Reserve());
        assertThat(FleetDecision.next(at(full, "b", Stage.FORWARD)).goals())
                .containsEntry("a", new RolloutGoal.Promote())
                .containsEntry("b", new RolloutGoal.Hold());
        FleetState away = full.with(full.progressOf("b").withReachable(false));
        assertThat(FleetDecision.next(away).goals()).containsEntry("c", new RolloutGoal.Reserve());
        FleetState allAway = away.with(away.progressOf("c").withReachable(false));
        assertThat(FleetDecision.next(allAway).goals()).containsEntry("a", new RolloutGoal.Promote());
    }

    @Test
    void theLastLockedClusterWaitsForTheLockOfAClusterThatStartsABatch() {
        FleetState state = state(Spread.FILL, 1, Duration.ZERO);
        state = grown(state.with(state.progressOf("a").withDesired(1)).replanned(), "a", 1);
        state = state.passed(state.groupOf("a"));
        assertThat(FleetDecision.next(state).goals().get("b")).isInstanceOf(RolloutGoal.Grow.class);

        assertThat(FleetDecision.next(state).goals()).containsEntry("a", new RolloutGoal.Promote(true));
        FleetState starting = at(state, "b", Stage.FORWARD);
        assertThat(FleetDecision.next(starting).goals())
                .containsEntry("a", new RolloutGoal.Promote(true))
                .containsEntry("c", new RolloutGoal.Hold());
        assertThat(FleetDecision.next(starting.with(starting.progressOf("b").withLockLabelled()))
                        .goals())
                .containsEntry("a", new RolloutGoal.Promote());
    }

    @Test
    void finishedClusterStartsTheNextAndTheLastEndsTheRelease() {
        FleetState state = state(Spread.SEQUENCE, 1, Duration.ZERO);
        FleetState one = at(state, "a", Stage.NEW);
        assertThat(FleetDecision.next(one).goals()).containsEntry("b", new RolloutGoal.Grow(1, 1));
        FleetState all = at(at(one, "b", Stage.NEW), "c", Stage.NEW);
        assertThat(FleetDecision.next(all).actions()).containsExactly(new Action.End(ReleaseResult.Outcome.RELEASED));
    }

    @Test
    void rollbackStartsWithActiveClustersAndLocksFinishedOnes() {
        FleetState failed = FleetDecision.failed(
                grown(at(at(state(Spread.SEQUENCE, 1, Duration.ZERO), "a", Stage.NEW), "b", Stage.NEW), "c", 1),
                "c",
                OnFailure.ROLLBACK);
        FleetActions decision = FleetDecision.next(failed);
        assertThat(decision.goals())
                .containsEntry("c", new RolloutGoal.Back(true, true))
                .containsEntry("a", new RolloutGoal.Claim())
                .containsEntry("b", new RolloutGoal.Claim());
        assertThat(decision.reverts()).isEqualTo(Set.of("a", "b"));
    }

    @Test
    void locksAreKeptUntilAllClustersRecordTheRollback() {
        FleetState failed = FleetDecision.failed(
                grown(grown(state(Spread.SEQUENCE, 2, Duration.ZERO), "a", 1), "b", 1), "a", OnFailure.ROLLBACK);
        FleetState half = failed.with(
                failed.progressOf("a").at(Stage.BACK).withRollbackLabelled().withReachable(true));
        FleetState away = half.with(half.progressOf("b").at(Stage.BACK).withReachable(false));
        assertThat(FleetDecision.next(away).goals())
                .containsEntry("a", new RolloutGoal.Back(true, true))
                .containsEntry("b", new RolloutGoal.Back(true, true));
        FleetState labelled = away.with(away.progressOf("b").withReachable(true).withRollbackLabelled());
        assertThat(FleetDecision.next(labelled).goals())
                .containsEntry("a", new RolloutGoal.Back(true, false))
                .containsEntry("b", new RolloutGoal.Back(true, false));
    }

    @Test
    void finishedClustersRollBackInReverseOrder() {
        FleetState claimed = at(
                at(
                        at(state(Spread.SEQUENCE, 1, Duration.ZERO).with(Intent.BACK), "a", Stage.CLAIMED),
                        "b",
                        Stage.CLAIMED),
                "c",
                Stage.OLD);
        assertThat(FleetDecision.next(claimed).goals())
                .containsEntry("b", new RolloutGoal.Grow(1, 10))
                .containsEntry("a", new RolloutGoal.Hold());
        assertThat(FleetDecision.next(at(claimed, "b", Stage.REGROWN)).goals())
                .containsEntry("b", new RolloutGoal.Promote());
        assertThat(FleetDecision.next(at(claimed, "b", Stage.OLD)).goals())
                .containsEntry("a", new RolloutGoal.Grow(1, 10));
        assertThat(FleetDecision.next(at(at(claimed, "b", Stage.OLD), "a", Stage.OLD))
                        .actions())
                .containsExactly(new Action.End(ReleaseResult.Outcome.ROLLED_BACK));
    }

    @Test
    void continuePolicyRespectsMaxFailedClusters() {
        FleetState state = grown(state(Spread.SEQUENCE, 1, Duration.ZERO), "a", 1);
        FleetState left = FleetDecision.failed(state, "a", OnFailure.CONTINUE);
        assertThat(FleetDecision.next(left).goals()).containsEntry("a", new RolloutGoal.Back(false));
        FleetState next = at(left, "a", Stage.OLD);
        assertThat(FleetDecision.next(next).goals()).containsEntry("b", new RolloutGoal.Grow(1, 1));
        assertThat(FleetDecision.failed(next, "b", OnFailure.CONTINUE).intent()).isEqualTo(Intent.BACK);
        FleetState end = at(at(next, "b", Stage.NEW), "c", Stage.NEW);
        assertThat(FleetDecision.next(end).actions()).containsExactly(new Action.End(ReleaseResult.Outcome.PARTLY));
    }

    @Test
    void aPausedReleaseHoldsEverywhere() {
        FleetState paused =
                FleetDecision.failed(grown(state(Spread.SEQUENCE, 1, Duration.ZERO), "a", 1), "a", OnFailure.PAUSE);
        assertThat(FleetDecision.next(paused).goals())
                .containsEntry("a", new RolloutGoal.Pause("failure_a.batch-1"))
                .containsEntry("b", new RolloutGoal.Hold())
                .containsEntry("c", new RolloutGoal.Hold());
        assertThat(FleetDecision.next(paused).actions()).isEmpty();
        assertThat(FleetDecision.next(paused.resumed()).actions()).hasSize(1);
    }

    @Test
    void pauseBetweenClustersIsStoredInTheNextCluster() {
        FleetState between = at(state(Spread.SEQUENCE, 1, Duration.ZERO), "a", Stage.NEW)
                .paused(new PauseReason(PauseReason.Cause.PERSON, "alice"));
        assertThat(FleetDecision.next(between).goals())
                .containsEntry("a", new RolloutGoal.Hold())
                .containsEntry("b", new RolloutGoal.Pause("person_alice"))
                .containsEntry("c", new RolloutGoal.Hold());
    }

    @Test
    void singleClusterRollbackContinuesDuringPause() {
        FleetState failed =
                FleetDecision.failed(grown(state(Spread.SEQUENCE, 1, Duration.ZERO), "a", 1), "a", OnFailure.CONTINUE);
        assertThat(FleetDecision.next(failed.paused(new PauseReason(PauseReason.Cause.PERSON, "alice")))
                        .goals())
                .containsEntry("a", new RolloutGoal.Back(false))
                .containsEntry("b", new RolloutGoal.Pause("person_alice"));
    }

    @Test
    void pausedReleaseEndsIfAllClustersHaveFinished() {
        FleetState state =
                state(Spread.SEQUENCE, 1, Duration.ZERO).paused(new PauseReason(PauseReason.Cause.PERSON, "alice"));
        FleetState all = at(at(at(state, "a", Stage.NEW), "b", Stage.NEW), "c", Stage.NEW);
        assertThat(FleetDecision.next(all).actions()).containsExactly(new Action.End(ReleaseResult.Outcome.RELEASED));
    }

    @Test
    void promoteNowSkipsChecksInAllClusters() {
        FleetActions decision = FleetDecision.next(
                grown(state(Spread.SEQUENCE, 1, Duration.ofMinutes(5)), "a", 1).with(Intent.PROMOTE));
        assertThat(decision.goals().values()).containsOnly(new RolloutGoal.Promote());
        assertThat(decision.actions()).isEmpty();
    }

    @Test
    void unreachableClusterBlocksItsTurnButNotOtherRollbacks() {
        FleetState state = state(Spread.SEQUENCE, 1, Duration.ZERO);
        FleetState reached = grown(state, "a", 1);
        FleetState away = reached.with(reached.progressOf("a").withReachable(false));
        assertThat(FleetDecision.next(away).actions()).isEmpty();
        FleetState back = at(at(away.with(Intent.BACK), "b", Stage.CLAIMED), "c", Stage.CLAIMED);
        FleetState gone = back.with(back.progressOf("c").withReachable(false));
        assertThat(FleetDecision.next(gone).goals()).containsEntry("b", new RolloutGoal.Grow(1, 10));
    }

    @Test
    void addedReplicasGoIntoTheLastBatch() {
        FleetState state = grown(state(Spread.SEQUENCE, 1, Duration.ZERO), "a", 1);
        FleetState passed = state.passed(state.groupOf("a"));
        FleetState grown = passed.with(passed.progressOf("a").withDesired(20)).replanned();
        assertThat(grown.plan().wavesOf("a"))
                .extracting(w -> w.in("a").orElseThrow().to())
                .containsExactly(1, 5, 20);
    }

    private static FleetState at(FleetState state, String cluster, Stage stage) {
        return state.with(state.progressOf(cluster).at(stage));
    }

    private static FleetState grown(FleetState state, String cluster, int batch) {
        return state.with(state.progressOf(cluster)
                .at(Stage.FORWARD)
                .withLockLabelled()
                .reached(batch)
                .entered(1));
    }

    private static FleetState state(Spread spread, int maxFailedClusters, Duration soak) {
        List<BatchSize> batches = List.of(new BatchSize.Pods(1), new BatchSize.Pods(4), new BatchSize.Rest());
        List<String> clusters = List.of("a", "b", "c");
        Map<String, Integer> desired = new LinkedHashMap<>();
        Map<String, RolloutProgress> progress = new LinkedHashMap<>();
        for (String cluster : clusters) {
            desired.put(cluster, 10);
            progress.put(cluster, RolloutProgress.untouched(cluster, 10));
        }
        Plan plan = Plan.of(new PlanRequest("cart", "shop", clusters, batches, spread, 1, false, ""), desired);
        ReleaseSpec spec = Specs.of("cart")
                .clusters(clusters)
                .batches(batches)
                .spread(spread)
                .soak(soak)
                .maxFailedClusters(maxFailedClusters)
                .build();
        return new FleetState(
                plan, spec, Intent.FORWARD, Optional.empty(), progress, WaveGroup.of(plan), Set.of(), Map.of());
    }
}
