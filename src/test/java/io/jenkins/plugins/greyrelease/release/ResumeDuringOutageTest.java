package io.jenkins.plugins.greyrelease.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a process that resumes a release, and then loses the last cluster that showed the release. */
class ResumeDuringOutageTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void releaseIsNotReportedAsNeverStarted(boolean rollsBack) {
        Rig rig = new Rig(1, "gd9-a", "gd9-b").app("cart", 3).settled();
        ReleaseSpec spec = rig.specs("cart", Rig.pods(1), Rig.rest()).build();
        ControllerProcess killed = new ControllerProcess();
        rig.judge = batch -> new CompletableFuture<>();
        rig.start(killed, spec);
        rig.until(() -> !rig.checks.isEmpty());
        killed.die();
        rig.judge = batch -> CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Passed());

        rig.ports.get("gd9-b").down();
        Release resumed = rig.start(new ControllerProcess(), spec);
        rig.untilLogged("until all clusters are reachable");
        rig.ports.get("gd9-a").down();
        if (rollsBack) {
            resumed.command(Release.Command.ROLL_BACK_NOW, "alice");
        }
        rig.time.advance(Duration.ofMinutes(20));
        rig.ports.values().forEach(FaultyCluster::up);

        assertThat(rig.end(resumed).outcome())
                .as(rig::tail)
                .isEqualTo(rollsBack ? Outcome.ROLLED_BACK : Outcome.RELEASED);
        rig.settled().assertClean("gd9-a", "cart", rollsBack ? "cart:v1" : "cart:v2", 3);
    }
}
