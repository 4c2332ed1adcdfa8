package io.jenkins.plugins.greyrelease.release.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A rollback ends with the same version in all clusters, whatever happened before it. */
class RollbackConsistencyTest {
    private static final String A = "gd9-a";
    private static final String B = "gd9-b";

    private final Rig rig = new Rig(71, A, B).app("cart", 2).settled();

    private ReleaseResult release(Specs spec) {
        rig.invariants.releaseStarted("cart");
        ReleaseResult result = rig.end(rig.start(spec.build()));
        rig.settled();
        return result;
    }

    private void released(String image) {
        assertThat(release(rig.specs("cart", Rig.rest()).image(image)).outcome())
                .as(rig::tail)
                .isEqualTo(Outcome.RELEASED);
    }

    private ReleaseResult rollBack() {
        ReleaseResult result = release(rig.specs("cart", Rig.rest()).earlier());
        assertThat(result.outcome()).as(() -> result + "\n" + rig.tail()).isEqualTo(Outcome.RELEASED);
        return result;
    }

    private void assertEverywhere(String image) {
        rig.clusters.keySet().forEach(cluster -> rig.assertClean(cluster, "cart", image, 2));
    }

    private void restart(String cluster) {
        rig.edit(cluster, "cart", stable -> stable.editSpec()
                .editTemplate()
                .editMetadata()
                .addToAnnotations("kubectl.kubernetes.io/restartedAt", "2026-03-02T10:00:00Z")
                .endMetadata()
                .endTemplate()
                .endSpec());
        rig.settled();
    }

    @Test
    void secondRollbackSkipsTheRolledBackVersion() {
        released("cart:v2");
        released("cart:v3");
        rollBack();
        assertEverywhere("cart:v2");
        rollBack();
        assertEverywhere("cart:v1");
        assertThat(release(rig.specs("cart", Rig.rest()).earlier()).reason())
                .contains(
                        "was rolled back. To deploy one of those versions again, specify the version: set 'to' to 'cart:v2' or 'cart:v3'");
    }

    @Test
    void rollbackAfterAutomaticRollbackChangesNothing() {
        released("cart:v2");
        rig.judge = batch -> CompletableFuture.completedFuture(
                batch.places().get(0).cluster().equals(B) ? new Verdict.Rejected("errors") : new Verdict.Passed());
        assertThat(release(rig.specs("cart", Rig.rest()).image("cart:v3")).outcome())
                .isEqualTo(Outcome.ROLLED_BACK);
        assertThat(rollBack().reason())
                .startsWith("nothing to roll back: release ")
                .contains("cart:v3");
        assertEverywhere("cart:v2");
    }

    @Test
    void thePlanNamesTheVersionAndWhereClustersDiffer() {
        released("cart:v2");
        assertThat(release(rig.specs("cart", Rig.rest()).clusters(A).image("cart:v3"))
                        .outcome())
                .isEqualTo(Outcome.RELEASED);
        ReleaseSpec spec = rig.specs("cart", Rig.rest()).earlier().build();
        CompletableFuture<ReleaseForecast> forecast = ReleaseForecast.of(
                ReleaseForecast.context(
                        rig.fleet(new ControllerProcess()), rig.registries, rig.time, rig.ids(), Extensions.INCLUDED),
                spec);
        rig.until(forecast::isDone);
        assertThat(forecast.join().remarks())
                .containsExactly(
                        "rollback to image cart:v2",
                        "cart:v3 → cart:v2 in container server",
                        "gd9-a: rolling back from cart:v3",
                        "gd9-b: already running the target version");
        rollBack();
        assertEverywhere("cart:v2");
    }

    @Test
    void rolloutRestartDoesNotCountAsAVersion() {
        released("cart:v2");
        restart(A);
        rollBack();
        assertEverywhere("cart:v1");
    }

    @Test
    void clusterWithoutHistoryIsReportedAndCanBeOmitted() {
        rig.edit(B, "cart", stable -> stable.editSpec()
                .withRevisionHistoryLimit(0)
                .endSpec());
        rig.settled();
        released("cart:v2");
        ReleaseResult refused = release(rig.specs("cart", Rig.rest()).earlier());
        assertThat(refused.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(refused.reason())
                .startsWith("cluster gd9-b: to: 'cart:v1': the Deployment's history has no earlier revision")
                .endsWith("or exclude the cluster");
        assertEverywhere("cart:v2");
        assertThat(release(rig.specs("cart", Rig.rest()).clusters(A).earlier()).outcome())
                .isEqualTo(Outcome.RELEASED);
        rig.assertClean(A, "cart", "cart:v1", 2);
        rig.assertClean(B, "cart", "cart:v2", 2);
    }

    @Test
    void aHistoryOfOneRevisionIsEnough() {
        List.of(A, B)
                .forEach(cluster -> rig.edit(cluster, "cart", stable -> stable.editSpec()
                        .withRevisionHistoryLimit(1)
                        .endSpec()));
        rig.settled();
        released("cart:v2");
        released("cart:v3");
        rollBack();
        assertEverywhere("cart:v2");
    }

    @Test
    void resumedRollbackKeepsItsTarget() {
        released("cart:v2");
        released("cart:v3");
        rig.invariants.releaseStarted("cart");
        ControllerProcess process = new ControllerProcess();
        ReleaseSpec spec = rig.specs("cart", Rig.rest()).earlier().build();
        rig.createEngine(process).start(spec, rig, Releases.IfBusy.REFUSE);
        rig.untilLogged("CLUSTER_STARTED gd9-b starting in this cluster: 2 pods, rollback to image cart:v2");
        process.die();
        assertThat(rig.end(rig.rerun(spec)).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        rig.settled();
        assertEverywhere("cart:v2");
    }

    @Test
    void format1RollbackResumesWithItsOriginalTarget() {
        released("cart:v2");
        rig.invariants.releaseStarted("cart");
        ControllerProcess process = new ControllerProcess();
        ReleaseSpec spec = rig.specs("cart", Rig.rest()).earlier().build();
        rig.log.clear();
        rig.createEngine(process).start(spec, rig, Releases.IfBusy.REFUSE);
        rig.untilLogged("WROTE gd9-a creating canary");
        process.die();
        // In storage format 1, the plan hash covered only the request and not the resolved rollback target.
        rig.edit(A, "cart", stable -> stable.editMetadata()
                .addToLabels(
                        ReleaseLabels.PLAN,
                        PlanBinding.label(PlanBinding.of(spec).hash()))
                .endMetadata());
        assertThat(rig.end(rig.rerun(spec)).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(rig.hasLogged("resuming release")).isTrue();
        rig.settled();
        assertEverywhere("cart:v1");
    }
}
