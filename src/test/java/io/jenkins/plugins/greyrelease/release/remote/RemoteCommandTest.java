package io.jenkins.plugins.greyrelease.release.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.remote.RemoteCommand.Result;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a process sends commands to a release that it does not own. The process sends a command by setting a label
 * on the Deployment.
 */
class RemoteCommandTest {
    private Rig rig = new Rig(71, "gd9-a", "gd9-b").app("cart", 3).settled();
    private ReleaseSpec spec = rig.specs("cart", Rig.pods(1), Rig.rest()).build();
    private final CompletableFuture<Verdict> slow = new CompletableFuture<>();

    /** Starts a release and leaves it waiting in its first check. */
    private Release startUntilFirstCheck() {
        rig.judge =
                batch -> batch.batch() == 1 && batch.places().get(0).cluster().equals("gd9-a")
                        ? slow
                        : CompletableFuture.completedFuture(new Verdict.Passed());
        Release release = rig.start(spec);
        rig.untilLogged("BATCH_REACHED gd9-a batch 1");
        return release;
    }

    private Result send(Command command) {
        return end(remoteCommand(command).send());
    }

    private RemoteCommand remoteCommand(Command command) {
        ReleasesInProgress now =
                end(ReleasesInProgress.find(rig.fleet(new ControllerProcess()), Rig.NS, "cart", rig.time));
        return new RemoteCommand(
                now.locked().get(0),
                Rig.NS,
                "cart",
                new RemoteCommand.Request(command, "Alice B.", List.of()),
                rig.time,
                rig.ids());
    }

    private <T> T end(CompletableFuture<T> future) {
        rig.until(future::isDone);
        return future.join();
    }

    private String commandLabel() {
        return Workloads.label(rig.stable("gd9-a", "cart"), ReleaseLabels.ASKED);
    }

    private void assertEnds(Release release, Outcome outcome, String image) {
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(outcome);
        rig.settled();
        rig.assertClean("gd9-a", "cart", image, 3);
        rig.assertClean("gd9-b", "cart", image, 3);
    }

    @Test
    void ownerExecutesRemotePauseAndResumeAndRecordsResponse() {
        Release release = startUntilFirstCheck();
        Result paused = send(Command.PAUSE);
        assertThat(paused).isInstanceOfSatisfying(Result.Acknowledged.class, acknowledged -> {
            assertThat(acknowledged.holder()).startsWith("test/");
            assertThat(acknowledged.responseText())
                    .hasValueSatisfying(words -> assertThat(words).contains("is paused"));
        });
        assertThat(commandLabel()).isEmpty();
        assertThat(Workloads.label(rig.stable("gd9-a", "cart"), ReleaseLabels.PAUSED))
                .isEqualTo("person_Alice-B");
        slow.complete(new Verdict.Passed());
        rig.time.advance(Duration.ofMinutes(5));
        assertThat(rig.pods("gd9-a", "cart:v2")).isEqualTo(1);

        assertThat(send(Command.RESUME)).isInstanceOf(Result.Acknowledged.class);
        assertEnds(release, Outcome.RELEASED, "cart:v2");
    }

    @Test
    void ownerExecutesRemoteRollback() {
        Release release = startUntilFirstCheck();
        assertThat(send(Command.ROLL_BACK_NOW))
                .isInstanceOfSatisfying(Result.Acknowledged.class, acknowledged -> assertThat(
                                acknowledged.responseText().orElseThrow())
                        .contains("rolls back"));
        assertEnds(release, Outcome.ROLLED_BACK, "cart:v1");
    }

    @Test
    void invalidCommandIsRejectedAndItsLabelRemoved() {
        Release release = startUntilFirstCheck();
        assertThat(send(Command.RESUME)).isInstanceOfSatisfying(Result.Acknowledged.class, acknowledged -> assertThat(
                        acknowledged.responseText().orElseThrow())
                .startsWith("refused: ")
                .contains("is not paused"));
        assertThat(commandLabel()).isEmpty();
        slow.complete(new Verdict.Passed());
        assertEnds(release, Outcome.RELEASED, "cart:v2");
    }

    @Test
    void commandWithoutOwnerIsExecutedByNextOwner() {
        Release first = startUntilFirstCheck();
        first.detach();
        rig.time.advance(Duration.ofSeconds(2));
        assertThat(send(Command.ROLL_BACK_NOW)).isInstanceOf(Result.NoOwner.class);
        assertThat(commandLabel()).startsWith("roll-back-now.");
        assertEnds(rig.rerun(spec), Outcome.ROLLED_BACK, "cart:v1");
    }

