package io.jenkins.plugins.greyrelease.step.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import hudson.model.Run;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.jenkins.plugins.greyrelease.disruption.EvictionOptions;
import io.jenkins.plugins.greyrelease.disruption.Maintenance;
import io.jenkins.plugins.greyrelease.disruption.MaintenanceHooks;
import io.jenkins.plugins.greyrelease.disruption.MaintenanceSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.pod.IsolatePodArgs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Checks the invariants of the package in random scenarios; see {@link World}. To run other scenarios, set {@code
 * grey.rebalanceSeeds} or {@code grey.firstSeed}.
 */
class RebalancePropertiesTest {
    /** Ways to make a pod unmovable. */
    private static final List<Consumer<PodSpec>> PINS = List.of(
            spec -> spec.getVolumes()
                    .add(new VolumeBuilder()
                            .withName("data")
                            .withNewEmptyDir()
                            .endEmptyDir()
                            .build()),
            spec -> spec.getVolumes()
                    .add(new VolumeBuilder()
                            .withName("data")
                            .withNewHostPath("/data", null)
                            .build()),
            spec -> spec.getTolerations()
                    .add(new TolerationBuilder().withOperator("Exists").build()),
            spec -> spec.setNodeName(World.node(1)),
            spec -> spec.setNodeSelector(Map.of("kubernetes.io/hostname", World.node(1))));

