package io.jenkins.plugins.greyrelease.release.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultEffect;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests releases in clusters whose admission webhooks are slow or never respond. */
class SlowWritesTest {
    private static final String SLOW = "gd9-a";
    private static final Predicate<PortCall> OF_APPS =
            call -> call.write() && call.kind().group().equals("apps");
    /** A delay that is longer than any client timeout. */
    private static final FaultEffect DEAD = new FaultEffect.Admission(Duration.ofHours(1));

    private final Rig rig = new Rig(151, SLOW).app("cart", 3).settled();
    private final FaultyCluster port = rig.ports.get(SLOW);

    private Release start() {
        return rig.start(rig.specs("cart", Rig.pods(1), Rig.rest()).build());
    }

    private void assertEnds(Release release, Outcome outcome) {
        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(outcome);
        rig.settled();
        rig.assertClean(SLOW, "cart", outcome == Outcome.RELEASED ? "cart:v2" : "cart:v1", 3);
    }

    /** Advances time by half a minute, and returns the events logged in that period. */
    private String eventsInNextHalfMinute() {
        int before = rig.log.size();
        rig.time.advance(Duration.ofSeconds(30));
        return String.join("\n", rig.log.subList(before, rig.log.size()));
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 20, 30})
    void releaseCompletesDespiteSlowWebhooks(int seconds) {
        port.start(Fault.always(Fault.ADMITTED, new FaultEffect.Admission(Duration.ofSeconds(seconds))));
        assertEnds(start(), Outcome.RELEASED);
        assertThat(rig.hasLogged("TAKEN")).isFalse();
    }

    @Test
    void blockedWriteIsReportedWithinHalfAMinuteWithAdvice() {
        Release release = start();
        rig.untilLogged("BATCH_STARTED " + SLOW + " starting batch 2");
        FaultyCluster.Active dead = port.start(Fault.always(OF_APPS, DEAD));

        assertThat(eventsInNextHalfMinute())
                .contains("UNREACHABLE " + SLOW + " the cluster has not accepted a write for 25 s while scaling canary")
                .contains("kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations");
        rig.time.advance(Duration.ofMinutes(10));
        assertThat(rig.log)
                .filteredOn(line -> line.contains("UNREACHABLE"))
                .as("reported once, even if reads succeed in between")
                .hasSize(1);
        assertThat(release.status()).contains("has not accepted a write");
        dead.end();
        assertEnds(release, Outcome.RELEASED);
        assertThat(rig.hasLogged("REACHABLE " + SLOW + " the cluster is reachable again"))
                .isTrue();
    }

    @Test
    void blockedWriteIsReportedDuringRollback() {
        rig.judge = batch -> CompletableFuture.completedFuture(new Verdict.Rejected("errors"));
        Release release = start();
        rig.untilLogged("ROLLING_BACK");
        FaultyCluster.Active dead = port.start(Fault.always(OF_APPS, DEAD));

        assertThat(eventsInNextHalfMinute()).contains("has not accepted a write for 25 s", "webhook");
        dead.end();
        assertEnds(release, Outcome.ROLLED_BACK);
    }

    @Test
    void failingWebhookIsReportedWithItsError() {
        Release release = start();
        rig.untilLogged("BATCH_STARTED " + SLOW + " starting batch 2");
        FaultyCluster.Active failing = port.start(Fault.always(
                OF_APPS,
                new FaultEffect.Refuse(
                        io.jenkins.plugins.greyrelease.kube.KubeException.Reason.SERVER_ERROR,
                        500,
                        "failed calling webhook policy.example.com: context deadline exceeded",
                        null)));

        assertThat(eventsInNextHalfMinute())
                .contains("has not accepted a write for", "failed calling webhook policy.example.com");
        failing.end();
        assertEnds(release, Outcome.RELEASED);
    }

    @Test
    void rollbackCommandIsReceivedWhileAWriteHangs() {
        Release release = start();
        rig.untilLogged("BATCH_STARTED " + SLOW + " starting batch 2");
        FaultyCluster.Active dead = port.start(Fault.always(OF_APPS, DEAD));
        rig.time.advance(Duration.ofSeconds(10));
        CommandLabel command = new CommandLabel(Release.Command.ROLL_BACK_NOW, "x1y2z", "alice");
        rig.edit(SLOW, "cart", stable -> new DeploymentBuilder(stable.build())
                .editMetadata()
                .addToLabels(ReleaseLabels.ASKED, command.label())
                .endMetadata());
        rig.time.advance(Duration.ofSeconds(5));

        assertThat(rig.hasLogged("rolling back in all clusters: rollback requested by alice"))
                .as(rig::tail)
                .isTrue();
        assertThat(RecordLines.commandResponse(
                        rig.servers
                                .get(SLOW)
                                .get(Kind.CONFIG_MAP, Rig.NS, ReleaseLabels.objectName("cart"))
                                .getData()
                                .get(ReleaseRecord.EVENTS),
                        command.label()))
                .as("the response is in the release record, where the sender can read it")
                .isPresent();
        dead.end();
        assertEnds(release, Outcome.ROLLED_BACK);
    }
}