    @Test
    void deadOwnerIsDetectedFromLeaseAlone() {
        ControllerProcess process = new ControllerProcess();
        rig.judge = batch -> slow;
        Release first = rig.createEngine(process).start(spec, rig, Releases.IfBusy.REFUSE);
        rig.untilLogged("BATCH_REACHED gd9-a batch 1");
        process.die();
        Duration before = rig.time.elapsed();
        assertThat(send(Command.PROMOTE_NOW)).isInstanceOf(Result.NoOwner.class);
        assertThat(rig.time.elapsed().minus(before)).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(40));
        assertThat(first.result()).isNotDone();
        // A user has requested the promotion.
        rig.servers.keySet().forEach(cluster -> rig.invariants.permit(cluster, "cart", Integer.MAX_VALUE));
        assertEnds(rig.rerun(spec), Outcome.RELEASED, "cart:v2");
    }

    @Test
    void commandSurvivesCrashOfOwner() {
        Release first = startUntilFirstCheck();
        FaultyCluster connection = rig.ports.get("gd9-a");
        connection.down();
        // Write the command label at a time when the process that owns the release cannot see it.
        rig.edit("gd9-a", "cart", cart -> cart.editMetadata()
                .addToLabels(ReleaseLabels.ASKED, "pause.x7f2k.bob")
                .endMetadata());
        first.detach();
        connection.up();
        Release second = rig.rerun(spec);
        rig.until(() -> Workloads.label(rig.stable("gd9-a", "cart"), ReleaseLabels.PAUSED)
                        .equals("person_bob")
                && commandLabel().isEmpty());
        assertThat(end(second.command(Command.ROLL_BACK_NOW, "bob"))).contains("rolls back");
        assertEnds(second, Outcome.ROLLED_BACK, "cart:v1");
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 71})
    void unresponsiveOwnerIsReportedAndCommandWithdrawn(int seed) {
        rig = new Rig(seed, "gd9-a", "gd9-b").app("cart", 3).settled();
        Release release = startUntilFirstCheck();
        ReleasesInProgress.Locked seen = end(ReleasesInProgress.find(
                        rig.fleet(new ControllerProcess()), Rig.NS, "cart", rig.time))
                .locked()
                .get(0);
        ReleasesInProgress.Locked viaOtherConnection = new ReleasesInProgress.Locked(
                new FleetMember(seen.member().spec(), rig.port("gd9-a")),
                seen.kind(),
                seen.release(),
                seen.rollsBack(),
                seen.paused(),
                seen.request(),
                false,
                seen.group());
        rig.ports.get("gd9-a").down();
        RemoteCommand.Request request = new RemoteCommand.Request(Command.PAUSE, "alice", List.of());
        CompletableFuture<Result> result =
                new RemoteCommand(viaOtherConnection, Rig.NS, "cart", request, rig.time, rig.ids()).send();
        // Simulate an owner that renews its Lease but ignores commands, as an older plugin version would.
        renewLease(7);
        assertThat(end(result))
                .isInstanceOfSatisfying(Result.NotAcknowledged.class, unheard -> assertThat(unheard.holder())
                        .startsWith("test/"));
        assertThat(commandLabel()).isEmpty();
        rig.ports.get("gd9-a").up();
        slow.complete(new Verdict.Passed());
        assertEnds(release, Outcome.RELEASED, "cart:v2");
    }

    private void renewLease(int times) {
        rig.time.after(Duration.ofSeconds(10), () -> {
            Lease lease = rig.leases("gd9-a").get(0);
            Lease renewed = new LeaseBuilder(lease)
                    .editMetadata()
                    .addToAnnotations("renewed", String.valueOf(times))
                    .endMetadata()
                    .build();
            rig.servers.get("gd9-a").update(Rig.OWNER, Kind.LEASE, renewed);
            if (times > 1) {
                renewLease(times - 1);
            }
        });
    }

    @Test
    void abortWithPauseIsNotExecutedAgainByNextRun() {
        spec = rig.specs("cart", Rig.pods(1), Rig.rest())
                .onAbort(OnFailure.PAUSE)
                .build();
        Release first = startUntilFirstCheck();
        assertThat(send(Command.ABORT)).isInstanceOf(Result.Acknowledged.class);
        assertThat(rig.end(first).outcome()).isEqualTo(Outcome.OPEN);
        assertThat(commandLabel()).isEmpty();
        rig.judge = batch -> CompletableFuture.completedFuture(new Verdict.Passed());
        assertEnds(rig.rerun(spec), Outcome.RELEASED, "cart:v2");
    }

    @Test
    void invalidLabelIsReportedAndRemoved() {
        Release release = startUntilFirstCheck();
        rig.edit("gd9-a", "cart", (DeploymentBuilder cart) -> cart.editMetadata()
                .addToLabels(ReleaseLabels.ASKED, "please-stop")
                .endMetadata());
        rig.until(() -> commandLabel().isEmpty());
        assertThat(rig.hasLogged("ASKED gd9-a ignoring the command 'please-stop', which this version does not support"))
                .isTrue();
        slow.complete(new Verdict.Passed());
        assertEnds(release, Outcome.RELEASED, "cart:v2");
    }

    @Test
    void recordedRequestIsUsedOnlyIfItMatchesPlanLabel() {
        Release release = startUntilFirstCheck();
        assertThat(end(ReleasesInProgress.find(rig.fleet(new ControllerProcess()), Rig.NS, "cart", rig.time))
                        .request())
                .contains(spec);
        rig.edit("gd9-a", "cart", cart -> cart.editMetadata()
                .addToLabels(ReleaseLabels.PLAN, "0123456789abcdef")
                .endMetadata());
        ReleasesInProgress corrupted =
                end(ReleasesInProgress.find(rig.fleet(new ControllerProcess()), Rig.NS, "cart", rig.time));
        assertThat(corrupted.request()).isEmpty();
        assertThat(corrupted.releases()).containsExactly(release.id());
        slow.complete(new Verdict.Passed());
        assertEnds(release, Outcome.RELEASED, "cart:v2");
    }
}
