package io.jenkins.plugins.greyrelease.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.jenkins.plugins.greyrelease.disruption.MaintenanceResult.Outcome;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests that a maintenance drains the next group of nodes only after the previous group is Ready again. It is not
 * enough that the nodeMaintenance block has ended.
 */
class NodeRecoveryWaitTest {
    private static final String[] THREE = {"gd9-node-1", "gd9-node-2", "gd9-node-4"};

    private final Rig rig = new Rig(7, "gd9").app("cart", 6).settled();
    private final DrainRig drain = new DrainRig(rig);
    /** The nodes that were uncordoned while they were down. */
    private final List<String> tooEarly = new ArrayList<>();

    private final List<Duration> uncordonedAt = new ArrayList<>();
    private int peakDown;

    NodeRecoveryWaitTest() {
        drain.server.observe(change -> {
            if (change.before() instanceof Node before && change.after() instanceof Node after) {
                peakDown = Math.max(peakDown, down());
                if (NodeLabels.cordoned(before) && !NodeLabels.cordoned(after)) {
                    uncordonedAt.add(rig.time.elapsed());
                    if (drain.kubelet().isDown(after.getMetadata().getName())) {
                        tooEarly.add(after.getMetadata().getName());
                    }
                }
            }
        });
    }

    private int down() {
        return (int) drain.server.list(Kind.NODE, null, null).stream()
                .filter(each -> drain.kubelet().isDown(each.getMetadata().getName()))
                .count();
    }

    @Test
    void nextRoundStartsAfterThePreviousNodesHaveReturned() {
        drain.command = node -> drain.reboot(node, Duration.ofMinutes(4));
        MaintenanceResult result = drain.run(drain.maintenance(1, THREE));
        assertThat(result.outcome()).as(result::reason).isEqualTo(Outcome.DONE);
        assertThat(drain.worked).hasSize(3);
        assertThat(tooEarly).isEmpty();
        assertThat(peakDown).isEqualTo(1);
        assertThat(uncordonedAt).hasSize(3);
        drain.assertCleanedUp();
    }

    /** The node is back before the cluster marks it NotReady, so only the changed boot ID shows the reboot. */
    @Test
    void fastRebootIsDetectedByTheBootId() {
        List<Duration> worked = new ArrayList<>();
        drain.command = node -> {
            worked.add(rig.time.elapsed());
            drain.reboot(node, Duration.ofSeconds(20));
        };
        assertThat(drain.run(drain.maintenance(1, "gd9-node-1")).outcome()).isEqualTo(Outcome.DONE);
        assertThat(tooEarly).isEmpty();
        assertThat(uncordonedAt.get(0).minus(worked.get(0)))
                .isBetween(Duration.ofSeconds(33), NodeRecoveryWait.DETECTION_DELAY.minusSeconds(30));
    }

    @Test
    void rebootsSettingDeterminesTheWaitForANodeThatStaysUp() {
        assertThat(drain.run(drain.maintenance(1, "gd9-node-1")).outcome()).isEqualTo(Outcome.DONE);
        Duration watched = rig.time.elapsed();
        drain.reboots = Optional.of(false);
        assertThat(drain.run(drain.maintenance(1, "gd9-node-1")).outcome()).isEqualTo(Outcome.DONE);
        assertThat(rig.time.elapsed().minus(watched)).isLessThan(NodeRecoveryWait.DETECTION_DELAY);
        drain.reboots = Optional.of(true);
        MaintenanceResult never = drain.run(drain.maintenance(1, "gd9-node-1"));
        assertThat(never.outcome()).isEqualTo(Outcome.OPEN);
        assertThat(never.reason()).contains("gd9-node-1 is Ready, but has not rebooted");
    }

    @Test
    void nodeThatDoesNotReturnStopsTheMaintenanceUntilARerun() {
        drain.command = node -> drain.reboot(node, Duration.ofHours(1));
        MaintenanceResult stopped = drain.run(drain.maintenance(1, THREE));
        assertThat(stopped.outcome()).isEqualTo(Outcome.OPEN);
        String lost = drain.worked.get(0).get(0);
        assertThat(stopped.reason()).contains("within 20m", "node " + lost + " is not Ready (NodeStatusUnknown)");
        assertThat(drain.worked).hasSize(1);
        assertThat(drain.isCordoned(lost)).isTrue();
        rig.time.advance(Duration.ofHours(1));
        drain.command = node -> {};
        assertThat(drain.run(drain.maintenance(1, THREE)).outcome()).isEqualTo(Outcome.DONE);
        assertThat(drain.worked).hasSize(3).doesNotHaveDuplicates();
        drain.assertCleanedUp();
    }

