package io.jenkins.plugins.greyrelease.disruption;

import static io.jenkins.plugins.greyrelease.disruption.InPlaceDrainRig.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.ControllerManager;
import io.jenkins.plugins.greyrelease.simulator.apiserver.Rbac;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultEffect;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Drains nodes while a StatefulSet is released. The invariants are:
 *
 * <ol>
 *   <li>No eviction or replacement leaves a PodDisruptionBudget with fewer healthy pods than it requires.
 *   <li>A pod that the drain has evicted and a pod that the release has replaced are never unavailable in the same
 *       StatefulSet at the same time.
 *   <li>The drain and the release both finish, and leave no labels on the workloads.
 * </ol>
 */
class StatefulSetDrainTest {
    private static InPlaceDrainRig cluster(long seed, int replicas) {
        InPlaceDrainRig cluster = new InPlaceDrainRig(seed, WorkloadKind.STATEFUL_SET)
                .with(WorkloadKind.STATEFUL_SET, "db", "replicas: " + replicas + ",");
        cluster.drain.reboots = Optional.of(false);
        // The value is whether the pod was removed to replace its version.
        Map<String, Boolean> down = new TreeMap<>();
        cluster.server.observe(change -> {
            if (change.after() instanceof Pod pod && InPlaceDrainRig.isHealthy(pod)) {
                down.remove(pod.getMetadata().getName());
            }
        });
        cluster.onRemoval((pod, who) -> {
            boolean isReplaced = who.endsWith("controller") || isDeletedByRelease(cluster, pod);
            if (pod.getMetadata().getName().startsWith("db-")) {
                down.put(pod.getMetadata().getName(), isReplaced);
                if (down.containsValue(true) && down.size() > 1) {
                    cluster.violation("unavailable together (true if replaced): " + down);
                }
            }
        });
        return cluster;
    }

    private static boolean isDeletedByRelease(InPlaceDrainRig cluster, Pod pod) {
        return Workloads.label(cluster.app.workload(CLUSTER), ReleaseLabels.REPLACING)
                .equals(pod.getMetadata().getUid());
    }

    private static void withBudget(InPlaceDrainRig cluster, String key, String value, int allowed, boolean asMinimum) {
        Predicate<Pod> covered = pod -> Workloads.label(pod, key).equals(value);
        long needed = cluster.pods().stream().filter(covered).count() - allowed;
        cluster.withBudget(key + ": " + value, asMinimum ? "minAvailable: " + needed : "maxUnavailable: " + allowed);
        cluster.onRemoval((pod, who) -> {
            long left = cluster.pods().stream()
                    .filter(covered.and(InPlaceDrainRig::isHealthy))
                    .count();
            if (covered.test(pod) && left < needed) {
                cluster.violation(who + " removed " + DrainedPods.name(pod) + ", leaving " + left + " of " + needed);
            }
        });
    }

    private static ReleaseSpec spec(InPlaceDrainRig cluster) {
        return cluster.app
                .specs(Rig.pods(1), Rig.rest())
                .progressDeadline(Duration.ofMinutes(10))
                .build();
    }

    @Test
    void drainAndReleaseStayWithinOneBudget() {
        InPlaceDrainRig.forSeeds(60, StatefulSetDrainTest::run);
    }

    private static void run(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        InPlaceDrainRig cluster = cluster(seed, 3 + random.nextInt(3));
        int sharing = random.nextInt(5);
        if (sharing >= 2) {
            cluster.with(sharing == 2 ? WorkloadKind.STATEFUL_SET : WorkloadKind.DEPLOYMENT, "web", "replicas: 4,");
            withBudget(cluster, "team", "shop", 1 + random.nextInt(2), random.nextBoolean());
        } else if (sharing == 1) {
            withBudget(cluster, "app", "db", 1 + random.nextInt(2), random.nextBoolean());
        }
        slowDown(cluster, random.split());
        boolean rollsBack = random.nextInt(4) == 0;
        cluster.app.check(batch -> !rollsBack || batch < 2);
        List<String> nodes = cluster.app.nodes(CLUSTER).names();
        int parallel = 1 + random.nextInt(2);
        SplittableRandom kills = random.split();
        // Preflight rejects a StatefulSet with an evicted pod, so the drain starts when the release has its lock.
        CompletableFuture<ReleaseResult> release = cluster.withKill(
                kills, 14, process -> cluster.rig.start(process, spec(cluster)).result());
        cluster.rig.until(() -> StatefulSetRules.isLocked(cluster.app.workload(CLUSTER)));
        cluster.rig.time.advance(Duration.ofMillis(random.nextInt(1 << random.nextInt(15))));
        CompletableFuture<MaintenanceResult> drained = cluster.withKill(kills, 14, process -> cluster.drain
                .maintenance(process, parallel, nodes.subList(0, 4).toArray(String[]::new))
                .start());

        cluster.assertDone(drained);
        cluster.rig.until(release::isDone);
        assertThat(cluster.violations).as(cluster::log).isEmpty();
        assertThat(release.join().outcome())
                .as(cluster::log)
                .isEqualTo(rollsBack ? ReleaseResult.Outcome.ROLLED_BACK : ReleaseResult.Outcome.RELEASED);
        assertNoLabels(cluster);
    }

