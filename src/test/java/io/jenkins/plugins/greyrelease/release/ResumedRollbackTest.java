package io.jenkins.plugins.greyrelease.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that a rollback stays within what its release has changed, even in another process. */
class ResumedRollbackTest {

    private static final String A = "gd9-a";
    private static final String B = "nh-a";

    @Test
    void leavesAClusterThatAlreadyRanTheNewVersion() {
        Rig rig = new Rig(1, A, B).app("cart", 3).settled();
        rig.end(rig.start(rig.specs("cart", Rig.rest()).clusters(A).build()));
        ControllerProcess process = new ControllerProcess();
        rig.judge = batch -> {
            // Die at the first write after the rollback is recorded, however many attempts the recording needs.
            process.dieAt(
                    call -> call.write()
                            && call.kind().equals(Kind.DEPLOYMENT)
                            && Workloads.rollsBackEverywhere(rig.stable(B, "cart")),
                    1,
                    CrashPoint.BEFORE);
            return CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Rejected("errors"));
        };

        ReleaseResult result = rig.runWithRecovery(
                process, rig.specs("cart", Rig.pods(1), Rig.rest()).build());

        assertThat(rig.hasLogged("was already rolling back")).as(rig::tail).isTrue();
        assertThat(result.outcome()).isEqualTo(ReleaseResult.Outcome.ROLLED_BACK);
        assertThat(rig.pods(A, "cart:v2")).as(rig::tail).isEqualTo(3);
        assertThat(rig.pods(B, "cart:v1")).isEqualTo(3);
    }
}