    @Test
    void nextProcessResumesWaitingAfterACrash() {
        ControllerProcess process = new ControllerProcess();
        drain.command = node -> drain.reboot(node, Duration.ofMinutes(4));
        drain.maintenance(process, 1, THREE).start();
        rig.until(() -> drain.log.stream().anyMatch(line -> line.contains("the nodeMaintenance block has finished")));
        process.die();
        MaintenanceResult result = drain.run(drain.maintenance(1, THREE));
        assertThat(result.outcome()).as(result::reason).isEqualTo(Outcome.DONE);
        assertThat(drain.worked).hasSize(3).doesNotHaveDuplicates();
        assertThat(tooEarly).isEmpty();
        assertThat(peakDown).isEqualTo(1);
    }

    @Test
    void deletedNodeCountsAsFinished() {
        drain.command = node -> drain.server.delete("somebody", Kind.NODE, null, node, DeleteOptions.BACKGROUND);
        assertThat(drain.run(drain.maintenance(1, "gd9-node-1", "gd9-node-2")).outcome())
                .isEqualTo(Outcome.DONE);
        assertThat(drain.worked).hasSize(2);
        drain.assertCleanedUp();
    }

    @Test
    void unrelatedUnreadyNodeCountsTowardsMaxParallel() {
        drain.kubelet().nodeDown("gd9-node-6");
        rig.time.advance(Duration.ofMinutes(1));
        CompletableFuture<MaintenanceResult> result =
                drain.maintenance(1, "gd9-node-1").start();
        rig.until(() -> drain.log.stream().anyMatch(line -> line.contains("because nodes [gd9-node-6] are not Ready")));
        rig.time.advance(Duration.ofMinutes(10));
        assertThat(drain.isCordoned("gd9-node-1")).isFalse();
        drain.kubelet().nodeBack("gd9-node-6");
        rig.until(result::isDone);
        assertThat(result.join().outcome()).isEqualTo(Outcome.DONE);

        drain.kubelet().nodeDown("gd9-node-6");
        rig.time.advance(Duration.ofMinutes(1));
        MaintenanceResult late = drain.run(drain.maintenance(1, "gd9-node-1"));
        assertThat(late.outcome()).isEqualTo(Outcome.OPEN);
        assertThat(late.reason()).contains("[gd9-node-6] are not Ready", "'maxParallel' (1)");
        assertThat(drain.run(drain.maintenance(2, "gd9-node-1")).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void nodeStaysCordonedUntilItsDaemonSetPodIsReady() {
        rig.images.get("gd9").set("x/network:1", ImageBehaviour.NORMAL.startsIn(Duration.ofMinutes(3)));
        daemonSet("network");
        rig.time.advance(Duration.ofMinutes(5));
        List<Duration> worked = new ArrayList<>();
        drain.command = node -> {
            worked.add(rig.time.elapsed());
            drain.reboot(node, Duration.ofMinutes(1));
        };
        MaintenanceResult result = drain.run(drain.maintenance(1, "gd9-node-1"));
        assertThat(result.outcome()).as(result::reason).isEqualTo(Outcome.DONE);
        assertThat(uncordonedAt.get(0).minus(worked.get(0))).isGreaterThan(Duration.ofMinutes(4));
    }

    private void daemonSet(String name) {
        drain.server.create(
                "somebody",
                Kind.DAEMON_SET,
                new DaemonSetBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-system")
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withNewSelector()
                        .addToMatchLabels("app", name)
                        .endSelector()
                        .withNewTemplate()
                        .withNewMetadata()
                        .addToLabels("app", name)
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName(name)
                        .withImage("x/" + name + ":1")
                        .withNewReadinessProbe()
                        .withNewExec()
                        .withCommand("true")
                        .endExec()
                        .endReadinessProbe()
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build());
    }

    @Test
    void stopLeavesUnreadyNodesCordonedAndReportsThem() {
        drain.command = node -> drain.reboot(node, Duration.ofMinutes(10));
        Maintenance maintenance = drain.maintenance(1, "gd9-node-1", "gd9-node-2");
        CompletableFuture<MaintenanceResult> result = maintenance.start();
        rig.until(() -> down() == 1);
        rig.time.advance(Duration.ofMinutes(1));
        maintenance.stop("ann");
        rig.until(result::isDone);
        String lost = drain.worked.get(0).get(0);
        assertThat(result.join().outcome()).isEqualTo(Outcome.ABORTED);
        assertThat(result.join().reason()).contains("[" + lost + "] are not Ready", "kubectl uncordon " + lost);
        assertThat(drain.isCordoned(lost)).isTrue();
        assertThat(tooEarly).isEmpty();
    }
}
