package io.jenkins.plugins.greyrelease.release.workload.inplace;

import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.REFUSED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.RELEASED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.ROLLED_BACK;
import static io.jenkins.plugins.greyrelease.release.Rig.pods;
import static io.jenkins.plugins.greyrelease.release.Rig.rest;
import static io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.NewDeployment;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodeAdmin;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.SimulatedNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class DaemonSetReleaseTest {
    private final InPlaceRig agent = new InPlaceRig(1, WorkloadKind.DAEMON_SET, 9, A);
    private final Rig rig = agent.rig;
    private final NodeAdmin admin = agent.nodes(A);
    private final List<String> nodes = admin.names();

    private Specs specs(List<String> firstNodes, String topologyKey, BatchSize... batches) {
        return agent.specs(batches)
                .workload(new WorkloadPolicy(agent.kind, firstNodes, Optional.ofNullable(topologyKey), false));
    }

    @Test
    void batchesCountNodesAndIgnoreABudgetThatRefusesEvictions() {
        agent.install("updateStrategy: {rollingUpdate: {maxUnavailable: 2}},", 2);
        agent.budget("app: agent", "maxUnavailable: 1");
        List<Integer> seen = new ArrayList<>();
        agent.check(batch -> seen.add(agent.places(A, "v2").size()));

        agent.run(agent.specs(pods(1), pods(4), rest()), RELEASED);

        assertThat(seen).containsExactly(1, 5, 9);
        assertThat(agent.replaced).hasSize(9);
        agent.assertRuns(A, "v2");
    }

    @Test
    void theFirstBatchUsesOnlyLabelledNodes() {
        admin.label(nodes.get(7), "pool", "canary");
        agent.install("", 1);
        List<List<String>> seen = new ArrayList<>();
        agent.check(batch -> seen.add(agent.places(A, "v2")));

        agent.run(specs(List.of("pool=canary"), null, pods(2), rest()), RELEASED);

        assertThat(seen).containsExactly(List.of(nodes.get(7)), nodes);
    }

    @Test
    void oneRackIsUpdatedAtATime() {
        agent.install("", 9);
        ApiServer server = rig.servers.get(A);
        Function<String, String> rack = node -> Workloads.label(server.get(Kind.NODE, null, node), SimulatedNodes.RACK);
        IntSummaryStatistics racks = new IntSummaryStatistics();
        server.observe(change -> {
            Set<String> down = new HashSet<>(nodes);
            agent.pods(A).stream()
                    .filter(PodState::ready)
                    .forEach(pod -> down.remove(pod.getSpec().getNodeName()));
            racks.accept((int) down.stream().map(rack).distinct().count());
        });

        agent.run(specs(List.of(), SimulatedNodes.RACK, pods(4), rest()).maxUnavailable("100%"), RELEASED);

        assertThat(racks.getMax()).isEqualTo(1);
        assertThat(agent.replaced.stream()
                        .map(line -> rack.apply(line.split(" ")[1]))
                        .toList())
                .hasSize(9)
                .isSorted();
    }

    @Test
    void nodesThatJoinOrLeaveAreCountedAndReported() {
        agent.install("", 1);
        InPlaceRig.Waiting waiting = agent.startUntilCheck(agent.specs(pods(1), pods(1), rest()));

        admin.add("joined-1", Map.of());
        admin.add("joined-2", Map.of());
        admin.remove(nodes.get(8));
        rig.time.advance(Duration.ofMinutes(30));

        assertThat(rig.end(waiting.pass()).outcome()).as(rig::tail).isEqualTo(RELEASED);
        assertThat(rig.tail())
                .contains("batch 2 is ready: 3 of 10 pods of DaemonSet agent are updated", "1 pod more than planned");
        assertThat(agent.replaced).hasSize(8);
        agent.assertRuns(A, "v2");
    }

    @Test
    void aNodeThatIsNotReadyIsSkippedAndReported() {
        agent.install("", 1);
        admin.down(nodes.get(0));
        rig.settled();

        agent.run(agent.specs(pods(1), rest()), RELEASED);

        assertThat(rig.log)
                .anyMatch(line -> line.contains("WARNING")
                        && line.contains("restoring the update strategy")
                        && line.contains("1 node skipped, not ready (" + nodes.get(0) + ")"));
        assertThat(agent.places(A, "v2")).hasSize(8);
        // Kubernetes has now deleted the pod, which stays terminating. That must not block the next release.
        rig.settled();
        agent.run(agent.specs(rest()).image("agent:v3"), RELEASED);
        admin.back(nodes.get(0));
        rig.settled();
        agent.assertRuns(A, "v3");
    }

    @Test
    void aVersionThatBreaksItsNodeReachesNoOtherNode() {
        agent.install("", 1);
        rig.images.get(A).set("agent:v2", ImageBehaviour.NORMAL.neverReady());
        Release release = rig.start(agent.specs(rest()).build());
        rig.until(() -> agent.pods(A).stream()
                .anyMatch(pod -> agent.places(A, "v2")
                                .contains(String.valueOf(pod.getSpec().getNodeName()))
                        && PodState.runs(pod)));
        admin.down(nodes.get(0));

        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(ROLLED_BACK);
        assertThat(agent.replaced)
                .containsExactly("gd9-a " + nodes.get(0) + " agent:v1", "gd9-a " + nodes.get(0) + " agent:v2");
        admin.back(nodes.get(0));
        rig.settled();
        agent.assertRuns(A, "v1");
    }

    @Test
    void aPodThatWouldNotComeBackIsNotDeleted() {
        agent.install("", 1);
        admin.taint(nodes.get(0), "retired", "NoSchedule");
        rig.settled();
        agent.check(batch -> false);

        agent.run(agent.specs(rest()), ROLLED_BACK);

        assertThat(rig.tail()).contains("1 node skipped, excluded by a taint or label");
        assertThat(agent.places(A, "v1")).isEqualTo(nodes);
    }

    @Test
    void aLiftedHoldIsSetAgain() {
        agent.install("", 9);
        InPlaceRig.Waiting waiting = agent.startUntilCheck(agent.specs(pods(1), rest()));

        agent.edit(A, "{'spec': {'updateStrategy': {'type': 'RollingUpdate'}}}");
        rig.untilLogged("Holding it again");
        rig.settled();

        assertThat(agent.places(A, "v2"))
                .as("the controller has started one replacement")
                .hasSize(2);
        assertThat(rig.end(waiting.pass()).outcome()).isEqualTo(RELEASED);
    }

    @Test
    void anotherClientsTemplateIsNeitherRolledOutNorOverwritten() {
        agent.install("", 1);
        String template = "{'spec': {'template': {'spec': {'containers': [{'name': 'server', 'image': 'agent:%s'}]}}}}";
        Release release = agent.startUntilCheck(agent.specs(pods(1), rest())).release();

        agent.edit(A, template.formatted("v9"));
        rig.untilLogged("another client has changed the pod template");
        release.command(Release.Command.ROLL_BACK_NOW, "alice");
        rig.untilLogged("kubectl rollout undo daemonset/agent --namespace shop --to-revision 1");

        assertThat(agent.places(A, "v9")).isEmpty();
        agent.edit(A, template.formatted("v1"));
        assertThat(rig.end(release).outcome()).isEqualTo(ROLLED_BACK);
        agent.assertRuns(A, "v1");
    }

    @Test
    void removedLabelsStopTheReleaseButNotItsRollback() {
        agent.install("", 1);
        Release release = agent.startUntilCheck(agent.specs(pods(1), rest())).release();

        agent.edit(A, "{'metadata': {'labels': null}}");
        rig.untilLogged("while it is still held");
        release.command(Release.Command.ROLL_BACK_NOW, "alice");

        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(ROLLED_BACK);
        agent.assertRuns(A, "v1");
    }

    @Test
    void rejectsWhatWouldChangeNodesWithoutBatches() {
        agent.install("updateStrategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}},", 1);
        String moved = InPlaceRig.yaml(agent.kind, "agent", "v2", "")
                .replace("terminationGrace", "nodeSelector: {disk: ssd}, terminationGrace");
        ReleaseSpec.Change change = new ReleaseSpec.Change.Manifest(
                "agent.yaml",
                NewDeployment.read("agent.yaml", "---\n" + moved, Rig.NS, agent.kind, "agent"),
                Optional.empty());

        assertThat(agent.run(specs(List.of("pool=none"), "row", rest()).change(change), REFUSED)
                        .reason())
                .contains(
                        "has maxUnavailable 0",
                        "removes it from, 9 nodes",
                        "has the labels pool=none",
                        "has the label row");
        assertThat(agent.replaced).isEmpty();
    }

    @Test
    void aThousandNodesTakeLittleLongerThanTheirPodsNeed() {
        InPlaceRig large = new InPlaceRig(1, WorkloadKind.DAEMON_SET, 1000, A)
                .install("updateStrategy: {rollingUpdate: {maxUnavailable: 50}},", 50);
        // Each node adds the time from the deletion of its old pod until its new pod is ready.
        Map<String, Long> deleted = new HashMap<>();
        Map<String, Long> gaps = new HashMap<>();
        large.rig.servers.get(A).observe(change -> {
            long now = large.rig.time.elapsed().toMillis();
            if (change.object() instanceof Pod pod && !PodState.active(pod)) {
                deleted.putIfAbsent(pod.getSpec().getNodeName(), now);
            } else if (change.object() instanceof Pod pod && PodState.ready(pod)) {
                gaps.computeIfAbsent(pod.getSpec().getNodeName(), node -> now - deleted.get(node));
            }
        });
        Duration start = large.rig.time.elapsed();

        large.run(large.specs(pods(50), new BatchSize.Percent(25), rest()), RELEASED);

        double needed = gaps.values().stream().mapToLong(Long::longValue).sum() / 50.0;
        assertThat(gaps).hasSize(1000);
        assertThat(large.rig.time.elapsed().minus(start).toMillis() / needed).isBetween(1.0, 1.1);
        large.assertRuns(A, "v2");
    }
}
