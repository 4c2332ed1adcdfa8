package io.jenkins.plugins.greyrelease.release.lockstep;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.cli.live.StatusText;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.disruption.PodOwners;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.SelectorText;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetWatch;
import io.jenkins.plugins.greyrelease.release.overview.HistoryJson;
import io.jenkins.plugins.greyrelease.release.overview.OverviewJson;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Other commands and steps, while a held Deployment has the new pod template and the old pods. */
class HeldObserversTest {
    private static final String A = ManifestsRig.A;
    private static final String B = ManifestsRig.B;

    private HeldRig held;
    private Rig rig;
    private Fleet fleet;
    private Release release;

    /** Points in the release of the first cluster. */
    enum Moment {
        APPLIED,
        CHECK,
        PARKED
    }

    private void prepare(DeployTool.Type tool) {
        held = new HeldRig(1, tool, A, B).install().toVersion2();
        rig = held.rig;
        fleet = rig.fleet(new ControllerProcess());
    }

    /** Kills the release's process, so that the cluster stays as it is. */
    private void stopAt(Moment moment) {
        prepare(DeployTool.Type.HELM);
        ControllerProcess process = new ControllerProcess();
        release = rig.start(process, held.specs().build());
        rig.until(() -> switch (moment) {
            case APPLIED -> !held.commands.isEmpty();
            case CHECK -> !rig.checks.isEmpty();
            case PARKED ->
                rig.servers.get(A).list(Kind.REPLICA_SET, Rig.NS, null).stream().anyMatch(Workloads::isParked);
        });
        process.die();
        rig.time.advance(Duration.ofMinutes(2));
        assertThat(PodImages.of(rig.stable(A, "cart").getSpec().getTemplate())).containsExactly("cart:v2");
        assertThat(rig.pods(A, "cart:v1")).isPositive();
    }

    private <T> T await(CompletableFuture<T> future) {
        rig.until(future::isDone);
        return future.join();
    }

    private List<ClusterReading> read(Optional<String> app) {
        try (FleetWatch watch = new FleetWatch(fleet, app.map(name -> new AppKey(Rig.NS, name)), rig.time)) {
            return await(watch.once());
        }
    }

    private JsonNode status(Optional<String> app) {
        return OverviewJson.of(read(app), rig.time.now()).get("releases");
    }

    private JsonNode history() {
        return HistoryJson.of(await(ReleaseHistory.of(fleet, Optional.empty()))).get("releases");
    }

    private static void assertDescribesTheRelease(JsonNode releases) {
        assertThat(releases).hasSize(1);
        assertThat(Stream.of("/0/app", "/0/from/0", "/0/to/0", "/0/workloads/0")
                        .map(key -> releases.at(key).asText()))
                .containsExactly("cart", "cart:v1", "cart:v2", "worker");
    }

    /** Runs a step, and returns its log and its outcome. */
    private String run(String step, Map<String, Object> arguments) {
        FakeHost host = new FakeHost(fleet, rig.time);
        StepSpec spec = StepCatalog.all().stream()
                .filter(each -> each.name().equals(step))
                .findFirst()
                .orElseThrow();
        String end = await(new TaskRunner(StepCatalog.task(spec, arguments).orElseThrow(), host, TaskRunner.Rules.NONE)
                .start()
                .handle((outcome, failure) ->
                        failure == null ? outcome.status() + " " + outcome.message() : Causes.describe(failure)));
        return String.join("\n", host.log) + "\n" + end;
    }

    private Pod oldPod() {
        return rig.servers.get(A).list(Kind.POD, Rig.NS, null).stream()
                .filter(pod -> PodState.active(pod) && image(pod).equals("cart:v1"))
                .findFirst()
                .orElseThrow();
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().get(0).getImage();
    }

    @ParameterizedTest
    @EnumSource
    void statusShowsOneReleaseWithItsOldPods(Moment moment) {
        stopAt(moment);

        for (Optional<String> app : List.of(Optional.<String>empty(), Optional.of("cart"), Optional.of("worker"))) {
            JsonNode releases = status(app);
            assertDescribesTheRelease(releases);
            assertThat(releases.at("/0/clusters/0/old/ready").asLong()).isEqualTo(rig.pods(A, "cart:v1"));
            assertThat(releases.at("/0/clusters/0/waiting/text").asText())
                    .doesNotContain("outside the release", "to reach this cluster");
            assertThat(StatusText.withoutTimes(read(app), List.of(), rig.time.now()))
                    .contains("released together with: worker");
        }
    }

