package io.jenkins.plugins.greyrelease.release.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.hpa.HpaSamples;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficRig;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadTrace;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FrozenReleaseTest {
    private static final String A = "gd9-a";
    private static final String B = "nh-a";
    private static final String WAITS = "the cluster is frozen: freeze sale";

    private final Rig rig = new Rig(3, A, B).app("cart", 6).settled();
    private final Freezes freezes = new Freezes(rig);
    private final Specs specs = rig.specs("cart", Rig.pods(1), Rig.pods(2), Rig.rest());
    private final CompletableFuture<Verdict> firstCheck = new CompletableFuture<>();

    @Test
    void aReleaseIsRejectedWithoutAWriteIfOneOfItsClustersIsFrozen() {
        freezes.set(B);
        ControllerProcess process = new ControllerProcess();

        ReleaseResult result = rig.end(rig.start(process, specs.build()));

        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason())
                .contains(
                        "releases are frozen in nh-a: freeze sale lasts until it is lifted (set by alice: Black Friday)")
                .contains("grey freeze override --app shop/cart");
        assertThat(process.calls()).noneMatch(PortCall::write);
        assertEnds(rig.start(specs.clusters(A).build()), Outcome.RELEASED);
    }

    @Test
    void aReleaseWaitsLongerThanItsProgressDeadlineAndContinuesWhenTheFreezeEnds() {
        Release release = untilFirstCheck();
        freezes.set(A, Optional.of(rig.time.now().plus(Duration.ofHours(1))));
        firstCheck.complete(new Verdict.Passed());
        rig.untilLogged(WAITS);
        rig.time.advance(Duration.ofMinutes(50));
        rig.replacePods(A, "cart:v2");
        rig.time.advance(Duration.ofMinutes(9));

        assertThat(rig.pods(A, "cart:v2")).as(rig::tail).isEqualTo(1);
        assertThat(release.status()).contains("waiting for the end of a freeze: freeze sale");
        assertEnds(release, Outcome.RELEASED);
        assertThat(rig.log).filteredOn(line -> line.contains(WAITS)).hasSize(1);
    }

    @Test
    void aRestartDuringTheFreezeDoesNotRepeatThePassedCheck() {
        Release first = untilWaiting();
        rig.until(() -> first.status().contains("the end of a freeze"));
        rig.until(first.detach()::isDone);
        rig.log.clear();

        Release second = rig.rerun(specs.build());
        rig.untilLogged(WAITS);

        assertThat(rig.checks).hasSize(1);
        freezes.lift(A);
        assertEnds(second, Outcome.RELEASED);
    }

    @Test
    void podsThatFailDuringTheWaitAreRolledBack() {
        Release release = untilWaiting();
        rig.breakImage(A, "cart:v2");
        assertEnds(release, Outcome.ROLLED_BACK);
    }

    @ParameterizedTest
    @EnumSource(names = {"PROMOTE_NOW", "NEXT"})
    void commandsThatSkipChecksAreRejected(Command command) {
        Release release = untilFirstCheck();
        freezes.set(A);

        CompletableFuture<String> response = release.command(command, "eve");
        rig.until(response::isDone);

        assertThat(response.handle((text, failure) -> failure).join())
                .hasMessageContaining("releases are frozen in gd9-a");
        assertThat(rig.hasLogged("PROMOTING")).isFalse();
        release.command(Command.ROLL_BACK_NOW, "eve");
        assertEnds(release, Outcome.ROLLED_BACK);
    }

    @Test
    void aLaterClusterThatIsFrozenBlocksPromoteButNotNext() {
        Release release = untilFirstCheck();
        freezes.set(B);
        rig.invariants.permit(A, "cart", 2);

        CompletableFuture<String> promote = release.command(Command.PROMOTE_NOW, "eve");
        CompletableFuture<String> next = release.command(Command.NEXT, "eve");
        rig.untilLogged(B + " " + WAITS);

        assertThat(promote).isCompletedExceptionally();
        assertThat(next).isCompleted();
        assertThat(rig.pods(B, "cart:v2")).isZero();
    }

    @Test
    void aPauseDoesNotOvertakeAnEarlierPromotion() {
        Release release = untilFirstCheck();
        release.command(Command.PROMOTE_NOW, "eve");
        rig.invariants.permit(A, "cart", Integer.MAX_VALUE);
        rig.invariants.permit(B, "cart", Integer.MAX_VALUE);
        rig.until(release.command(Command.PAUSE, "eve")::isDone);
        assertThat(release.status()).contains("paused by eve");
    }

    @Test
    void aHandOverThatHasStartedIsCompleted() {
        Release release = rig.start(specs.clusters(A).capacity(Capacity.SURGE).build());
        rig.untilLogged("promoting canary");
        freezes.set(A);
        assertEnds(release, Outcome.RELEASED);
        assertThat(rig.hasLogged(WAITS)).isFalse();
    }

    @Test
    void anAutoscalerFollowsTheLoadWhileAReplacingReleaseWaits() {
        rig.servers.get(A).create(Rig.OWNER, Kind.HPA, HpaSamples.averageValue("cart", 4, 40));
        LoadModel load = rig.clusters.get(A).controllers().load();
        load.put(Rig.NS, "cart", LoadModel.Load.cpu(LoadTrace.constant(570)));
        specs.clusters(A).capacity(Capacity.REPLACE);
        Release release = untilWaiting();

        load.times(3, rig.time.elapsed());
        rig.until(() -> rig.pods(A, "cart:v1") >= 16);
        load.times(0.25, rig.time.elapsed());
        rig.until(() -> rig.pods(A, "cart:v1") <= 6);

        assertThat(rig.pods(A, "cart:v2")).isEqualTo(1);
        int desired = Workloads.replicas(rig.stable(A, "cart"));
        freezes.lift(A);
        assertEnds(release, Outcome.RELEASED);
        rig.assertClean(A, "cart", "cart:v2", desired);
    }

    @Test
    void aBlueGreenReleaseDoesNotSwitchDuringAFreeze() {
        TrafficRig shop = new TrafficRig();
        TrafficRig.Checking checking = shop.untilCheck(TrafficRig.blueGreen());
        new Freezes(shop.rig).set(A);
        checking.verdict().complete(new Verdict.Passed());
        shop.rig.untilLogged(WAITS);
        shop.rig.time.advance(Duration.ofMinutes(20));
        assertThat(shop.rig.hasLogged("service/cart to the new version"))
                .as(shop.rig::tail)
                .isFalse();

        new Freezes(shop.rig).lift(A);

        assertThat(shop.rig.end(checking.release()).outcome()).isEqualTo(Outcome.RELEASED);
        assertThat(shop.rig.hasLogged("service/cart to the new version")).isTrue();
    }

    @Test
    void trafficWeightsStayAtThePassedBatch() {
        TrafficRig shop = new TrafficRig();
        shop.route("cart", TrafficRig.rule("/", "cart"));
        TrafficRig.Checking checking = shop.untilCheck(TrafficRig.weights());
        var before = TrafficRig.state(shop.server);
        new Freezes(shop.rig).set(A);

        checking.verdict().complete(new Verdict.Passed());
        shop.rig.untilLogged(WAITS);
        shop.rig.time.advance(Duration.ofMinutes(20));

        assertThat(TrafficRig.state(shop.server)).isEqualTo(before);
    }

    @Test
    void onlyARollbackToAnOlderVersionRunsDuringAFreeze() {
        run(specs, Outcome.RELEASED);
        run(specs.image("cart:v3"), Outcome.RELEASED);
        freezes.set(A);

        run(specs.earlier("cart:v1"), Outcome.RELEASED);

        // Both versions now have a lower revision number than v1, and only v3 was rolled back.
        for (String newer : List.of("cart:v2", "cart:v3")) {
            assertThat(run(specs.earlier(newer), Outcome.REFUSED).reason())
                    .contains("releases are frozen in gd9-a", "its target is newer than the running version");
        }
        rig.assertClean(A, "cart", "cart:v1", 6);
    }

    @Test
    void aChangeByAnotherClientCanBeRolledBackEvenIfTheFreezesCannotBeRead() {
        rig.setImage(A, "cart", "cart:hotfix");
        rig.settled();
        freezes.set(A);
        rig.ports.get(A).start(Fault.always(FrozenReleaseTest::readsFreezes, Fault.serverError()));

        run(specs.clusters(A).earlier(), Outcome.RELEASED);
    }

    @Test
    void aRejectedReleaseDoesNotSupersedeAnother() {
        Release first = untilWaiting();
        ReleaseSpec newer = specs.image("cart:v3").build();
        ReleaseEngine otherProcess = rig.createEngine(new ControllerProcess());

        assertEnds(rig.start(newer, IfBusy.SUPERSEDE), Outcome.REFUSED);
        assertEnds(otherProcess.start(newer, rig, IfBusy.SUPERSEDE), Outcome.REFUSED);

        assertThat(first.result()).isNotDone();
        assertThat(rig.hasLogged("ROLLING_BACK")).isFalse();
    }

    @Test
    void anOverrideAppliesToOneAppForALimitedTimeAndIsRecorded() {
        freezes.set(A);
        freezes.override(A, "search", Duration.ofHours(1));
        run(specs, Outcome.REFUSED);
        freezes.override(A, "cart", Duration.ofMinutes(5));
        Release release = untilFirstCheck();

        rig.time.advance(Duration.ofMinutes(5));
        firstCheck.complete(new Verdict.Passed());
        rig.untilLogged(WAITS);
        freezes.override(A, "cart", Duration.ofHours(1));

        assertEnds(release, Outcome.RELEASED);
        assertThat(rig.servers
                        .get(A)
                        .get(Kind.CONFIG_MAP, Rig.NS, "grey-release-cart")
                        .getData()
                        .toString())
                .contains("releasing in a frozen cluster", "by bob: INC-42");
    }

    @Test
    void anAccountThatCannotListTheFreezesGetsOneWarningInEachCluster() {
        freezes.set(A);
        rig.ports.get(A).start(Fault.always(FrozenReleaseTest::readsFreezes, Fault.forbidden()));
        run(specs, Outcome.RELEASED);
        assertThat(rig.log)
                .filteredOn(line -> line.contains("freezes are not enforced"))
                .hasSize(1);
    }

    @Test
    void otherReadErrorsBlockTheStartAndTheNextBatch() {
        rig.ports
                .get(A)
                .start(Fault.always(FrozenReleaseTest::readsFreezes, Fault.serverError())
                        .times(2));
        Release release = untilFirstCheck();
        assertThat(rig.hasLogged("cannot start or resume")).isTrue();
        var fault = rig.ports.get(A).start(Fault.always(FrozenReleaseTest::readsFreezes, Fault.serverError()));

        firstCheck.complete(new Verdict.Passed());
        rig.untilLogged("UNREACHABLE gd9-a");
        rig.time.advance(Duration.ofMinutes(20));

        assertThat(rig.pods(A, "cart:v2")).isEqualTo(1);
        fault.end();
        assertEnds(release, Outcome.RELEASED);
    }

    private static boolean readsFreezes(PortCall call) {
        return FreezeStore.NAMESPACE.equals(call.namespace());
    }

    private Release untilFirstCheck() {
        rig.judge =
                batch -> rig.checks.size() == 1 ? firstCheck : CompletableFuture.completedFuture(new Verdict.Passed());
        Release release = rig.start(specs.build());
        rig.until(() -> !rig.checks.isEmpty());
        return release;
    }

    private Release untilWaiting() {
        Release release = untilFirstCheck();
        freezes.set(A);
        firstCheck.complete(new Verdict.Passed());
        rig.untilLogged(WAITS);
        return release;
    }

    private ReleaseResult run(Specs requested, Outcome expected) {
        rig.invariants.releaseStarted("cart");
        ReleaseResult result = assertEnds(rig.start(requested.build()), expected);
        rig.settled();
        return result;
    }

    private ReleaseResult assertEnds(Release release, Outcome expected) {
        ReleaseResult result = rig.end(release);
        assertThat(result.outcome()).as(rig::tail).isEqualTo(expected);
        return result;
    }
}