    /** Delays controllers and requests, and suspends the controller-manager so that budgets have a stale status. */
    private static void slowDown(InPlaceDrainRig cluster, SplittableRandom random) {
        ControllerManager controllers = cluster.rig.clusters.get(CLUSTER).controllers();
        int thinkMillis = 1 << random.nextInt(13);
        controllers.thinkTime(() -> Duration.ofMillis(1 + random.nextInt(thinkMillis)));
        FaultyCluster port = cluster.rig.ports.get(CLUSTER);
        port.start(Fault.always(Fault.ANY, Fault.slow(Duration.ofMillis(1 + random.nextInt(1500))))
                .withProbability(0.2));
        Predicate<PortCall> evictions = call -> call.verb().equals("evict");
        // The client gives up before this eviction arrives.
        port.start(Fault.always(evictions, new FaultEffect.Delay(Duration.ofSeconds(50), Duration.ZERO))
                .withProbability(0.1));
        port.start(Fault.always(evictions, Fault.slow(Duration.ofSeconds(10))).withProbability(0.3));
        cluster.onRemoval((pod, who) -> {
            if (random.nextInt(3) == 0) {
                controllers.stop();
                cluster.rig.time.after(Duration.ofMillis(random.nextInt(15_000)), controllers::resume);
            }
        });
    }

    private static void assertNoLabels(InPlaceDrainRig cluster) {
        for (WorkloadKind kind : WorkloadKind.values()) {
            assertThat(cluster.server.list(kind.kind(), Rig.NS, null))
                    .flatMap(each -> List.copyOf(
                            Objects.requireNonNullElse(each.getMetadata().getLabels(), Map.<String, String>of())
                                    .keySet()))
                    .as(cluster::log)
                    .noneMatch(label -> label.startsWith("grey-release/"));
        }
    }

    private static CompletableFuture<MaintenanceResult> drain(InPlaceDrainRig cluster, String pod) {
        return cluster.drain.maintenance(1, cluster.nodeOf(pod)).start();
    }

    /** Kills a release between its announcement and the replacement. */
    private static void killAfterAnnouncement(InPlaceDrainRig cluster) {
        ControllerProcess process = new ControllerProcess();
        cluster.rig.start(process, spec(cluster));
        cluster.rig.until(() -> !Workloads.label(cluster.app.workload(CLUSTER), ReleaseLabels.REPLACING)
                .isEmpty());
        process.die();
    }

