package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.autoscaler;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.secret;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases a chart with a simulated Helm. {@code RealHelmTest} does the same with the real program. */
class HelmReleaseTest {

    private static final String CART = "deployment/cart";

    private final HeldRig held = new HeldRig(1, DeployTool.Type.HELM, A, B);
    private final ManifestsRig shop = held.shop;
    private final Rig rig = held.rig;

    private void assertEnds(ReleaseResult result, Outcome outcome) {
        rig.settled();
        assertThat(result.outcome()).as(rig::tail).isEqualTo(outcome);
        for (String cluster : List.of(A, B)) {
            held.assertRuns(cluster, outcome == Outcome.RELEASED ? "v2" : "v1");
            held.assertEqualsHelm(cluster);
        }
    }

    private void assertRejected(String reason) {
        ReleaseResult result = held.release();
        assertThat(result.outcome()).as(rig::tail).isEqualTo(Outcome.REFUSED);
        assertThat(result.reason()).contains(reason);
        assertThat(shop.written).isEmpty();
        assertThat(held.commands).isEmpty();
    }

    @Test
    void chartGetsOneRevisionAndRepeatedReleaseDoesNothing() {
        assertEnds(held.install().toVersion2().release(), Outcome.RELEASED);
        assertThat(String.join("\n", rig.log))
                .contains(
                        "Helm release cart: upgrade from revision 1",
                        "configmap/settings-1: deleted when the release ends",
                        "deployment/worker: released in the same batches");
        assertThat(held.release().reason()).contains("nothing to release");
        assertThat(held.commands).containsExactly(A + " apply", B + " apply");
        assertThat(shop.podsCreated).containsEntry(A + "/cart", 4).containsEntry(A + "/worker", 2);
    }

    @Test
    void chartThatSetsPausedIsRejected() {
        held.install().toVersion2().replace(CART, "replicas:", "paused: false, replicas:");
        assertRejected("sets spec.paused in the deployed or the new chart");
    }

    @Test
    void deployedChartThatSetsPausedIsRejected() {
        held.replace(CART, "replicas:", "paused: false, replicas:")
                .install()
                .toVersion2()
                .replace(CART, "paused: false,", "");
        assertRejected("sets spec.paused in the deployed or the new chart");
    }

    @Test
    void changedNumericTargetPortIsRejected() {
        held.replace("service/cart", "http", "8080")
                .install()
                .replace("service/cart", "8080", "9090")
                .replace(CART, "8080", "9090");
        assertRejected("would send port 80 to target port 9090");
    }

    @Test
    void serviceThatSelectsTheVersionIsRejected() {
        held.install()
                .replace("service/cart", "app: cart", "app: cart, version: v2")
                .replace(CART, "team: shop", "team: shop, version: v2");
        assertRejected("would stop selecting the running pods");
    }

    @Test
    void droppedReplicaCountIsRejected() {
        held.install().toVersion2().replace(CART, "replicas: 4,", "");
        assertRejected("would fall from 4 pods to 1");
    }

    @Test
    void randomSecretCountsAsSharedConfiguration() {
        shop.put(secret("db", "RANDOM"));
        held.replace(CART, "envFrom: [", "envFrom: [{secretRef: {name: db}}, ")
                .install()
                .toVersion2();
        assertRejected("secret/db changes 'password', which the running pods of deployment/cart read");
        assertRejected("give it fixed values");
    }

    @Test
    void pendingHelmReleaseIsRejected() {
        held.install().toVersion2().helm(B).startUpgrade(held.render(), Map.of());
        assertRejected("revision 2 (pending-upgrade)");
    }

    @Test
    void batchesCountTheReplicasOfTheNewChart() {
        held.install().toVersion2().replace(CART, "replicas: 4", "replicas: 10").release();
        assertThat(rig.checks.subList(0, 3))
                .extracting(check -> check.places().get(0).canaryPods())
                .containsExactly(1, 6, 10);
        rig.assertClean(A, "cart", "cart:v2", 10);
    }

    @Test
    void rollbackRestoresTheReplicasOfTheOldChart() {
        held.install().toVersion2().replace(CART, "replicas: 4", "replicas: 10");
        shop.failCheck(B, 2);
        assertEnds(held.release(), Outcome.ROLLED_BACK);
    }

