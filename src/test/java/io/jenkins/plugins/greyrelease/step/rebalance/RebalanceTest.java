package io.jenkins.plugins.greyrelease.step.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import hudson.model.Run;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.capacity.Amounts;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RebalanceTest {
    private static final String HOT = World.node(1);

    /** Three nodes with one pod of {@code cart} each. The first node is at 85 %, and the pod uses 10 %. */
    private static World world(Consumer<PodSpec> edit) {
        return new World(1, 3)
                .app("cart", 3, 1000, edit)
                .settle()
                .load(HOT, 8500)
                .settle();
    }

    private static World world() {
        return world(spec -> {});
    }

    @Test
    void twentyOfTwoHundredNodesAreRelievedAndASecondRunMovesNothing() {
        World world = new World(1, 200);
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 200; i++) {
            world.app("app" + i, 5, 400 + random.nextInt(900)).budget("app" + i, 4);
        }
        world.settle();
        for (int i = 1; i <= 200; i++) {
            // Requests are the same everywhere, so the scheduler cannot tell a node at 79 % from a node at 40 %.
            world.load(World.node(i), i % 10 == 0 ? 8200 + random.nextInt(1700) : 4000 + random.nextInt(3900));
        }
        world.settle();
        List<String> nodes = world.cluster.nodes().names();
        assertThat(nodes)
                .filteredOn(node -> world.used(node) >= World.THRESHOLD)
                .hasSize(20);

        World.Run first = world.run("maxMoves", 100).assertEnded(Status.SUCCESS);

        int moves = world.evicted.size();
        assertThat(nodes).allMatch(node -> world.used(node) < World.THRESHOLD);
        assertThat(moves).isBetween(20, 40);
        assertThat(first.log.get(0)).contains("overloaded nodes: 20 of 200");
        world.run("maxMoves", 100).assertEnded(Status.SUCCESS);
        world.rig.time.advance(Duration.ofMinutes(61));
        world.run("maxMoves", 100).assertEnded(Status.SUCCESS);
        assertThat(world.evicted).hasSize(moves);
        world.assertClean();
    }

    @Test
    void aSecondRunThatStillSeesTheOldMetricsMovesNothing() {
        World world = new World(1, 3)
                .app("cart", 3, 1000)
                .app("mail", 3, 1000)
                .settle()
                .load(HOT, 8500)
                .settle();
        world.frozen = true;
        world.run().assertEnded(Status.SUCCESS);

        assertThat(world.run().assertEnded(Status.SUCCESS).toString()).contains("overloaded nodes: 0 of 3");
        assertThat(world.evicted).hasSize(1);
    }

    @Test
    void aMoveIsRecordedAndStartsTheCoolDown() {
        World world = world();
        long generation = world.rig.stable(World.CLUSTER, "cart").getMetadata().getGeneration();
        world.run().assertEnded(Status.SUCCESS);
        String next = world.pods("cart").get(0).getSpec().getNodeName();
        world.load(next, 8500).rig.time.advance(Duration.ofMinutes(50));

        assertThat(world.run().assertEnded(Status.UNSTABLE).outcome().message())
                .contains("its app is in its cool-down");
        world.load(HOT, 1000).rig.time.advance(Duration.ofMinutes(11));
        world.run().assertEnded(Status.SUCCESS);

        assertThat(history(world)).hasSize(2).first().asString().endsWith("evicted from the overloaded node " + HOT);
        assertThat(world.rig.stable(World.CLUSTER, "cart").getMetadata().getGeneration())
                .isEqualTo(generation);
        assertThat(world.server.list(Kind.LEASE, null, null)).isEmpty();
        world.assertClean();
    }

    private static List<String> history(World world) {
        return AppActionLog.in(world.server.get(Kind.CONFIG_MAP, Rig.NS, "grey-release-cart")).stream()
                .map(AppActionLog.Entry::text)
                .toList();
    }

    @Test
    void aDryRunShowsThePlanAndWritesNothing() {
        World.Run run = world().run("dryRun", true).assertEnded(Status.SUCCESS);

        assertThat(run.toString())
                .contains(HOT + ": CPU 85 %, memory 1 %; after the plan: CPU 75 %", "move shop/cart-");
        assertThat(run.process.calls()).noneMatch(PortCall::write);
    }

    @Test
    void afterAKillAtAnyWriteTheResumedStepMovesOnePodAndRestoresTheNodes() {
        for (CrashPoint moment : CrashPoint.values()) {
            int write = 0;
            boolean wasKilled = true;
            while (wasKilled) {
                World world = world();
                World.Run run = world.new Run().start();
                run.process.dieAt(Fault.WRITES, ++write, moment);
                world.rig.until(run::isOver);
                wasKilled = !run.process.alive();
                world.rig.until(run.start()::isOver);

                run.assertEnded(Status.SUCCESS);
                assertThat(world.evicted).hasSize(1);
                assertThat(history(world)).hasSize(1);
                world.assertClean();
            }
            assertThat(write).isGreaterThan(9);
        }
    }

    /** Starts a run, and returns when it waits for a replacement that needs four minutes. */
    private static World.Run waiting(World world) {
        world.cluster.images().set("cart:v1", ImageBehaviour.NORMAL.startsIn(Duration.ofMinutes(4)));
        World.Run run = world.new Run().start();
        world.rig.until(() -> !world.evicted.isEmpty());
        return run;
    }

    @Test
    void theTaintsOfALiveRunStayAndThoseOfAKilledRunAreRemoved() {
        World world = world();
        World.Run run = waiting(world);

        assertThat(sweep(world, world.rig.port(World.CLUSTER))).isEmpty();
        assertThat(world.run("restore", true).assertEnded(Status.OPEN).outcome().message())
                .contains("is still running");
        run.process.die();
        assertThat(world.run("restore", true, "dryRun", true).toString())
                .contains("would remove the taint from " + HOT);
        assertThat(world.tainted()).containsExactly(HOT);

        assertThat(sweep(world, world.rig.port(World.CLUSTER))).containsExactly(HOT);
        world.assertClean();
    }

    @Test
    void theSweepIsQuietWithoutTheRole() {
        World world = world();
        FaultyCluster port = world.rig.port(World.CLUSTER);
        port.start(Fault.always(Fault.ANY, Fault.forbidden()));

        assertThat(sweep(world, port)).isEmpty();
    }

    private static List<String> sweep(World world, Cluster cluster) {
        CompletableFuture<List<String>> restored = Leftovers.removeExpired(cluster, world.rig.time);
        world.rig.until(restored::isDone);
        return restored.join();
    }

    @Test
    void anAbortRestoresTheNodes() {
        World world = world();
        World.Run run = waiting(world);
        run.runner.stop("a user");
        world.rig.until(run::isOver);

        assertThat(run.assertEnded(Status.ABORTED).outcome().result().get("moves"))
                .asString()
                .contains("cart-");
        world.assertClean();
    }

    @Test
    void aReplacementThatIsNeverReadyStopsThisRunAndTheNext() {
        World world = new World(1, 3)
                .app("cart", 3, 1000)
                .app("mail", 3, 900)
                .settle()
                .load(HOT, 9500)
                .settle();
        world.cluster.images().set("cart:v1", ImageBehaviour.NORMAL.neverReady());

        assertThat(world.run().assertEnded(Status.FAILURE).outcome().message()).contains("is not ready on");
        assertThat(world.run().assertEnded(Status.FAILURE).outcome().message()).contains("shop/cart does not have all");
        assertThat(world.evicted).hasSize(1);
        world.assertClean();
    }

    @Test
    void aReplacementOnAnOverloadedNodeStopsTheRun() {
        World world = new World(1, 3)
                .app("cart", 3, 1000)
                .app("mail", 3, 900)
                .settle()
                .load(HOT, 9500)
                .settle();
        World.Run run = world.new Run().start();
        world.rig.until(() -> !world.tainted().isEmpty());
        List.of(2, 3).forEach(number -> world.cluster.nodes().cordon(World.node(number)));
        world.rig.until(run::isOver);

        assertThat(run.assertEnded(Status.UNSTABLE).outcome().message()).contains("on " + HOT + ", which has no room");
        assertThat(world.evicted).hasSize(1);
        world.assertClean();
    }

    @Test
    void nodesWithoutCurrentMetricsOrWithoutRoomAreNoDestination() {
        World world = world();
        world.missing.add(World.node(2));
        world.stale.add(World.node(3));
        assertStays(world.settle(), "no other node has room for it");

        assertStays(
                world().load(World.node(2), 6600).load(World.node(3), 7900).settle(), "no other node has room for it");
        assertStays(
                world(spec ->
                        spec.getContainers().get(0).getResources().getRequests().put("cpu", new Quantity("6"))),
                "no other node has room for it");
    }

    @Test
    void aClusterWithoutMetricsIsAnError() {
        World world = world();
        world.stale.addAll(world.cluster.nodes().names());
        assertThat(world.settle().run().assertEnded(Status.FAILURE).outcome().message())
                .contains("there are no current CPU and memory metrics");

        world.server.nodeMetrics(null);
        assertThat(world.run().assertEnded(Status.REFUSED).outcome().message()).contains("Install metrics-server");
    }

    @Test
    void thePlanSaysWhyPodsStay() {
        assertStays(world().budget("cart", 3).settle(), "a PodDisruptionBudget allows no eviction");
        assertStays(world(), "it does not match 'podSelector'", "podSelector", "team!=shop");
        assertStays(new World(1, 3).app("cart", 3, 50).settle().load(HOT, 8500).settle(), "it uses too little to help");
        assertStays(
                world(spec -> spec.setAffinity(new AffinityBuilder()
                        .withNewPodAntiAffinity()
                        .addNewRequiredDuringSchedulingIgnoredDuringExecution()
                        .withTopologyKey("kubernetes.io/hostname")
                        .withLabelSelector(Selector.of(Map.of("app", "cart")))
                        .endRequiredDuringSchedulingIgnoredDuringExecution()
                        .endPodAntiAffinity()
                        .build())),
                "no other node has room for it");
        World failedOver = world();
        failedOver.rig.edit(World.CLUSTER, "cart", app -> app.editMetadata()
                .addToLabels("from.grey-release/nh", "1")
                .endMetadata());
        assertStays(failedOver, "its app is part of a failover");
    }

    private static void assertStays(World world, String reason, Object... arguments) {
        assertThat(world.run(arguments).assertEnded(Status.UNSTABLE).outcome().message())
                .contains(reason);
        assertThat(world.evicted).isEmpty();
    }

    @Test
    void memoryAloneCanOverloadANode() {
        Amounts size = new Amounts(10, 100);
        NodeLoad load = new NodeLoad(size, new Amounts(1, 85), new Amounts(1, 85));
        RebalancePolicy policy = RebalanceArgs.from(Map.of("cluster", "a")).policy();

        assertThat(policy.excess(load.lowPercent())).isEqualTo(5);
        assertThat(policy.excess(load.without(new Amounts(0, 10)).lowPercent())).isEqualTo(-5);
    }

    @Test
    void anUnknownNodeIsRejectedBeforeAnyWrite() {
        World.Run run = world().run("nodes", List.of("typo")).assertEnded(Status.REFUSED);

        assertThat(run.outcome().message()).contains("these nodes do not exist: typo");
        assertThat(run.process.calls()).noneMatch(PortCall::write);
    }
}