    @ParameterizedTest
    @EnumSource
    void statusNeverReportsTheToolsWritesAsAnOutsideEdit(DeployTool.Type tool) {
        prepare(tool);
        held.shop.failCheck(B, 2);
        release = rig.start(held.specs().build());

        while (!release.result().isDone()) {
            JsonNode releases = status(Optional.empty());
            assertThat(releases.toString())
                    .as(rig::tail)
                    .doesNotContain("outside the release", "\"app\":\"worker\"", "\"from\":[\"cart:v2\"]");
            rig.time.advance(Duration.ofMillis(500));
        }
    }

    @Test
    void statusReportsAnOutsideEditAfterTheToolHasFinished() {
        stopAt(Moment.CHECK);
        rig.setImage(A, "cart", "cart:v3");

        assertThat(status(Optional.empty()).toString()).contains("was changed to cart:v3 outside the release");
    }

    /** The script of {@code deploy} has no image, so only the corrected start line has the new version. */
    @ParameterizedTest
    @EnumSource
    void statusAndHistoryNameTheAppliedVersionAndTheFollowers(DeployTool.Type tool) {
        prepare(tool);
        assertStatusAndHistory(held.specs().build());
    }

    @Test
    void statusAndHistoryNameTheFollowersOfManifests() {
        prepare(DeployTool.Type.DEPLOY);
        assertStatusAndHistory(held.shop.specs(false).build());
    }

    private void assertStatusAndHistory(ReleaseSpec spec) {
        release = rig.start(spec);
        rig.until(() -> rig.checks.size() == 2);
        assertDescribesTheRelease(status(Optional.empty()));
        rig.end(release);
        assertDescribesTheRelease(history());
    }

    @Test
    void historyOmitsADeploymentThatWasOnlyHeld() {
        prepare(DeployTool.Type.DEPLOY);
        held.shop.put(ManifestsRig.deployment("worker", 2, "v1", "settings-1"));
        held.release();

        assertThat(history().at("/0/workloads")).hasToString("[]");
    }

    @ParameterizedTest
    @EnumSource
    void versionsShowTheOldImage(Moment moment) {
        stopAt(moment);

        assertThat(await(FleetVersions.of(fleet)).apps())
                .flatMap(FleetVersions.AppVersions::versions)
                .flatMap(FleetVersions.Version::images)
                .containsExactly("cart:v1", "neighbour:v1", "worker:v1");
    }

    @ParameterizedTest
    @EnumSource
    void gatesGetASelectorForEachVersion(DeployTool.Type tool) {
        prepare(tool);
        List<String> selected = new ArrayList<>();
        rig.judge = report -> {
            BatchReport.ClusterEntry entry = report.places().get(0);
            selected.add(
                    images(entry.cluster(), entry.stableSelector()) + " " + images(entry.cluster(), entry.selector()));
            return CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Passed());
        };
        held.release();