    @Test
    void finishedClusterRollsBackWithoutAgentAndNamesTheCommand() {
        held.install().toVersion2().atCheck(B, 3, false, () -> held.hasAgent = false);
        ReleaseResult result = held.release();
        assertThat(result.clusters())
                .allMatch(each -> each.open()
                        && each.reason()
                                .endsWith("Run 'helm rollback cart 1 --namespace shop --kube-context " + each.cluster()
                                        + "'"));
        assertThat(shop.state(A)).containsKey("configmap/settings-1");
        Map<String, Integer> pods = Map.copyOf(shop.podsCreated);
        List.of(A, B).forEach(cluster -> held.helm(cluster).rollback(1));
        assertEnds(result, Outcome.ROLLED_BACK);
        assertThat(shop.podsCreated).isEqualTo(pods);
    }

    @Test
    void failedReleaseAfterAnOpenRollbackKeepsTheRunningVersion() {
        held.install().toVersion2().atCheck(A, 1, false, () -> held.hasAgent = false);
        held.release();
        held.hasAgent = true;
        shop.failCheck(A, 1);
        assertThat(held.release().outcome()).isEqualTo(Outcome.ROLLED_BACK);
        held.assertRuns(A, "v1");
        assertThat(shop.state(A)).containsKey("configmap/settings-1");
    }

    @Test
    void rollbackInTheLastBatchStartsNoRejectedVersion() {
        held.install().toVersion2();
        shop.failCheck(B, 3);
        assertEnds(held.release(), Outcome.ROLLED_BACK);
        // The first cluster now has a ReplicaSet of the rejected version, which matches the paused template.
        shop.failCheck(A, 3);
        assertEnds(held.release(), Outcome.ROLLED_BACK);
    }

    @Test
    void oldPodsStartOnlyAfterSharedConfigurationIsRestored() {
        held.acceptsSharedConfig = true;
        held.install().replace("configmap/settings-1", "info", "broken").replace(CART, ":v1", ":v2");
        Set<String> seenByOldPods = new TreeSet<>();
        held.atCheck(A, 3, false, () -> rig.servers.get(A).observe(change -> {
            if (change.before() == null && change.object() instanceof Pod) {
                seenByOldPods.add(shop.field(A, Kind.CONFIG_MAP, "settings-1", "/data/level"));
            }
        }));
        assertEnds(held.release(), Outcome.ROLLED_BACK);
        assertThat(seenByOldPods).containsExactly("info");
    }

    @Test
    void failedHookRestartsNoPodAndRollsBackToTheDeployedRevision() {
        held.install().toVersion2();
        held.helm(A).startUpgrade(held.render(), Map.of());
        held.helm(A).fail("an earlier attempt");
        failHookOnce();
        ReleaseResult result = held.release();
        assertEnds(result, Outcome.ROLLED_BACK);
        assertThat(result.reason()).contains("job migrate failed");
        assertThat(held.helm(A).history().latest().orElseThrow().description()).isEqualTo("Rollback to 1");
        assertThat(shop.podsCreated).isEmpty();
    }

    private void failHookOnce() {
        held.once.put(A + " apply", () -> {
            held.startHelm(A, held.render());
            throw held.helm(A).fail("job migrate failed");
        });
    }

    @Test
    void resumeRetriesAFailedCommand() {
        held.install().toVersion2();
        failHookOnce();
        Release release =
                rig.start(held.specs().onFailure(ReleaseSpec.OnFailure.PAUSE).build());
        rig.untilLogged("You can resume");
        rig.settled();
        release.command(Release.Command.RESUME, "an operator");
        assertEnds(rig.end(release), Outcome.RELEASED);
    }

    private void killHelmOnce(String hookPhase) {
        held.once.put(A + " apply", () -> {
            HelmRevision rendered = held.render();
            ObjectNode hook = ((ObjectNode) rendered.json()).putArray("hooks").addObject();
            hook.putArray("events").add("post-upgrade");
            hook.putObject("last_run").put("phase", hookPhase);
            held.startHelm(A, rendered);
            throw DeployException.lost("the agent disconnected");
        });
    }

    @Test
    void helmKilledBeforeItsLastHookIsRepeated() {
        held.install().toVersion2();
        killHelmOnce("");
        assertEnds(held.release(), Outcome.RELEASED);
        assertThat(held.commands).containsExactly(A + " apply", A + " repair 1", A + " apply", B + " apply");
    }

    @Test
    void helmKilledInItsLastHookIsCompletedWithoutHooks() {
        held.install().toVersion2();
        killHelmOnce("Running");
        assertEnds(held.release(), Outcome.RELEASED);
        assertThat(held.commands).containsExactly(A + " apply", A + " repair 2", B + " apply");
    }

