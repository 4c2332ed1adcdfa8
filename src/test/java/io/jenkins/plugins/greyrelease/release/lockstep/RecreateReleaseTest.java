package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.configMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Configuration;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.lockstep.RecreateRig.Obstacle;
import io.jenkins.plugins.greyrelease.release.lockstep.RecreateRig.Source;
import io.jenkins.plugins.greyrelease.release.overview.FleetWatch;
import io.jenkins.plugins.greyrelease.release.overview.HistoryJson;
import io.jenkins.plugins.greyrelease.release.overview.OverviewJson;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.deployment.Deployments;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases with {@code capacity: 'recreate'}. {@link RecreatePropertiesTest} covers failures and crashes. */
class RecreateReleaseTest {
    private RecreateRig fleet;
    private Rig rig;

    private RecreateRig prepare(Source source, Obstacle cart, Obstacle worker) {
        fleet = new RecreateRig(1, source, A, B)
                .with("cart", 4, cart)
                .with("worker", 2, worker)
                .install();
        rig = fleet.rig;
        return fleet;
    }

    private void assertEnds(ReleaseResult result, Outcome outcome, String version) {
        assertThat(result.outcome()).as(rig::tail).isEqualTo(outcome);
        rig.settled();
        List.of(A, B).forEach(cluster -> rig.assertClean(cluster, "cart", "cart:" + version, 4));
        assertThat(fleet.overlaps).isEmpty();
    }

    /** Starts a release whose first check waits for the returned verdict. */
    private Release startUntilCheck(Specs specs, CompletableFuture<ReleaseHooks.Verdict> verdict) {
        rig.judge = batch -> verdict.thenApply(each -> each);
        Release release = rig.start(specs.build());
        rig.until(() -> !rig.checks.isEmpty());
        return release;
    }

    private <T> T await(CompletableFuture<T> future) {
        rig.until(future::isDone);
        return future.join();
    }

    @ParameterizedTest
    @CsvSource({
        "IMAGE, STRATEGY, NONE",
        "IMAGE, VOLUME, NONE",
        "MANIFESTS, NONE, STRATEGY",
        "MANIFESTS, NONE, VOLUME",
        "HELM, NONE, NEW_STRATEGY",
        "HELM, VOLUME, NONE",
        "SCRIPT, NONE, STRATEGY"
    })
    void withoutTheOptionTheRejectionNamesIt(Source source, Obstacle cart, Obstacle worker) {
        prepare(source, cart, worker);

        ReleaseResult result = fleet.shop.run(fleet.specs().capacity(ReleaseSpec.Capacity.AUTO));

        assertThat(result.reason()).contains("'capacity' set to 'recreate'");
        assertThat(fleet.shop.written).isEmpty();
    }

    @Test
    void trafficAndBlueGreenAreRejected() {
        prepare(Source.IMAGE, Obstacle.STRATEGY, Obstacle.NONE);

        ReleaseResult result =
                fleet.shop.run(fleet.specs().batches(Rig.rest()).traffic(TrafficPolicy.DEFAULT.switching()));

        assertThat(result.reason()).contains("blueGreen and 'traffic' need both versions at the same time");
        assertThat(fleet.shop.written).isEmpty();
    }

    @Test
    void eachClusterHasOneCheckOfTheAppsOwnPods() {
        prepare(Source.IMAGE, Obstacle.VOLUME, Obstacle.NONE);

        assertEnds(fleet.shop.run(fleet.specs()), Outcome.RELEASED, "v2");

        String hash = Workloads.label(fleet.pods(A, "cart").get(0), "pod-template-hash");
        assertThat(rig.checks).extracting(BatchReport::batches).containsExactly(1, 1);
        BatchReport.ClusterEntry first = rig.checks.get(0).places().get(0);
        assertThat(List.of(first.canary(), first.canaryPods(), first.stablePods(), first.selector()))
                .containsExactly("cart", 4, 0, "app=cart,pod-template-hash=" + hash);
        assertThat(first.stableSelector()).doesNotContain(hash);
        assertThat(rig.hasLogged("downtime: deployment/cart (4 pods) cannot run two versions"))
                .isTrue();
    }

