package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.REFUSED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.RELEASED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.ROLLED_BACK;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.InPlaceInvariants;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Releases charts and manifests that have Deployments, a StatefulSet and a DaemonSet. To run other seeds, set {@code
 * grey.mixedSeeds} and {@code grey.firstMixedSeed}.
 */
class MixedKindsTest {
    private static final Map<String, WorkloadKind> APPS =
            Map.of("cart", WorkloadKind.DEPLOYMENT, "db", WorkloadKind.STATEFUL_SET, "agent", WorkloadKind.DAEMON_SET);

    private final List<String> violations = new ArrayList<>();
    private final Map<String, Object> strategies = new HashMap<>();
    private HeldRig held;
    private Rig rig;
    private boolean usesHelm;

    private void install(long seed, boolean helm, String daemonSet, String... clusters) {
        usesHelm = helm;
        held = new HeldRig(seed, DeployTool.Type.HELM, clusters);
        rig = held.rig;
        held.shop.put(InPlaceRig.yaml(
                WorkloadKind.STATEFUL_SET,
                "db",
                "v1",
                "replicas: 3, podManagementPolicy: Parallel, updateStrategy: {type: RollingUpdate},"));
        held.shop.put(InPlaceRig.yaml(WorkloadKind.DAEMON_SET, "agent", "v1", daemonSet));
        if (helm) {
            held.install();
        } else {
            held.shop.install();
        }
        rig.servers.forEach((cluster, server) -> List.of("db", "agent").forEach(name -> {
            new InPlaceInvariants(server, APPS.get(name).kind(), Rig.NS, name, 1, violations::add);
            strategies.put(name, WorkloadFields.spec(workload(cluster, name), "updateStrategy"));
        }));
        held.toVersion2();
    }

    private HasMetadata workload(String cluster, String name) {
        return rig.servers.get(cluster).get(APPS.get(name).kind(), Rig.NS, name);
    }

    private Specs specs(String app) {
        ManifestSet set = new ManifestSet(
                "deploy",
                held.shop.files.values().stream().map(ManifestsRig::parse).toList());
        return rig.specs(app, Rig.pods(1), Rig.rest())
                .workload(new WorkloadPolicy(APPS.get(app), List.of(), Optional.empty(), true))
                .progressDeadline(Duration.ofMinutes(3))
                .change(usesHelm ? held.specs().build().change() : new ReleaseSpec.Change.Apply(app, set, false));
    }

    private List<String> images(String cluster, String name) {
        return rig.servers.get(cluster).list(Kind.POD, Rig.NS, Selector.of(Map.of("app", name))).stream()
                .map(pod -> pod.getSpec().getContainers().get(0).getImage())
                .toList();
    }

    private void assertRuns(String cluster, String version) {
        assertThat(violations).as(rig::tail).isEmpty();
        held.assertRuns(cluster, version);
        for (String name : List.of("db", "agent")) {
            HasMetadata workload = workload(cluster, name);
            assertThat(images(cluster, name))
                    .as(rig::tail)
                    .hasSize(Workloads.replicas(workload))
                    .containsOnly(name + ":" + version);
            assertThat(WorkloadFields.spec(workload, "updateStrategy")).isEqualTo(strategies.get(name));
            assertThat(Workloads.label(workload, ReleaseLabels.RELEASE)).isEmpty();
        }
    }

    private ReleaseResult run(Specs specs, ReleaseResult.Outcome expected) {
        ReleaseResult result = held.shop.run(specs);
        assertThat(result.outcome())
                .as(() -> result.reason() + "\n" + rig.tail())
                .isEqualTo(expected);
        return result;
    }

    @ParameterizedTest
    @CsvSource({"true, cart", "true, db", "true, agent", "false, cart", "false, db", "false, agent"})
    void allKindsMoveInLockstepAndARollbackStepRestoresThem(boolean helm, String app) {
        install(1, helm, "", A);
        List<Integer> first = new ArrayList<>();
        held.atCheck(A, 1, true, () -> Stream.of("cart", "db", "agent")
                .forEach(name -> first.add(Collections.frequency(images(A, name), name + ":v2"))));

        run(specs(app), RELEASED);

        assertThat(first).containsExactly(1, 1, app.equals("db") ? 2 : 1);
        assertRuns(A, "v2");
        run(specs(app).earlier(), RELEASED);
        assertRuns(A, "v1");
    }