    @Test
    void invariantsHoldInACrowd() {
        long first = Long.getLong("grey.firstSeed", 0);
        int moves = 0;
        for (long seed = first; seed < first + Long.getLong("grey.rebalanceSeeds", 60); seed++) {
            Scenario scenario = new Scenario(seed);
            try {
                moves += scenario.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + scenario.runs, e);
            }
        }
        assertThat(moves).isPositive();
    }

    private static final class Scenario {
        final List<World.Run> runs = new ArrayList<>();
        private final SplittableRandom random;
        private final World world;
        private final int nodes;
        private final List<String> apps = new ArrayList<>();
        private final Set<String> released = new HashSet<>();
        private final Map<String, Set<String>> foreignTaints = new TreeMap<>();
        private final List<CompletableFuture<?>> others = new ArrayList<>();

        Scenario(long seed) {
            random = new SplittableRandom(seed);
            nodes = 4 + random.nextInt(3);
            world = new World(seed, nodes);
        }

        int run() {
            populate();
            boolean crowded = random.nextInt(3) > 0;
            for (int round = 0; round < 3; round++) {
                for (int i = random.nextInt(2); i < 2; i++) {
                    startRun();
                }
                for (int i = 0; i < 6; i++) {
                    advanceToSomeWrite();
                    interfere(crowded);
                }
                world.rig.until(() -> runs.stream().allMatch(World.Run::isOver));
                runs.stream()
                        .filter(run -> !run.process.alive() && random.nextBoolean())
                        .forEach(World.Run::start);
            }
            world.rig.until(() -> runs.stream().allMatch(World.Run::isOver));
            sweep();
            world.rig.until(() -> others.stream().allMatch(CompletableFuture::isDone));
            verify();
            return world.evicted.size();
        }

        private void populate() {
            for (int i = 0; i < 6; i++) {
                String app = "app" + i;
                int replicas = 1 + random.nextInt(4);
                boolean isPinned = random.nextInt(5) == 0;
                world.cluster
                        .images()
                        .set(app + ":v1", ImageBehaviour.NORMAL.startsIn(Duration.ofSeconds(1 + random.nextInt(90))));
                world.app(app, replicas, 300 + random.nextInt(1200), isPinned ? pick(PINS) : spec -> {});
                (isPinned ? world.pinned : apps).add(app);
                if (random.nextBoolean()) {
                    world.budget(app, 1 + random.nextInt(replicas));
                }
            }
            world.settle().settle();
            for (int i = 1; i <= nodes; i++) {
                world.load(World.node(i), i <= 2 ? 8000 + random.nextInt(1900) : 3000 + random.nextInt(5000));
                if (random.nextInt(8) == 0) {
                    (random.nextBoolean() ? world.missing : world.stale).add(World.node(i));
                }
            }
            int thinkTime = random.nextInt(4) == 0 ? 3000 : 2;
            world.cluster.controllers().thinkTime(() -> Duration.ofMillis(1 + random.nextInt(thinkTime)));
            world.settle();
        }

        private void startRun() {
            World.Run run = world.new Run("maxMoves", 1 + random.nextInt(4)).start();
            runs.add(run);
            switch (random.nextInt(6)) {
                case 0, 1 ->
                    run.process.dieAt(Fault.WRITES, 1 + random.nextInt(16), CrashPoint.values()[random.nextInt(2)]);
                case 2 ->
                    run.port.start(Fault.always(Fault.WRITES, Fault.slow(Duration.ofMillis(random.nextInt(3000)))));
                case 3 -> run.port.start(new Fault(Fault.ANY, 0.05, Integer.MAX_VALUE, Fault.serverError()));
                default -> {}
            }
        }

        /** Races are most likely just after a write. */
        private void advanceToSomeWrite() {
            long wanted = writes() + 1 + random.nextInt(3);
            world.rig.time.runUntil(
                    () -> writes() >= wanted, world.rig.time.elapsed().plusSeconds(15));
        }

        private long writes() {
            return runs.stream()
                    .flatMap(run -> run.process.calls().stream())
                    .filter(PortCall::write)
                    .count();
        }

        private void interfere(boolean crowded) {
            String node = World.node(1 + random.nextInt(nodes));
            switch (random.nextInt(crowded && !apps.isEmpty() ? 12 : 4)) {
                case 0, 1 -> {
                    String key = "example.com/t" + random.nextInt(1_000_000);
                    world.cluster.nodes().taint(World.node(1), key, "PreferNoSchedule");
                    foreignTaints
                            .computeIfAbsent(World.node(1), name -> new TreeSet<>())
                            .add(key);
                }
                case 2 -> others.add(Leftovers.removeExpired(world.rig.port(World.CLUSTER), world.rig.time));
                case 3 -> {
                    if (random.nextInt(3) == 0) {
                        pick(runs).runner.stop("a user");
                    }
                }
                default -> disrupt(node);
            }
        }

        /** Prefers the app that the step is about to evict a pod of. */
        private void disrupt(String node) {
            world.crowded = true;
            String app = apps.stream()
                    .filter(each -> DrainReservation.on(world.rig.stable(World.CLUSTER, each))
                            .isPresent())
                    .findFirst()
                    .orElseGet(() -> pick(apps));
            int choice = random.nextInt(8);
            if (choice < 4 && !world.pods(app).isEmpty()) {
                String pod = pick(world.pods(app)).getMetadata().getName();
                others.add(world.start(IsolatePodArgs.from(Map.of("app", app, "namespace", Rig.NS, "pod", pod))));
            } else if (choice == 4) {
                drain(node);
            } else if (choice == 5 && released.add(app)) {
                world.rig.setImage(World.CLUSTER, app, app + ":v2");
            } else if (released.add(app)) {
                others.add(world.rig
                        .start(world.rig.specs(app, Rig.pods(1), Rig.rest()).build())
                        .result());
            }
        }

        private void drain(String node) {
            if (released.add("a drain")) {
                MaintenanceSpec spec = new MaintenanceSpec(
                        World.CLUSTER,
                        List.of(node),
                        1,
                        Duration.ofMinutes(5),
                        EvictionOptions.DEFAULT,
                        Duration.ofMinutes(5),
                        Optional.of(false),
                        false);
                MaintenanceHooks hooks = new MaintenanceHooks() {
                    @Override
                    public CompletableFuture<Verdict> work(List<String> drained, int round, int rounds) {
                        return CompletableFuture.completedFuture(new Verdict.Passed());
                    }

                    @Override
                    public void log(String line) {
                        world.rig.log.add(line);
                    }
                };
                others.add(new Maintenance(spec, world.rig.port(World.CLUSTER), world.rig.time, world.rig.ids(), hooks)
                        .start());
            }
        }

        /** Cleans up after killed runs. Without a kill or an injected fault, the runs must have left nothing. */
        private void sweep() {
            boolean mayHaveLeftovers = runs.stream()
                    .anyMatch(run -> !run.process.alive()
                            || run.outcome().status() != Status.SUCCESS
                                    && run.outcome().status() != Status.ABORTED);
            if (mayHaveLeftovers) {
                CompletableFuture<?> swept = Leftovers.removeExpired(world.rig.port(World.CLUSTER), world.rig.time);
                world.rig.until(swept::isDone);
                swept.join();
            }
        }

        private void verify() {
            world.assertClean();
            foreignTaints.forEach((node, keys) -> assertThat(
                            world.server.get(Kind.NODE, null, node).getSpec().getTaints())
                    .extracting(Taint::getKey)
                    .containsAll(keys));
            for (World.Run run : runs) {
                if (run.process.alive()) {
                    assertThat(run.outcome().message()).doesNotContain("Exception", "Cannot invoke");
                }
            }
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
