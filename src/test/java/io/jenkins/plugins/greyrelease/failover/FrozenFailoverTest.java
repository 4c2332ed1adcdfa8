package io.jenkins.plugins.greyrelease.failover;

import static io.jenkins.plugins.greyrelease.failover.RigFailover.SOURCE;
import static io.jenkins.plugins.greyrelease.failover.RigFailover.TARGET;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.failover.FailoverResult.Outcome;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.fleet.GroupRig;
import io.jenkins.plugins.greyrelease.release.freeze.Freezes;
import io.jenkins.plugins.greyrelease.release.freeze.RandomFreezes;
import io.jenkins.plugins.greyrelease.release.freeze.WaitLabel;
import io.jenkins.plugins.greyrelease.release.state.ClusterExclusion;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the failover of apps whose release waits for a freeze. The invariants are listed in {@link Rollbacks}. */
class FrozenFailoverTest {
    private static final String THIRD = "sh-a";
    private static final String WAITS = "the cluster is frozen";

    private Rig rig;
    private RigFailover failover;
    private final ControllerProcess owner = new ControllerProcess();
    private ReleaseSpec spec;
    private Release release;

    static LongStream seeds() {
        return RandomFreezes.seeds(60);
    }

    @Test
    void theOwnerRollsBackAndTheAppMovesAndReturns() {
        waitIn(SOURCE);

        assertEnds(failover.run(), Outcome.DONE);

        assertThat(rig.end(release).outcome()).isEqualTo(ReleaseResult.Outcome.ROLLED_BACK);
        assertThat(rig.end(release).reason()).contains("failover");
        assertRuns("cart", 0, 8);
        assertEnds(failover.run(TwoSites.settings(true)), Outcome.DONE);
        assertRuns("cart", 4, 4);
    }

    @Test
    void aDryRunAnnouncesTheRollbackAndWritesNothing() {
        waitIn(SOURCE);
        ControllerProcess process = new ControllerProcess();
        FailoverSettings dryRun =
                new FailoverSettings(false, false, true, false, Duration.ofSeconds(10), Duration.ofMinutes(30));

        FailoverResult result = failover.end(failover.create(process, dryRun).start());

        assertThat(result.plan().remarks()).anyMatch(line -> line.contains("The failover rolls it back"));
        assertThat(process.calls()).noneMatch(PortCall::write);
    }

    @Test
    void aFailoverThatIsRejectedForAnotherAppLeavesTheReleaseWaiting() {
        waitIn(SOURCE);
        rig.app(SOURCE, "search", 2).settled();

        assertEnds(failover.run(), Outcome.REFUSED);

        assertStillWaits();
    }

    @Test
    void anUnconfirmedShutdownLeavesTheReleaseWaiting() {
        waitIn(TARGET);
        rig.ports.get(SOURCE).down();
        failover.confirmsShutdown = false;

        assertEnds(failover.run(), Outcome.REFUSED);

        assertStillWaits();
    }

    @Test
    void aReleaseThatHasResumedIsNotRolledBack() {
        waitIn(SOURCE);
        rig.judge = batch -> new CompletableFuture<>();
        new Freezes(rig).lift(SOURCE);
        rig.until(() -> rig.checks.size() == 2);

        FailoverResult result = failover.run();

        assertEnds(result, Outcome.REFUSED);
        assertThat(result.reason()).contains("is in progress in gd9-a");
        assertThat(WaitLabel.isOn(rig.stable(SOURCE, "cart"))).isFalse();
        assertStillWaits();
    }

