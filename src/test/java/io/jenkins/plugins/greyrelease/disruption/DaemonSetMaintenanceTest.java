package io.jenkins.plugins.greyrelease.disruption;

import static io.jenkins.plugins.greyrelease.disruption.InPlaceDrainRig.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.snapshot.MaintainedNodes;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Reboots nodes with a maintenance while a DaemonSet is released. The invariants are:
 *
 * <ol>
 *   <li>The release replaces no ready pod if that leaves more than maxUnavailable nodes in maintenance or without a
 *       ready pod.
 *   <li>The maintenance and the release both succeed, and every node ends with the new version.
 * </ol>
 */
class DaemonSetMaintenanceTest {
    /** A deletion can still be in flight when a node is cordoned. */
    private static final Duration MAX_REQUEST_DELAY = Duration.ofSeconds(3);

    private static InPlaceDrainRig cluster(long seed, int maxUnavailable) {
        InPlaceDrainRig cluster = new InPlaceDrainRig(seed, WorkloadKind.DAEMON_SET)
                .with(
                        WorkloadKind.DAEMON_SET,
                        "agent",
                        "updateStrategy: {rollingUpdate: {maxUnavailable: " + maxUnavailable + "}},");
        cluster.drain.command = node -> cluster.drain.reboot(node, Duration.ofMinutes(5));
        return cluster;
    }

    private static void checkBudget(InPlaceDrainRig cluster, int maxUnavailable) {
        Map<String, Duration> cordonedAt = new HashMap<>();
        cluster.server.observe(change -> {
            if (change.after() instanceof Node node && NodeLabels.cordoned(node)) {
                cordonedAt.putIfAbsent(node.getMetadata().getName(), cluster.rig.time.elapsed());
            } else if (change.after() instanceof Node node) {
                cordonedAt.remove(node.getMetadata().getName());
            }
        });
        cluster.onRemoval((pod, who) -> {
            Set<String> unavailable = new TreeSet<>(nodes(cluster));
            cluster.pods().stream()
                    .filter(InPlaceDrainRig::isHealthy)
                    .forEach(each -> unavailable.remove(DrainedPods.node(each)));
            cordonedAt.forEach((node, at) -> {
                if (cluster.rig.time.elapsed().minus(at).compareTo(MAX_REQUEST_DELAY) > 0) {
                    unavailable.add(node);
                }
            });
            if (unavailable.size() > maxUnavailable) {
                cluster.violation(who + " removed the pod on " + DrainedPods.node(pod) + ", leaving " + unavailable);
            }
        });
    }

    private static List<String> nodes(InPlaceDrainRig cluster) {
        return cluster.app.nodes(CLUSTER).names();
    }

    /** The progress deadline of three minutes is shorter than most reboots. */
    private static ReleaseSpec spec(InPlaceDrainRig cluster) {
        return cluster.app.specs(Rig.pods(1), Rig.pods(2), Rig.rest()).build();
    }

    @Test
    void plannedRebootsNeitherFailTheReleaseNorExceedMaxUnavailable() {
        InPlaceDrainRig.forSeeds(60, DaemonSetMaintenanceTest::run);
    }