    @Test
    void releaseThatStartsDuringAnEvictionWaitsForIt() {
        InPlaceDrainRig cluster = cluster(1, 3);
        FaultyCluster.Active slow = cluster.rig
                .ports
                .get(CLUSTER)
                .start(Fault.always(
                        call -> call.verb().equals("evict"),
                        new FaultEffect.Delay(Duration.ofSeconds(2), Duration.ZERO)));
        CompletableFuture<MaintenanceResult> drained = drain(cluster, "db-0");
        cluster.rig.until(() -> slow.hits() > 0);

        cluster.assertReleased(cluster.rig.start(spec(cluster)).result());
        cluster.assertDone(drained);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reservationOutlastsAnEvictionThatArrivesLate(boolean isKilled) {
        InPlaceDrainRig cluster = cluster(8, 3);
        cluster.rig.images.get(CLUSTER).set("db:v2", ImageBehaviour.NORMAL.startsIn(Duration.ofMinutes(2)));
        CompletableFuture<ReleaseHooks.Verdict> verdict = new CompletableFuture<>();
        cluster.rig.judge = report -> verdict;
        Release release = cluster.rig.start(spec(cluster));
        cluster.rig.until(() -> !cluster.rig.checks.isEmpty());
        FaultyCluster.Active late = cluster.rig
                .ports
                .get(CLUSTER)
                .start(Fault.always(
                                call -> call.verb().equals("evict"),
                                new FaultEffect.Delay(Duration.ofSeconds(55), Duration.ZERO))
                        .times(1));
        String node = cluster.nodeOf("db-0");
        ControllerProcess process = new ControllerProcess();
        CompletableFuture<MaintenanceResult> drained =
                cluster.drain.maintenance(process, 1, node).start();
        cluster.rig.until(() -> late.hits() > 0);
        if (isKilled) {
            process.die();
            drained = cluster.drain.maintenance(1, node).start();
        }

        verdict.complete(new ReleaseHooks.Verdict.Passed());

        cluster.assertReleased(release.result());
        cluster.assertDone(drained);
        assertNoLabels(cluster);
    }

    @Test
    void drainNamesTheDeadReleaseThatBlocksASharedBudget() {
        InPlaceDrainRig cluster = cluster(2, 3).with(WorkloadKind.DEPLOYMENT, "web", "replicas: 6,");
        withBudget(cluster, "team", "shop", 1, false);
        killAfterAnnouncement(cluster);

        MaintenanceResult result = cluster.drain.run(cluster.drain.maintenance(1, cluster.nodeOf("db-0")));

        assertThat(result.outcome()).isEqualTo(MaintenanceResult.Outcome.OPEN);
        assertThat(result.evicted()).isZero();
        assertThat(result.reason())
                .contains("of statefulset/db in shop is replacing pod db-2. If the release is no longer running")
                .contains(
                        "requires 8 healthy pods, and the eviction would leave 7. It also covers the pods of release");
        assertThat(cluster.drain.log).anyMatch(line -> line.startsWith("waiting since") && line.contains("db-2"));
    }

    @Test
    void drainNamesThePausedReleaseWhosePodIsBroken() {
        InPlaceDrainRig cluster = cluster(3, 4);
        cluster.rig.breakImage(CLUSTER, "db:v2");
        cluster.rig.start(cluster.app
                .specs(Rig.pods(1), Rig.rest())
                .onFailure(OnFailure.PAUSE)
                .build());
        cluster.rig.untilLogged("is paused because of a failure");

        MaintenanceResult result = cluster.drain.run(cluster.drain.maintenance(1, cluster.nodeOf("db-0")));

        assertThat(result.reason()).contains("3 of 4 pods are ready. The release is paused because of a failure");
    }

    @Test
    void drainProceedsWhileTheReleaseWaitsForACheck() {
        InPlaceDrainRig cluster = cluster(4, 3);
        GrantedRole granted = new GrantedRole("node-maintenance.yaml", "node-maintenance-releases.yaml");
        holdAtFirstCheck(cluster).die();
        granted.in(cluster.server, Rbac.ANY);

        cluster.assertDone(drain(cluster, "db-0"));

        assertThat(cluster.app.places(CLUSTER, "v1")).containsExactly("db-0", "db-1");
        assertThat(cluster.drain.log).noneMatch(line -> line.startsWith("warning"));
    }

    private static ControllerProcess holdAtFirstCheck(InPlaceDrainRig cluster) {
        ControllerProcess process = new ControllerProcess();
        cluster.rig.judge = report -> new CompletableFuture<>();
        cluster.rig.start(process, spec(cluster));
        cluster.rig.until(() -> !cluster.rig.checks.isEmpty());
        return process;
    }

    @Test
    void withoutTheRoleTheDrainWarns() {
        InPlaceDrainRig cluster = cluster(5, 3);
        new GrantedRole("node-maintenance.yaml").in(cluster.server, Rbac.ANY);

        cluster.assertDone(drain(cluster, "db-0"));

        assertThat(cluster.drain.log)
                .anyMatch(line -> line.startsWith("warning") && line.contains("node-maintenance-releases.yaml"));
    }

    @Test
    void withoutTheRoleTheDrainWaitsForARelease() {
        InPlaceDrainRig cluster = cluster(6, 3);
        holdAtFirstCheck(cluster).die();
        new GrantedRole("node-maintenance.yaml").in(cluster.server, Rbac.ANY);

        MaintenanceResult result = cluster.drain.run(cluster.drain.maintenance(1, cluster.nodeOf("db-0")));

        assertThat(result.evicted()).isZero();
        assertThat(result.reason()).contains("the drain waits until release", "node-maintenance-releases.yaml");
        assertThat(cluster.drain.log).anyMatch(line -> line.contains("the drain waits until release"));
    }

    @Test
    void drainReplacesTheStaleReservationOfAnotherMaintenance() {
        InPlaceDrainRig cluster = cluster(7, 3);
        cluster.server.update(
                Rig.OWNER,
                WorkloadKind.STATEFUL_SET.kind(),
                new DrainReservation(1, "m1234").put(cluster.app.workload(CLUSTER)));
        Duration start = cluster.rig.time.elapsed();

        cluster.assertDone(drain(cluster, "db-0"));

        assertThat(cluster.rig.time.elapsed().minus(start)).isGreaterThan(DrainReservation.STALE_AFTER);
        assertThat(cluster.drain.log).anyMatch(line -> line.contains("node maintenance m1234 has reserved"));
        assertNoLabels(cluster);
    }
}
