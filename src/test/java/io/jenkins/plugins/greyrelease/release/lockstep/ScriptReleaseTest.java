package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.Rig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases with a team's own commands, which either apply the new version or commit it. */
class ScriptReleaseTest {

    private static HeldRig shop(DeployTool.Type tool) {
        return new HeldRig(1, tool, A, B).install().toVersion2();
    }

    private static void assertRolledBack(HeldRig held, ReleaseResult result, String reason) {
        assertThat(result.outcome()).as(held.rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(result.reason()).contains(reason);
        held.rig.settled();
        held.assertRuns(A, "v1");
        held.assertRuns(B, "v1");
    }

    @Test
    void sharedGitPathGetsOneCommitAndLaterClustersWaitForTheirTurn() {
        HeldRig held = shop(DeployTool.Type.GITOPS);
        held.sharesGitPath = true;
        List<Long> early = new ArrayList<>();
        held.atCheck(A, 3, true, () -> early.add(held.rig.pods(B, "cart:v2")));
        assertThat(held.release().outcome()).isEqualTo(Outcome.RELEASED);
        assertThat(early).containsExactly(0L);
        assertThat(held.commands).containsExactly(A + " apply");
        held.assertRuns(B, "v2");
    }

    @Test
    void commitThatArrivesAfterTheTimeoutStartsNoPod() {
        HeldRig held = shop(DeployTool.Type.GITOPS);
        held.sharesGitPath = true;
        held.syncDelay = HeldRig.TIMEOUT.plusSeconds(60);
        assertRolledBack(held, held.release(), "check that the GitOps controller applies commits within");
        assertThat(held.shop.podsCreated).isEmpty();
    }

    @Test
    void failedUndoRestoresPodsInAllClustersAndKeepsTheHold() {
        HeldRig held =
                new HeldRig(1, DeployTool.Type.GITOPS, A, B, "nh-b").install().toVersion2();
        held.atCheck("nh-b", 2, false, () -> held.hasAgent = false);
        Release release = held.rig.start(held.specs().build());
        held.rig.untilLogged("restore the old version in Git");
        held.rig.settled().settled();
        for (String cluster : held.rig.servers.keySet()) {
            assertThat(held.rig.pods(cluster, "cart:v2")).as(cluster).isZero();
            assertThat(held.rig.stable(cluster, "cart").getSpec().getPaused()).isTrue();
            held.runScript("undo", Map.of("GREY_CLUSTER", cluster));
        }
        assertRolledBack(held, held.rig.end(release), "errors");
    }

    @Test
    void serviceThatSelectsOnlyTheNewVersionIsUndone() {
        HeldRig held = shop(DeployTool.Type.DEPLOY)
                .replace("service/cart", "app: cart", "app: cart, version: v2")
                .replace("deployment/cart", "team: shop", "team: shop, version: v2");
        assertRolledBack(held, held.release(), "no longer selects the running pods");
        assertThat(held.shop.field(A, Kind.SERVICE, "cart", "/spec/selector/version"))
                .isEmpty();
    }

    @Test
    void commandThatUnpausesTheDeploymentFails() {
        HeldRig held =
                shop(DeployTool.Type.DEPLOY).replace("deployment/worker", "replicas:", "paused: false, replicas:");
        assertRolledBack(held, held.release(), "deployment/worker was unpaused");
    }

    @Test
    void manifestThatSetsPausedIsRejected() {
        HeldRig held = shop(DeployTool.Type.GITOPS);
        held.rig.edit(B, "worker", worker -> worker.editMetadata()
                .addToAnnotations(ObjectContent.LAST_APPLIED, "{\"spec\": {\"paused\": false}}")
                .endMetadata());
        held.rig.settled();
        assertThat(held.release().reason()).contains("the manifest of deployment/worker sets spec.paused");
        assertThat(held.shop.written).isEmpty();
    }

    @Test
    void rollbackDoesNotEndWhileTheCanaryOfADeletedDeploymentRuns() {
        HeldRig held = shop(DeployTool.Type.DEPLOY);
        held.atCheck(A, 1, false, () -> {
            held.hasAgent = false;
            held.rig.servers.get(A).delete(Rig.OWNER, Kind.DEPLOYMENT, Rig.NS, "worker", DeleteOptions.BACKGROUND);
        });
        Release release = held.rig.start(held.specs().build());
        held.rig.untilLogged("Recreate deployment/worker");
        held.shop.create(A, ManifestsRig.deployment("worker", 2, "v1", "settings-1"));
        assertRolledBack(held, held.rig.end(release), "errors");
    }

    @ParameterizedTest
    @EnumSource(names = {"DEPLOY", "GITOPS"})
    void commandThatOutlivesItsProcessStartsNoPod(DeployTool.Type tool) {
        HeldRig held = shop(tool);
        held.sharesGitPath = true;
        held.once.put(A + " apply", () -> {
            held.rig.time.after(
                    HeldRig.TIMEOUT.minusSeconds(1), () -> held.runScript("apply", Map.of("GREY_CLUSTER", A)));
            throw DeployException.lost("the agent disconnected");
        });
        Release release = held.rig.start(held.specs().build());
        held.rig.until(() -> !held.commands.isEmpty());
        release.command(Release.Command.ROLL_BACK_NOW, "an operator");
        assertRolledBack(held, held.rig.end(release), "an operator");
        assertThat(held.shop.podsCreated).isEmpty();
    }

    @Test
    void rollbackStepRejectsAVersionFromGit() {
        HeldRig held = shop(DeployTool.Type.GITOPS);
        held.release();
        assertThat(held.shop.run(held.rig.specs("cart", Rig.rest()).earlier()).reason())
                .contains("the running version came from Git");
        held.assertRuns(A, "v2");
    }
}