    @Test
    void killedInstallationIsRepeated() {
        shop.installIn(Set.of());
        held.installs = true;
        killHelmOnce("");
        assertEnds(held.toVersion2().release(), Outcome.RELEASED);
        assertThat(held.helm(A).history().entries()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(Spread.class)
    void installationHasOneBatchAndOneCheckInEachCluster(Spread spread) {
        shop.installIn(Set.of());
        held.toVersion2().installs = true;
        assertEnds(shop.run(held.specs().spread(spread)), Outcome.RELEASED);
        assertThat(rig.checks.stream().flatMap(check -> check.places().stream()))
                .extracting(place -> place.cluster() + " " + place.canaryPods())
                .containsExactly(A + " 4", B + " 4");
        assertThat(rig.hasLogged("1 of 4")).as(rig::tail).isFalse();
    }

    @Test
    void failedInstallationStopsAndCanBeRetried() {
        shop.installIn(Set.of());
        held.toVersion2();
        assertRejected("To install the app, set 'install'");
        held.installs = true;
        held.atCheck(B, 1, false, () -> {});
        assertThat(held.release().outcome()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(List.of(rig.pods(A, "cart:v2"), rig.pods(B, "cart:v2"))).containsExactly(4L, 0L);
        assertEnds(held.release(), Outcome.RELEASED);
    }

    @Test
    void upgradeByAnotherClientPausesAndIsNeverOverwritten() {
        held.install().toVersion2().atCheck(A, 1, true, () -> held.replace(CART, ":v2", ":v3")
                .helm(A)
                .upgrade(held.render()));
        Release release = rig.start(held.specs().build());
        rig.untilLogged("which is now at revision 3");
        release.command(Release.Command.ROLL_BACK_NOW, "an operator");
        rig.untilLogged("The rollback ends when you run 'helm rollback cart 1 --namespace shop'");
        assertThat(List.of(rig.pods(A, "cart:v1"), rig.pods(A, "cart:v2"), rig.pods(A, "cart:v3")))
                .containsExactly(4L, 0L, 0L);
        assertThat(held.commands).containsExactly(A + " apply");
        held.helm(A).rollback(1);
        ReleaseResult result = rig.end(release);
        assertEnds(result, Outcome.ROLLED_BACK);
        assertThat(result.clusters()).noneMatch(ReleaseResult.ClusterResult::open);
    }

    @Test
    void chartThatChangesAfterApprovalIsNotApplied() {
        held.install().toVersion2().atCheck(A, 3, true, () -> held.replace(CART, ":v2", ":v3"));
        ReleaseResult result = held.release();
        assertEnds(result, Outcome.ROLLED_BACK);
        assertThat(result.reason()).contains("the chart or its values have changed");
    }

    @Test
    void autoscalerIsUnfrozenBeforeHelmRollsBack() {
        shop.put(autoscaler("cart", 4, 20));
        held.install().toVersion2();
        shop.failCheck(A, 2);
        assertEnds(shop.run(held.specs().capacity(ReleaseSpec.Capacity.REPLACE)), Outcome.ROLLED_BACK);
        assertThat(String.join("\n", rig.log)).containsSubsequence("unfreezing", "running 'helm rollback");
    }

    @Test
    void changeToAnotherDeploymentOnlyCanBeRolledBack() {
        held.install().replace("deployment/worker", ":v1", ":v2").release();
        assertThat(rig.pods(B, "worker:v2")).isEqualTo(2);
        assertThat(shop.run(rig.specs("cart", Rig.rest()).earlier()).outcome()).isEqualTo(Outcome.RELEASED);
        held.assertRuns(B, "v1");
        held.assertEqualsHelm(B);
    }

    @Test
    void rollbackStepWithoutAgentRestoresPodsAndTheirConfiguration() {
        held.install().toVersion2().release();
        held.hasAgent = false;
        assertThat(shop.run(rig.specs("cart", Rig.rest()).earlier()).clusters())
                .allMatch(ReleaseResult.ClusterResult::open);
        held.assertRuns(A, "v1");
        assertThat(shop.state(A)).containsKey("configmap/settings-1");
    }

    @Test
    void releaseThatOnlyRelabelsTheAppCountsAsAVersion() {
        held.install().toVersion2().release();
        held.replace(CART, "team: shop", "team: shop, chart: shop-3")
                .replace("deployment/worker", ":v2", ":v3")
                .release();
        assertEnds(shop.run(rig.specs("cart", Rig.rest()).earlier()), Outcome.RELEASED);
    }

    @Test
    void rerunDeletesTheObjectsThatACrashedProcessHadKept() {
        ControllerProcess process = new ControllerProcess();
        process.dieAt(call -> call.describe().startsWith("delete configmap/settings-1"), 1, CrashPoint.BEFORE);
        assertEnds(
                rig.runWithRecovery(process, held.install().toVersion2().specs().build()), Outcome.RELEASED);
        assertThat(process.alive()).isFalse();
    }
}
