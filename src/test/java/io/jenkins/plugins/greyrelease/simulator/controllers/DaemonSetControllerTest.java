package io.jenkins.plugins.greyrelease.simulator.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the node changes, timing and faults that {@code DaemonSetContract} does not cover. */
class DaemonSetControllerTest {
    private static final String NODE = "gd9-a-node-2";

    private final SetRig<DaemonSet> db = new SetRig<>(Kind.DAEMON_SET, 1, 4);

    @Test
    void podsFollowNodesThatJoinAndLeave() {
        db.create("{'updateStrategy': {'type': 'OnDelete'}}");
        db.settle();
        db.release("db:2");

        db.nodes.add("new", Map.of());
        db.nodes.remove(NODE);
        db.settle();

        assertThat(db.pods()).map(PodQueries::node).containsExactlyInAnyOrderElementsOf(db.nodes.names());
        assertThat(SetRig.image(podOn("new"))).isEqualTo("db:2");
        assertThat(status().getDesiredNumberScheduled()).isEqualTo(4);
        assertThat(status().getUpdatedNumberScheduled()).isEqualTo(1);
    }

    @Test
    void nodeAffinityAndTaintsSelectTheNodes() {
        db.nodes.label(NODE, "pool", "gpu");
        db.nodes.taint("gd9-a-node-3", "reserved", "NoSchedule");
        db.nodes.cordon("gd9-a-node-4");
        db.create(
                "{'template': {'spec': {'affinity': {'nodeAffinity': {'requiredDuringSchedulingIgnoredDuringExecution':"
                        + " {'nodeSelectorTerms': [{'matchExpressions': [{'key': 'pool', 'operator': 'DoesNotExist'}]}]}}}}}}");
        db.settle();
        assertThat(db.pods()).map(PodQueries::node).containsExactlyInAnyOrder("gd9-a-node-1", "gd9-a-node-4");

        db.nodes.unlabel(NODE, "pool");
        db.nodes.untaint("gd9-a-node-3", "reserved");
        db.nodes.taint("gd9-a-node-4", "broken", "NoExecute");
        db.settle();

        assertThat(db.pods()).map(PodQueries::node).containsExactlyInAnyOrder("gd9-a-node-1", NODE, "gd9-a-node-3");
    }

    @Test
    void terminatingPodOnNotReadyNodeStaysAndBlocksTheRollout() {
        db.create("{}");
        db.settle();
        db.nodes.down(NODE);
        db.settle();
        assertThat(podOn(NODE)).matches(PodQueries::isActive);
        assertThat(status().getDesiredNumberScheduled()).isEqualTo(3);
        assertThat(status().getNumberMisscheduled()).isEqualTo(1);

        db.release("db:2");
        db.settle();
        assertThat(podOn(NODE).getMetadata().getDeletionTimestamp()).isNotNull();
        assertThat(db.pods()).hasSize(4).map(SetRig::image).containsOnly("db:1");

        db.nodes.back(NODE);
        db.settle();
        db.assertRuns(4, "db:2");
    }

    @Test
    void podThatDoesNotFitStaysPendingForItsNode() {
        db.create(
                "{'template': {'spec': {'containers': [{'name': 'server', 'resources': {'requests': {'cpu': '17'}}}]}}}");
        db.settle();

        assertThat(db.pods())
                .hasSize(4)
                .map(pod -> PodQueries.condition(pod, "PodScheduled").getMessage())
                .containsOnly(
                        "0/4 nodes are available: 1 Insufficient cpu, 3 node(s) didn't satisfy plugin(s) [NodeAffinity].");
        assertThat(status().getCurrentNumberScheduled()).isEqualTo(4);
    }

    @Test
    void minReadySecondsDelaysTheNextNode() {
        db.create("{'minReadySeconds': 120}");
        db.settle();

        db.release("db:2");
        db.rig.advance(Duration.ofSeconds(119));
        assertThat(status().getUpdatedNumberScheduled()).isEqualTo(1);
        assertThat(status().getNumberReady()).isEqualTo(4);
        assertThat(status().getNumberAvailable()).isEqualTo(3);

        db.settle();
        db.assertRuns(4, "db:2");
    }

    @ParameterizedTest(name = "seed {0}, maxSurge {1}")
    @CsvSource({"1, 0", "2, 0", "3, 0", "4, 1", "5, 1", "6, 1"})
    void disturbedControllerReplacesEachPodOnceAndWithinItsLimit(long seed, int surge) {
        db.create("{'updateStrategy': {'rollingUpdate': {'maxSurge': %d, 'maxUnavailable': %d}}}"
                .formatted(surge, 1 - surge));
        db.settle();
        List<String> writes = db.recordWrites();
        IntSummaryStatistics serving = db.recordServing();

        db.release("db:2");
        db.disturb(seed);
        db.settle();

        db.assertRuns(4, "db:2");
        assertThat(writes).hasSize(8);
        assertThat(List.of(serving.getMin(), serving.getMax())).containsExactly(3 + surge, 4 + surge);
    }

    @Test
    void rolloutOnAThousandNodesReplacesEachPodOnce() {
        SetRig<DaemonSet> large = new SetRig<>(Kind.DAEMON_SET, 1, 1000);
        large.create("{}");
        large.settle();
        List<String> writes = large.recordWrites();

        large.release("db:2");
        large.rig.advance(Duration.ofHours(6));

        large.assertRuns(1000, "db:2");
        assertThat(writes).hasSize(2000);
    }

    private Pod podOn(String node) {
        return db.pods().stream()
                .filter(pod -> PodQueries.node(pod).equals(node))
                .findFirst()
                .orElseThrow();
    }

    private DaemonSetStatus status() {
        return db.get().getStatus();
    }
}
