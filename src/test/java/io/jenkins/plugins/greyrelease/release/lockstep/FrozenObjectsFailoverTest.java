package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.failover.FailoverResult;
import io.jenkins.plugins.greyrelease.failover.RigFailover;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.freeze.Freezes;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the failover of several workloads that one waiting release has locked. */
class FrozenObjectsFailoverTest {

    @ParameterizedTest(name = "{0}, owner is dead: {1}")
    @CsvSource({"manifests,false", "manifests,true", "HELM,false", "HELM,true", "DEPLOY,false", "DEPLOY,true"})
    void allWorkloadsAreRolledBackAndMoved(String source, boolean isOwnerDead) {
        boolean isManifests = source.equals("manifests");
        HeldRig held = new HeldRig(1, isManifests ? DeployTool.Type.HELM : DeployTool.Type.valueOf(source), A, B);
        Rig rig = held.rig;
        if (isManifests) {
            held.shop.install();
        } else {
            held.install();
        }
        held.toVersion2();
        Specs specs = isManifests ? held.shop.specs(false) : held.specs();
        rig.invariants.releaseStarted("cart");
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        rig.judge = batch -> verdict;
        ControllerProcess owner = new ControllerProcess();
        rig.start(owner, specs.build());
        rig.until(() -> !rig.checks.isEmpty());
        new Freezes(rig).set(A);
        verdict.complete(new Verdict.Passed());
        rig.untilLogged("the cluster is frozen");
        rig.settled();
        if (isOwnerDead) {
            owner.die();
        }

        FailoverResult result = new RigFailover(rig).run();

        assertThat(result.outcome())
                .as(() -> result.reason() + "\n" + rig.tail())
                .isEqualTo(FailoverResult.Outcome.DONE);
        assertThat(result.moved()).contains("shop/cart", "shop/worker");
        assertThat(List.of(rig.pods(B, "cart:v1"), rig.pods(B, "worker:v1"))).containsExactly(8L, 4L);
    }
}