    private static void run(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int maxUnavailable = 1 + random.nextInt(3);
        InPlaceDrainRig cluster = cluster(seed, maxUnavailable);
        Rig rig = cluster.rig;
        checkBudget(cluster, maxUnavailable);
        rig.images.get(CLUSTER).set("agent:v2", ImageBehaviour.NORMAL.startsIn(seconds(random, 60)));
        rig.ports
                .get(CLUSTER)
                .start(Fault.always(Fault.ANY, Fault.slow(Duration.ofMillis(1 + random.nextInt(1000))))
                        .withProbability(0.2));
        cluster.drain.command = node -> cluster.drain.reboot(node, seconds(random, 600));
        rig.judge = report -> {
            CompletableFuture<ReleaseHooks.Verdict> verdict = new CompletableFuture<>();
            rig.time.after(
                    seconds(random, 1 << random.nextInt(11)),
                    () -> verdict.complete(new ReleaseHooks.Verdict.Passed()));
            return verdict;
        };
        String[] chosen = nodes(cluster).stream()
                .skip(random.nextInt(2))
                .limit(1 + random.nextInt(6))
                .toArray(String[]::new);
        int parallel = 1 + random.nextInt(2);
        CompletableFuture<MaintenanceResult> maintenance = new CompletableFuture<>();
        SplittableRandom kills = random.split();
        rig.time.after(seconds(random, 400), () -> cluster.withKill(kills, 14, process -> cluster.drain
                        .maintenance(process, parallel, chosen)
                        .start())
                .thenAccept(maintenance::complete));
        rig.time.advance(seconds(random, 200));

        cluster.assertReleased(cluster.withKill(
                kills, 20, process -> rig.start(process, spec(cluster)).result()));

        assertThat(cluster.app.workload(CLUSTER).getMetadata().getLabels().keySet())
                .noneMatch(label -> label.startsWith("grey-release/"));
        cluster.assertDone(maintenance);
        assertThat(cluster.app.places(CLUSTER, "v2")).as(cluster::log).isEqualTo(nodes(cluster));
    }

    private static Duration seconds(SplittableRandom random, int most) {
        return Duration.ofMillis(1000 + random.nextInt(most * 1000));
    }

    /** A release whose first check ends with the verdict. Later checks pass. */
    private record Checking(
            ControllerProcess process,
            CompletableFuture<ReleaseResult> release,
            CompletableFuture<ReleaseHooks.Verdict> verdict,
            String updatedNode) {
        void pass() {
            verdict.complete(new ReleaseHooks.Verdict.Passed());
        }
    }

    private static Checking startUntilCheck(InPlaceDrainRig cluster) {
        CompletableFuture<ReleaseHooks.Verdict> verdict = new CompletableFuture<>();
        cluster.rig.judge = report -> verdict.thenApply(each -> each);
        ControllerProcess process = new ControllerProcess();
        CompletableFuture<ReleaseResult> release =
                cluster.rig.start(process, spec(cluster)).result();
        cluster.rig.until(() -> !cluster.rig.checks.isEmpty());
        return new Checking(
                process, release, verdict, cluster.app.places(CLUSTER, "v2").get(0));
    }

    private static void assertRolledBack(
            InPlaceDrainRig cluster, CompletableFuture<ReleaseResult> release, String why) {
        cluster.rig.until(release::isDone);
        assertThat(release.join().outcome()).as(cluster::log).isEqualTo(ReleaseResult.Outcome.ROLLED_BACK);
        assertThat(release.join().reason()).contains(why);
    }