    @Test
    void aDeploymentThatCanRunTwoVersionsStillGetsACanary() {
        prepare(Source.IMAGE, Obstacle.NONE, Obstacle.STRATEGY);

        assertEnds(fleet.shop.run(fleet.specs()), Outcome.RELEASED, "v2");

        assertThat(rig.checks).hasSize(4);
        assertThat(rig.hasLogged("downtime")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"MANIFESTS", "HELM"})
    void anUnchangedDeploymentIsNotStopped(Source source) {
        prepare(source, Obstacle.NONE, Obstacle.VOLUME)
                .held
                .replace("deployment/worker", ":v2", ":v1")
                .replace("deployment/worker", "settings-2", "settings-1");
        fleet.shop.put(configMap("settings-1", "level: info")).failCheck(B, 2);

        assertEnds(fleet.shop.run(fleet.specs()), Outcome.ROLLED_BACK, "v1");

        assertThat(fleet.started).noneMatch(each -> each.contains("worker"));
        assertThat(rig.hasLogged("downtime")).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void statusAndApprovalsDescribeTheReleaseDuringItsCheck(Source source) {
        prepare(source, Obstacle.VOLUME, Obstacle.NONE);
        CompletableFuture<ReleaseHooks.Verdict> verdict = new CompletableFuture<>();
        Release release = startUntilCheck(fleet.specs(), verdict);
        rig.settled();
        Fleet clusters = rig.fleet(new ControllerProcess());

        try (FleetWatch watch = new FleetWatch(clusters, Optional.empty(), rig.time)) {
            JsonNode status =
                    OverviewJson.of(await(watch.once()), rig.time.now()).at("/releases/0");
            assertThat(Stream.of(
                                    "/from/0",
                                    "/to/0",
                                    "/clusters/0/batch",
                                    "/clusters/0/new/ready",
                                    "/clusters/0/old/ready")
                            .map(key -> status.at(key).asText()))
                    .containsExactly("cart:v1", "cart:v2", "1", "4", "0");
            assertThat(status.at("/clusters/0/waiting/text").asText()).startsWith("check of batch 1");
        }
        assertThat(release.downtime()).singleElement().asString().contains("deployment/cart");
        assertThat(Workloads.paused(rig.stable(A, "cart"))).isEqualTo(source == Source.HELM || source == Source.SCRIPT);

        verdict.complete(new ReleaseHooks.Verdict.Passed());
        assertEnds(rig.end(release), Outcome.RELEASED, "v2");
        JsonNode history = HistoryJson.of(await(ReleaseHistory.of(clusters, Optional.empty())))
                .at("/releases/0");
        assertThat(List.of(history.at("/from/0").asText(), history.at("/to/0").asText()))
                .containsExactly("cart:v1", "cart:v2");
    }

    @ParameterizedTest
    @EnumSource
    void aPausedReleaseCanBePromoted(Source source) {
        prepare(source, Obstacle.VOLUME, Obstacle.STRATEGY);
        Release release = rig.start(fleet.specs().build());
        rig.untilLogged("stopping all pods of Deployment cart");
        release.command(Release.Command.PAUSE, "an operator");
        rig.settled();
        assertThat(List.of(rig.pods(A, "cart:v2"), rig.pods(B, "cart:v2"))).containsExactly(4L, 0L);
        assertThat(rig.stable(A, "cart").getSpec().getStrategy().getType()).isEqualTo("RollingUpdate");

        List.of(A, B).forEach(cluster -> rig.invariants.permit(cluster, "cart", 2));
        release.command(Release.Command.PROMOTE_NOW, "an operator");

        assertEnds(rig.end(release), Outcome.RELEASED, "v2");
        assertThat(rig.checks).isEmpty();
    }

    @Test
    void theRollbackStepRecreatesThePodsAndDoesNotUndoItself() {
        prepare(Source.IMAGE, Obstacle.STRATEGY, Obstacle.NONE);
        fleet.shop.run(fleet.specs());

        assertEnds(fleet.rollBack(), Outcome.RELEASED, "v1");

        fleet.started.clear();
        fleet.rollBack();
        assertThat(fleet.started).as(rig::tail).isEmpty();
    }

    @Test
    void failedReleasesDoNotReorderTheHistory() {
        prepare(Source.IMAGE, Obstacle.STRATEGY, Obstacle.NONE);
        fleet.shop.run(fleet.specs());
        fleet.shop.run(fleet.specs().image("cart:v3"));
        fleet.shop.failCheck(A, 1);
        fleet.shop.run(fleet.specs().image("cart:v1"));
        fleet.shop.run(fleet.specs().image("cart:v4"));

        assertThat(rig.servers.get(A).list(Kind.REPLICA_SET, Rig.NS, Selector.of(Map.of("app", "cart"))).stream()
                        .sorted(Comparator.comparingLong(Deployments::revision))
                        .flatMap(set -> PodImages.of(set.getSpec().getTemplate()).stream()))
                .containsExactly("cart:v1", "cart:v2", "cart:v3");
    }

    @Test
    void theRollbackStepCausesNoDowntimeThatNoReleaseHasAccepted() {
        prepare(Source.IMAGE, Obstacle.STRATEGY, Obstacle.NONE);
        List.of(A, B).forEach(cluster -> rig.setImage(cluster, "cart", "cart:v2"));
        rig.settled();

        assertThat(fleet.rollBack().reason()).contains("'capacity' set to 'recreate'");
    }

    @Test
    void configurationExistsBeforeThePodsStop() {
        prepare(Source.IMAGE, Obstacle.STRATEGY, Obstacle.NONE);
        Configuration config = new Configuration(
                "conf",
                new ConfigFiles(new TreeMap<>(Map.of("level", "debug")), new TreeMap<>()),
                new Configuration.Target(Optional.empty(), Optional.empty(), Optional.of("settings-1")));

        assertEnds(
                fleet.shop.run(fleet.specs().change(new ReleaseSpec.Change.Configured(Optional.empty(), config))),
                Outcome.RELEASED,
                "v1");

        assertThat(String.join("\n", rig.log)).containsPattern("(?s)WROTE[^\\n]*cart-config-.*stopping all pods");
        assertThat(fleet.started).hasSize(8);
    }

    @Test
    void scalingDuringTheCheckIsKeptByARollback() {
        prepare(Source.IMAGE, Obstacle.VOLUME, Obstacle.NONE);
        CompletableFuture<ReleaseHooks.Verdict> verdict = new CompletableFuture<>();
        Release release = startUntilCheck(fleet.specs(), verdict);
        fleet.shop.edit(A, Kind.DEPLOYMENT, "cart", "{'spec': {'replicas': 6}}");
        verdict.complete(new ReleaseHooks.Verdict.Rejected("errors"));

        assertThat(rig.end(release).outcome()).isEqualTo(Outcome.ROLLED_BACK);
        rig.assertClean(A, "cart", "cart:v1", 6);
    }

    @Test
    void aRollbackKeepsAnotherClientsVersion() {
        prepare(Source.IMAGE, Obstacle.STRATEGY, Obstacle.NONE);
        Release release = startUntilCheck(fleet.specs(), new CompletableFuture<>());
        rig.setImage(A, "cart", "cart:v3");
        rig.untilLogged("was modified by another client");
        release.command(Release.Command.ROLL_BACK_NOW, "an operator");
        rig.end(release);

        rig.settled().assertClean(A, "cart", "cart:v3", 4);
        assertThat(rig.hasLogged("keeps the pod template that another client gave it"))
                .isTrue();
    }

    @Test
    void aRollbackDoesNotEndWhileARestartedNewVersionRuns() {
        prepare(Source.IMAGE, Obstacle.STRATEGY, Obstacle.NONE);
        PodTemplateSpec old = rig.stable(A, "cart").getSpec().getTemplate();
        Release release = startUntilCheck(fleet.specs(), new CompletableFuture<>());
        fleet.shop.edit(
                A,
                Kind.DEPLOYMENT,
                "cart",
                "{'spec': {'template': {'metadata': {'annotations': {'restartedAt': 'now'}}}}}");
        release.command(Release.Command.ROLL_BACK_NOW, "an operator");
        rig.untilLogged("another client has modified its new pod template");

        rig.edit(A, "cart", each -> each.editSpec().withTemplate(old).endSpec());

        assertEnds(rig.end(release), Outcome.ROLLED_BACK, "v1");
    }

    @Test
    void anUpgradeByAnotherClientReplacesNoPodAndIsNotOverwritten() {
        prepare(Source.HELM, Obstacle.VOLUME, Obstacle.NONE);
        Release release = startUntilCheck(fleet.specs(), new CompletableFuture<>());
        fleet.held.replace("deployment/cart", ":v2", ":v3").helm(A).upgrade(fleet.held.render());
        release.command(Release.Command.ROLL_BACK_NOW, "an operator");
        rig.untilLogged("deployment/cart still runs the new version");
        assertThat(rig.pods(A, "cart:v2")).isEqualTo(4);

        fleet.held.helm(A).rollback(1);

        assertEnds(rig.end(release), Outcome.ROLLED_BACK, "v1");
    }

    @Test
    void sharedConfigurationIsRestoredBeforeTheOldPodsStart() {
        prepare(Source.HELM, Obstacle.VOLUME, Obstacle.STRATEGY).held.acceptsSharedConfig = true;
        fleet.shop.put(configMap("settings-1", "level: changed")).failCheck(A, 1);

        assertEnds(fleet.shop.run(fleet.specs()), Outcome.ROLLED_BACK, "v1");

        assertThat(String.join("\n", rig.log))
                .containsPattern(
                        "(?s)'helm rollback[^\\n]*has finished.*cart, which is unavailable until the pods of the old");
    }
}