        assertThat(selected).hasSize(6).containsOnly("[cart:v1] [cart:v2]");
    }

    private List<String> images(String cluster, String selector) {
        return rig.servers.get(cluster).list(Kind.POD, Rig.NS, SelectorText.parse(selector)).stream()
                .map(HeldObserversTest::image)
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void rollbackOfTheReleaseRestoresTheOldVersion(Moment moment) {
        stopAt(moment);
        assertRollsBack("release", release.id(), "v1");
    }

    @ParameterizedTest
    @EnumSource
    void supersedingRollbackRestoresTheOldVersion(Moment moment) {
        stopAt(moment);
        assertRollsBack("supersede", true, "v1");
    }

    @Test
    void rollbackUndoesAReleaseThatChangedOnlyAChecksum() {
        prepare(DeployTool.Type.HELM);
        held.release();
        held.replace("deployment/cart", "metadata: {labels:", "metadata: {annotations: {checksum/config: abc}, labels:")
                .release();

        assertRollsBack("supersede", false, "v2");
        assertThat(rig.stable(A, "cart").getSpec().getTemplate().getMetadata().getAnnotations())
                .isEmpty();
    }

    private void assertRollsBack(String parameter, Object value, String version) {
        rig.servers.keySet().forEach(cluster -> rig.invariants.permit(cluster, "cart", 2));
        FakeHost host = new FakeHost(fleet, rig.time) {
            @Override
            public Release release(ReleaseSpec spec, ReleaseHooks hooks, Releases.IfBusy ifBusy) {
                return rig.createEngine(new ControllerProcess()).start(spec, hooks, ifBusy);
            }

            @Override
            public void event(ReleaseEvent event) {
                rig.event(event);
            }

            @Override
            public Deployer deployer() {
                return held;
            }
        };
        StepOutcome outcome = await(
                ReleaseRequest.of(StepCatalog.ROLLBACK, Map.of("app", "cart", "namespace", Rig.NS, parameter, value))
                        .run(host, false)
                        .thenCompose(ReleaseRun::start));
        rig.settled();

        assertThat(outcome.status()).as(outcome.message() + rig.tail()).isEqualTo(StepOutcome.Status.SUCCESS);
        held.assertRuns(A, version);
        held.assertRuns(B, version);
        held.assertEqualsHelm(A);
    }

    @ParameterizedTest
    @EnumSource
    void drainCountsOldPodsAsPodsOfTheApp(Moment moment) {
        stopAt(moment);
        ApiServer server = rig.servers.get(A);
        PodOwners owners = new PodOwners(
                server.list(Kind.DEPLOYMENT, Rig.NS, null).stream()
                        .collect(Collectors.toMap(each -> AppKey.of(each).describe(), each -> each)),
                server.list(Kind.REPLICA_SET, Rig.NS, null));

        assertThat(owners.app(oldPod())).isEqualTo("shop/cart");
    }

    @Test
    void drainEvictsNoOldPodDuringTheHandOver() {
        stopAt(Moment.PARKED);
        Pod pod = oldPod();

        assertThat(run(
                        "nodeMaintenance",
                        Map.of("cluster", A, "nodes", List.of(pod.getSpec().getNodeName()), "drainTimeout", "2m")))
                .contains("is handing its new pods over");
        assertThat(oldPod()).isEqualTo(pod);
    }

    @Test
    void pdbGuardCountsEachCanaryForItsOwnDeployment() {
        stopAt(Moment.CHECK);
        held.shop.create(
                A,
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: cart}, spec: {minAvailable: 4, selector: {matchLabels: {app: cart}}}}");
        rig.settled();

        assertThat(run("pdbGuard", Map.of("namespace", Rig.NS, "app", "cart", "clusters", List.of(A))))
                .contains("blocking: PodDisruptionBudget/cart");
    }

    @ParameterizedTest
    @EnumSource
    void isolatedOldPodIsReplacedByAnOldPod(Moment moment) {
        stopAt(moment);
        long before = rig.pods(A, "cart:v1");

        assertThat(run(
                        "isolatePod",
                        Map.of(
                                "app",
                                "cart",
                                "namespace",
                                Rig.NS,
                                "pod",
                                oldPod().getMetadata().getName())))
                .contains("SUCCESS");
        assertThat(rig.settled().pods(A, "cart:v1")).isEqualTo(before + 1);
    }

    @ParameterizedTest
    @EnumSource
    void hpaPolicyAndFailoverRejectHeldDeployments(Moment moment) {
        stopAt(moment);

        for (String app : List.of("cart", "worker")) {
            assertThat(run("hpaPolicy", Map.of("app", app, "namespace", Rig.NS, "min", 2, "max", 9, "cpu", "100m")))
                    .contains("is in progress and controls the autoscaler");
            for (List<String> move : List.of(List.of(A, B), List.of(B, A))) {
                assertThat(run(
                                "clusterFailover",
                                Map.of(
                                        "from",
                                        move.get(0),
                                        "to",
                                        move.get(1),
                                        "namespaces",
                                        Rig.NS,
                                        "apps",
                                        app,
                                        "dryRun",
                                        true)))
                        .contains("release " + release.id() + " is in progress")
                        .doesNotContain("different version");
            }
        }
    }
}