    @Test
    void aRunThatMustNotUseAClusterOfTheReleaseDoesNotRollItBack() {
        waitIn(SOURCE);
        failover.denials =
                (namespace, clusters) -> clusters.contains(THIRD) ? List.of("sh-a is not allowed") : List.of();

        FailoverResult result = failover.run();

        assertEnds(result, Outcome.FAILED);
        assertThat(result.reason()).contains("sh-a is not allowed");
        assertStillWaits();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFailoverRolesAreEnoughToCommandTheOwner(boolean hasChecks) {
        waitIn(SOURCE);
        failover.grant("cluster-failover.yaml");
        if (hasChecks) {
            failover.grant("failover-checks.yaml");
        }

        assertEnds(failover.run(), Outcome.DONE);

        assertRuns("cart", 0, 8);
    }

    @Test
    void aTakeoverWarnsWithoutTheReleaseRoleAndSucceedsWithIt() {
        waitIn(SOURCE);
        owner.die();
        failover.grant("cluster-failover.yaml");
        failover.grant("failover-checks.yaml");

        assertEnds(failover.run(), Outcome.FAILED);

        assertThat(rig.log)
                .anyMatch(line -> line.contains("warning: cannot roll back") && line.contains("release.yaml"));
        assertThat(rig.pods(TARGET, "cart:v1")).isEqualTo(4);
        failover.grant("release.yaml");
        assertEnds(failover.run(), Outcome.DONE);
        assertRuns("cart", 0, 8);
    }

    @Test
    void stoppingTheFailoverStopsItsTakeover() {
        waitIn(SOURCE);
        owner.die();
        ControllerProcess process = new ControllerProcess();
        Failover run = failover.create(process, TwoSites.settings(false));
        CompletableFuture<FailoverResult> result = run.start();
        rig.untilLogged("scaling stable Deployment cart from 3 to 4");

        run.stop("ann");

        assertEnds(failover.end(result), Outcome.ABORTED);
        assertThat(rig.hasLogged("might be unfinished")).isTrue();
        rig.until(() -> rig.leases(SOURCE).isEmpty());
        assertEnds(failover.run(), Outcome.DONE);
        assertRuns("cart", 0, 8);
    }

    @Test
    void aClusterThatWasExcludedFromAFinishedReleaseIsRolledBackAlone() {
        waitIn(SOURCE);
        owner.die();
        rig.ports.get(SOURCE).down();
        rig.invariants.releaseStarted("cart");
        CompletableFuture<Void> excluded = new ClusterExclusion(rig.port(TARGET), Rig.NS, "cart", rig.time)
                .note(List.of(new ExcludedCluster(SOURCE, release.id(), rig.time.now(), "excluded by ann")));
        rig.until(excluded::isDone);
        assertThat(rig.end(rig.rerun(spec.without(List.of(SOURCE)))).outcome())
                .isEqualTo(ReleaseResult.Outcome.RELEASED);
        rig.ports.get(SOURCE).up();

        assertEnds(failover.run(), Outcome.DONE);

        rig.settled();
        assertThat(rig.pods(SOURCE, "cart:v1") + rig.pods(SOURCE, "cart:v2")).isZero();
        assertThat(rig.pods(TARGET, "cart:v2")).isEqualTo(8);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void appsMoveDespiteOutagesAndKills(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean isGroup = random.nextBoolean();
        List<String> apps = isGroup ? waitAsGroup(seed, random) : waitAsOneApp(seed, random);
        boolean isSourceOff = random.nextInt(3) == 0;
        if (isSourceOff) {
            rig.ports.get(SOURCE).down();
            rig.untilLogged("UNREACHABLE " + SOURCE);
            rig.settled();
        }
        switch (random.nextInt(3)) {
            case 0 -> owner.die();
            case 1 -> killAtRandomWrite(owner, random);
            default -> assertThat(owner.alive()).isTrue();
        }
        ControllerProcess first = new ControllerProcess();
        killAtRandomWrite(first, random);

        CompletableFuture<FailoverResult> result =
                failover.create(first, TwoSites.settings(false)).start();
        rig.until(() -> result.isDone() || !first.alive());

        assertEnds(first.alive() ? failover.end(result) : failover.run(), isSourceOff ? Outcome.OPEN : Outcome.DONE);
        if (isSourceOff) {
            rig.ports.get(SOURCE).up();
            assertEnds(failover.run(), Outcome.DONE);
        }
        apps.forEach(app -> assertRuns(app, 0, 8));
    }

    private static void killAtRandomWrite(ControllerProcess process, SplittableRandom random) {
        process.dieAt(
                call -> call.write() && !call.kind().equals(Kind.LEASE),
                random.nextInt(1, 20),
                random.nextBoolean() ? ControllerProcess.CrashPoint.BEFORE : ControllerProcess.CrashPoint.AFTER);
    }

    private List<String> waitAsOneApp(long seed, SplittableRandom random) {
        rig = new Rig(seed, SOURCE, TARGET).app("cart", 4).settled();
        spec = rig.specs("cart", Rig.pods(1), Rig.pods(1), Rig.rest())
                .spread(Spread.values()[random.nextInt(Spread.values().length)])
                .build();
        startAndFreeze(random.nextBoolean() ? SOURCE : TARGET, random.nextInt(1, 3));
        return List.of("cart");
    }

    private List<String> waitAsGroup(long seed, SplittableRandom random) {
        GroupRig group = new GroupRig(
                seed,
                List.of(SOURCE, TARGET),
                List.of(List.of("inventory", "pricing"), List.of("cart")),
                Map.of("inventory", 4, "pricing", 4, "cart", 4));
        rig = group.rig;
        spec = (random.nextBoolean() ? group.withLane() : group).spec();
        startAndFreeze(random.nextBoolean() ? SOURCE : TARGET, random.nextInt(1, 8));
        return group.members();
    }

    private void waitIn(String frozen) {
        rig = new Rig(1, SOURCE, TARGET, THIRD).app("cart", 4).settled();
        spec = rig.specs("cart", Rig.pods(1), Rig.pods(1), Rig.rest()).build();
        startAndFreeze(frozen, 1);
    }

    private void startAndFreeze(String frozen, int check) {
        failover = new RigFailover(rig);
        rig.invariants.watchFailovers(List.copyOf(rig.servers.values()), Set.of(Rig.NS));
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        rig.judge =
                batch -> rig.checks.size() == check ? verdict : CompletableFuture.completedFuture(new Verdict.Passed());
        release = rig.start(owner, spec);
        rig.until(() -> rig.checks.size() == check);
        new Freezes(rig).set(frozen);
        verdict.complete(new Verdict.Passed());
        rig.untilLogged(WAITS);
        rig.settled();
    }

    private void assertStillWaits() {
        rig.settled();
        assertThat(release.result()).isNotDone();
        assertThat(rig.hasLogged("ROLLING_BACK")).isFalse();
    }

    private void assertEnds(FailoverResult result, Outcome expected) {
        assertThat(result.outcome())
                .as(() -> result.reason() + "\n" + rig.tail())
                .isEqualTo(expected);
    }

    /** Asserts that the app has these numbers of pods, and that no release has locked it. */
    private void assertRuns(String app, int inSource, int inTarget) {
        rig.settled();
        Map.of(SOURCE, inSource, TARGET, inTarget).forEach((cluster, pods) -> {
            assertThat(rig.pods(cluster, app + ":v1")).as(rig::tail).isEqualTo((long) pods);
            assertThat(rig.pods(cluster, app + ":v2")).as(rig::tail).isZero();
            assertThat(rig.stable(cluster, app).getMetadata().getLabels().keySet())
                    .noneMatch(label -> label.startsWith(ReleaseLabels.MANAGER + "/"));
        });
    }
}