    @Test
    void podsRollBackWithoutAnAgent() {
        install(1, true, "", A);
        held.atCheck(A, 2, false, () -> held.hasAgent = false);

        assertThat(run(specs("db"), ROLLED_BACK).clusters().get(0).reason()).contains("helm rollback cart 1");

        assertRuns(A, "v1");
    }

    @Test
    void anEarlyUndoDoesNotReplaceAHealthyPodBesideABrokenOne() {
        install(1, true, "", A);
        held.acceptsSharedConfig = true;
        held.shop.put(ManifestsRig.configMap("settings-1", "level: debug"));
        held.atCheck(A, 1, true, () -> rig.images.get(A).set("db:v2", ImageBehaviour.NORMAL.neverReady()));

        run(specs("db"), ROLLED_BACK);

        assertThat(rig.tail())
                .containsSubsequence(
                        "holding all pods of statefulset/db",
                        "running 'helm rollback",
                        "deleting pod db-1",
                        "deleting pod db-2");
        assertRuns(A, "v1");
    }

    @Test
    void aChartThatNamesTheHeldFieldIsRejectedOnlyIfThatWorkloadChanges() {
        install(1, true, "updateStrategy: {type: RollingUpdate},", A);

        assertThat(run(specs("cart"), REFUSED).reason()).contains("daemonset/agent sets spec.updateStrategy.type");

        held.replace("daemonset/agent", ":v2", ":v1");
        run(specs("cart"), RELEASED);
        assertThat(images(A, "agent")).containsOnly("agent:v1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewDaemonSetAndAnUnrequestedDowngradeAreRejected(boolean helm) {
        install(1, helm, "", A);

        assertThat(run(specs("cart").workload(WorkloadPolicy.DEFAULT), REFUSED).reason())
                .contains("statefulset/db would be rolled back automatically");
        held.shop.put(InPlaceRig.yaml(WorkloadKind.DAEMON_SET, "shipper", "v1", ""));
        assertThat(run(specs("cart"), REFUSED).reason())
                .contains("daemonset/shipper does not exist, and would start on all nodes");
    }

    static LongStream seeds() {
        long first = Long.getLong("grey.firstMixedSeed", 0);
        return LongStream.range(first, first + Long.getLong("grey.mixedSeeds", 40));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRandomReleaseEndsOnExactlyOneVersion(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> clusters = random.nextBoolean() ? List.of(A) : List.of(A, B);
        install(seed, random.nextBoolean(), "", clusters.toArray(String[]::new));
        String last = clusters.get(clusters.size() - 1);
        int failure = random.nextInt(5);
        if (failure == 1 || failure == 2) {
            held.shop.failCheck(last, failure);
        } else if (failure == 3) {
            rig.breakImage(last, List.of("db:v2", "agent:v2", "worker:v2").get(random.nextInt(3)));
        }
        List<String> steps = new ArrayList<>();
        held.shop.injectFaults(random, steps);
        ControllerProcess process = new ControllerProcess();
        process.dieAt(
                call -> call.write() && !call.kind().equals(Kind.LEASE),
                1 + random.nextInt(120),
                CrashPoint.values()[random.nextInt(2)]);
        ReleaseSpec spec =
                specs(List.of("cart", "db", "agent").get(random.nextInt(3))).build();

        ReleaseResult result = rig.runWithRecovery(process, spec);

        boolean fails = failure >= 1 && failure <= 3;
        assertThat(result.outcome())
                .as(() -> "seed " + seed + " " + steps + "\n" + rig.tail())
                .isEqualTo(fails ? ROLLED_BACK : RELEASED);
        rig.settled();
        clusters.forEach(cluster -> assertRuns(cluster, fails ? "v1" : "v2"));
    }
}
