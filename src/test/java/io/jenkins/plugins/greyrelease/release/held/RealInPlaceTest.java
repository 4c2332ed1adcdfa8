package io.jenkins.plugins.greyrelease.release.held;

import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.REFUSED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.RELEASED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases a StatefulSet and a DaemonSet on a real control plane, alone and from a chart. */
@WithRealTools
class RealInPlaceTest {
    private static final String CHART = "src/test/resources/charts/data";
    private static final Map<String, WorkloadKind> APPS =
            Map.of("db", WorkloadKind.STATEFUL_SET, "agent", WorkloadKind.DAEMON_SET);

    private final RealShop shop = new RealShop();
    private final Map<String, RealPodWatch> pods = new HashMap<>();
    private final Map<String, Object> strategies = new HashMap<>();
    private RealNamespace namespace;

    @AfterEach
    void close() {
        pods.values().forEach(RealPodWatch::close);
        shop.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", "agent"})
    void survivesAKillAfterEachWriteOfAReleaseAFailureAndARollback(String app) {
        install(3);
        int size = Workloads.replicas(workload(app));
        List<String> claims = claims();
        List<Integer> checked = new CopyOnWriteArrayList<>();
        shop.check = batch -> checked.add(Collections.frequency(pods.get(app).ready(), app + ":v2"));

        runKilled(specs(app).gitopsHandled(true), app);
        assertThat(assertRuns(app, "v2")).isEqualTo(size);
        assertThat(checked).allMatch(count -> count <= 1 || count >= size - 1);

        shop.check = batch -> batch.batch() == 1;
        runKilled(specs(app).gitopsHandled(true).image(app + ":v3"), app);
        assertThat(assertRuns(app, "v2")).isEqualTo(2 * size);

        shop.check = batch -> true;
        runKilled(specs(app).gitopsHandled(true).earlier(app + ":v1"), app);
        assertThat(assertRuns(app, "v1")).isEqualTo(size);
        assertThat(claims()).hasSize(3).isEqualTo(claims);
    }

    @ParameterizedTest(name = "Helm {0}")
    @ValueSource(ints = {3, 4})
    void aChartIsReleasedAndRolledBackEvenIfItsPodsNeverBecomeReady(int helm) {
        install(helm);
        assertThat(shop.run(chart(Map.of("version", "v2", "namesStrategy", "true")), REFUSED)
                        .reason())
                .contains("daemonset/agent sets spec.updateStrategy.type");

        shop.run(
                chart(Map.of("version", "v2", "startup", "3600")).progressDeadline(Duration.ofSeconds(20)),
                ROLLED_BACK);
        assertDeployed("v1");

        shop.check = batch -> batch.batch() == 1;
        shop.run(chart(Map.of("version", "v2")), ROLLED_BACK);
        assertDeployed("v1");

        shop.check = batch -> true;
        shop.run(chart(Map.of("version", "v2")), RELEASED);
        assertDeployed("v2");

        shop.run(specs("db").earlier(), RELEASED);
        assertDeployed("v1");
        // No field may be left with the release as its manager, or Helm 4 would report a conflict.
        shop.helm(namespace, "upgrade cart " + CHART + " --set version=v3,namesStrategy=true");
    }

    private void install(int helm) {
        shop.helmVersion = helm;
        namespace = shop.open(1);
        namespace.grant(Role.STATEFUL_SETS);
        namespace.grant(Role.DAEMON_SETS);
        namespace.grantEverywhere(Role.DAEMON_SET_NODES);
        shop.helm(namespace, "install cart " + CHART);
        APPS.keySet().forEach(app -> {
            pods.put(app, new RealPodWatch(namespace.admin, app));
            awaitPods(app, "v1");
            pods.get(app).reset();
            strategies.put(app, WorkloadFields.spec(workload(app), "updateStrategy"));
        });
    }

    /** Each process first takes over the release, and dies after its next write. */
    private void runKilled(Specs specs, String app) {
        Fleet fleet = shop.real.client("-grey").fleet();
        int writes = 1;
        do {
            ControllerProcess process = new ControllerProcess();
            process.dieAt(
                    call -> call.write()
                            && List.of(APPS.get(app).kind(), Kind.POD).contains(call.kind()),
                    writes,
                    CrashPoint.AFTER);
            Release release = shop.start(specs, process.fleet(fleet), process.scheduler(shop.real.scheduler()));
            shop.real.until(
                    "a write in " + shop.namespace,
                    () -> !process.alive() || release.result().isDone(),
                    RealShop.TIMEOUT);
            assertThat(process.alive())
                    .as(() -> release.result().join().toString())
                    .isFalse();
            // Spares the next process the wait for the Lease to expire.
            namespace.admin.leases().delete();
            writes = 2;
        } while (!Workloads.label(workload(app), ReleaseLabels.RELEASE).isEmpty());
    }

    private Specs specs(String app) {
        return Specs.of(app).workload(new WorkloadPolicy(APPS.get(app), List.of(), Optional.empty(), true));
    }

    private Specs chart(Map<String, String> set) {
        HelmChart chart = new HelmChart("cart", CHART, "", "", List.of(), set, Map.of(), false, "", RealShop.TIMEOUT);
        HelmRevision rendered = RealClusters.answer(
                namespace.history().render(shop.deployer(), namespace.cluster, shop.namespace, chart));
        return specs("db")
                .change(new ReleaseSpec.Change.Delegated(
                        chart,
                        rendered.fingerprint(List.of()),
                        new RandomIds().next(8),
                        Optional.empty(),
                        false,
                        false));
    }

    private HasMetadata workload(String app) {
        return RealClusters.answer(
                shop.real.cluster(namespace.cluster).get(APPS.get(app).kind(), shop.namespace, app));
    }

    private List<String> claims() {
        return namespace.admin.persistentVolumeClaims().list().getItems().stream()
                .map(each -> each.getMetadata().getUid())
                .toList();
    }

    private void awaitPods(String app, String version) {
        shop.real.until("the pods of " + app + ":" + version + " in " + shop.namespace, () -> {
            HasMetadata workload = workload(app);
            int size = Workloads.replicas(workload);
            boolean isSettled = !(workload instanceof StatefulSet set)
                    || set.getStatus() != null
                            && Objects.equals(
                                    set.getStatus().getCurrentRevision(),
                                    set.getStatus().getUpdateRevision());
            return size > 0
                    && isSettled
                    && WorkloadFields.isObserved(workload)
                    && pods.get(app).ready().equals(Collections.nCopies(size, app + ":" + version));
        });
    }

    /** Returns how many pods were started. */
    private int assertRuns(String app, String version) {
        awaitPods(app, version);
        assertThat(WorkloadFields.spec(workload(app), "updateStrategy")).isEqualTo(strategies.get(app));
        assertThat(Workloads.label(workload(app), ReleaseLabels.RELEASE)).isEmpty();
        return pods.get(app).assertReplacedOnce(app.equals("db") ? 1 : 3);
    }

    private void assertDeployed(String version) {
        APPS.keySet().forEach(app -> assertRuns(app, version));
        assertThat(namespace.statuses()).endsWith("deployed");
        assertThat(shop.helm(namespace, "get manifest cart")).contains("db:" + version, "agent:" + version);
    }
}