    /** Leaves the node cordoned and labelled. */
    private static void failMaintenance(InPlaceDrainRig cluster, String node) {
        cluster.drain.command = each -> {};
        cluster.drain.verdict = CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Rejected("no ssh"));
        assertThat(cluster.drain.run(cluster.drain.maintenance(1, node)).outcome())
                .isEqualTo(MaintenanceResult.Outcome.FAILED);
    }

    @Test
    void rebootsAreExcusedEvenIfTheReleaseDidNotSeeThem() {
        InPlaceDrainRig cluster = cluster(1, 1);
        Checking checking = startUntilCheck(cluster);
        checking.process().die();

        cluster.assertDone(cluster.drain.maintenance(1, checking.updatedNode()).start());
        cluster.assertDone(cluster.drain.maintenance(1, checking.updatedNode()).start());

        Node node = cluster.server.get(Kind.NODE, null, checking.updatedNode());
        assertThat(Workloads.annotation(node, ReleaseLabels.PLANNED_RESTARTS).orElseThrow())
                .matches("[^,]+=2");
        checking.pass();
        cluster.assertReleased(cluster.rig.start(spec(cluster)).result());
    }

    @Test
    void unplannedRebootAfterAMaintenanceFailsTheBatch() {
        InPlaceDrainRig cluster = cluster(2, 1);
        Checking checking = startUntilCheck(cluster);
        cluster.assertDone(cluster.drain.maintenance(1, checking.updatedNode()).start());
        assertThat(checking.release()).isNotDone();

        cluster.drain.reboot(checking.updatedNode(), Duration.ofSeconds(20));

        assertRolledBack(cluster, checking.release(), "restarted after it had become ready");
    }

    @Test
    void maintenanceDoesNotExcuseAnEarlierRestart() {
        InPlaceDrainRig cluster = cluster(3, 1);
        Checking checking = startUntilCheck(cluster);
        checking.process().die();
        cluster.drain.reboot(checking.updatedNode(), Duration.ofSeconds(20));
        cluster.rig.time.advance(Duration.ofMinutes(2));

        cluster.assertDone(cluster.drain.maintenance(1, checking.updatedNode()).start());

        assertRolledBack(cluster, cluster.rig.start(spec(cluster)).result(), "restarted after it had become ready");
    }

    @Test
    void cordonByAUserDoesNotExcuseAReboot() {
        InPlaceDrainRig cluster = cluster(4, 1);
        Checking checking = startUntilCheck(cluster);

        cluster.drain.cordon(checking.updatedNode(), true);
        cluster.drain.reboot(checking.updatedNode(), Duration.ofSeconds(20));

        assertRolledBack(cluster, checking.release(), "restarted after it had become ready");
    }

    @Test
    void releaseWaitsForAFailedMaintenanceUntilTheNodeIsUncordoned() {
        InPlaceDrainRig cluster = cluster(5, 1);
        String node = nodes(cluster).get(3);
        failMaintenance(cluster, node);

        CompletableFuture<ReleaseResult> release =
                cluster.rig.start(spec(cluster)).result();
        cluster.rig.untilLogged("to wait for the maintenance of " + node + " to end");
        cluster.rig.time.advance(Duration.ofHours(3));

        assertThat(release).isNotDone();
        assertThat(cluster.app.places(CLUSTER, "v2")).isEmpty();
        assertThat(cluster.rig.log).anyMatch(line -> line.contains("has nodes in maintenance (" + node + ")"));
        cluster.drain.cordon(node, false);
        cluster.assertReleased(release);
    }

    @Test
    void brokenVersionIsRolledBackWhileANodeIsInMaintenance() {
        InPlaceDrainRig cluster = cluster(6, 2);
        String node = nodes(cluster).get(3);
        failMaintenance(cluster, node);
        cluster.rig.images.get(CLUSTER).set("agent:v2", ImageBehaviour.NORMAL.neverReady());

        assertRolledBack(cluster, cluster.rig.start(spec(cluster)).result(), "no progress");

        assertThat(MaintainedNodes.isInMaintenance(cluster.server.get(Kind.NODE, null, node)))
                .isTrue();
        assertThat(cluster.app.places(CLUSTER, "v1")).isEqualTo(nodes(cluster));
    }

    @Test
    void rollbackDoesNotWaitForARebootingNode() {
        InPlaceDrainRig cluster = cluster(7, 1);
        Checking checking = startUntilCheck(cluster);
        CompletableFuture<MaintenanceResult> maintenance =
                cluster.drain.maintenance(1, checking.updatedNode()).start();
        cluster.rig.until(() -> !NodeHealth.ready(cluster.server.get(Kind.NODE, null, checking.updatedNode())));

        checking.verdict().complete(new ReleaseHooks.Verdict.Rejected("errors"));

        assertRolledBack(cluster, checking.release(), "errors");
        assertThat(maintenance).isNotDone();
        cluster.assertDone(maintenance);
        assertThat(cluster.app.places(CLUSTER, "v1")).isEqualTo(nodes(cluster));
    }
}
