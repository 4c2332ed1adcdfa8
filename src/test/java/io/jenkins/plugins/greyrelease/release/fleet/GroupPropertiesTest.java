package io.jenkins.plugins.greyrelease.release.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.remote.InterruptedGroup;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Releases random groups, with failures, kills, API errors, outages and commands. Each must keep {@link
 * GroupInvariants}, and end with all members new or all members old.
 *
 * <p>To run other seeds, set {@code grey.groupSeeds} and {@code grey.firstGroupSeed}.
 */
class GroupPropertiesTest {

    private enum Failure {
        NONE,
        CHECK,
        NEVER_READY,
        ROLLBACK_COMMAND,
        PAUSE_AND_RESUME,
        PROMOTE_COMMAND,
        ROLLBACK_BY_OTHER_PROCESS,
        LOST_CLUSTER
    }

    @Test
    void groupEndsAllNewOrAllOld() {
        long first = Long.getLong("grey.firstGroupSeed", 0);
        for (long seed = first; seed < first + Long.getLong("grey.groupSeeds", 80); seed++) {
            Trial trial = new Trial(seed);
            try {
                trial.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "seed " + seed + " " + trial.steps + ": " + e.getMessage() + "\n" + trial.rig.tail(), e);
            }
        }
    }

    private static final class Trial {
        private final SplittableRandom random;
        private final GroupRig group;
        private final Rig rig;
        private final Failure failure;
        private final List<String> steps = new ArrayList<>();
        private Release current;
        private boolean hasRejected;

        Trial(long seed) {
            random = new SplittableRandom(seed);
            List<List<String>> stages = List.of(
                            List.of(List.of("web", "api")),
                            List.of(List.of("web"), List.of("api")),
                            List.of(List.of("web", "api"), List.of("cart")),
                            List.of(List.of("cart"), List.of("api", "web")),
                            List.of(List.of("api"), List.of("cart"), List.of("web")))
                    .get(random.nextInt(5));
            Map<String, Integer> replicas = new TreeMap<>();
            stages.forEach(stage -> stage.forEach(app -> replicas.put(app, 1 + random.nextInt(3))));
            failure = Failure.values()[random.nextInt(Failure.values().length)];
            group = new GroupRig(
                    seed,
                    random.nextBoolean() && failure != Failure.LOST_CLUSTER
                            ? List.of(GroupRig.A)
                            : List.of(GroupRig.A, GroupRig.B),
                    stages,
                    replicas);
            rig = group.rig;
            steps.add(failure + " " + group.clusters + " " + stages + " " + replicas);
        }

        void run() {
            if (random.nextInt(4) == 0) {
                steps.add("lane");
                group.withLane();
                // A version without a serving pod, or a blocked member, loses its requests to the other version.
                if (failure != Failure.NEVER_READY) {
                    group.watchLane();
                }
            }
            Duration soak = Duration.ofSeconds(random.nextInt(5) == 0 ? 20 : 0);
            ReleaseSpec spec = group.spec(specs -> specs.soak(soak));
            judge();
            if (failure == Failure.LOST_CLUSTER) {
                loseCluster(spec);
                return;
            }
            group.clusters.forEach(this::injectFaults);
            Outcome outcome = release(spec).outcome();
            group.clusters.forEach(cluster -> rig.ports.get(cluster).heal());
            rig.time.advance(Duration.ofMinutes(2));
            assertThat(outcome).isIn(Outcome.RELEASED, Outcome.ROLLED_BACK, Outcome.REFUSED);
            // A process that dies while it gives up its Leases leaves some behind. They expire.
            group.clusters.stream().filter(any -> steps.contains("died")).forEach(this::deleteLeases);
            group.assertAll(outcome == Outcome.RELEASED ? "v2" : "v1");
            boolean isBad = failure == Failure.NEVER_READY || hasRejected;
            assertThat(!isBad || outcome == Outcome.ROLLED_BACK)
                    .as("a bad version is rolled back")
                    .isTrue();
            boolean mayRollBack =
                    isBad || failure == Failure.ROLLBACK_COMMAND || failure == Failure.ROLLBACK_BY_OTHER_PROCESS;
            assertThat(mayRollBack || outcome == Outcome.RELEASED)
                    .as("a healthy version is released")
                    .isTrue();
        }

        /** A cluster never comes back. A user then finishes the group without it, in either direction. */
        private void loseCluster(ReleaseSpec spec) {
            String lost = any(group.clusters);
            String kept = lost.equals(GroupRig.A) ? GroupRig.B : GroupRig.A;
            Duration delay = Duration.ofMillis(random.nextInt(100_000));
            boolean rollsBack = random.nextBoolean();
            steps.add(lost + " is lost after " + delay + (rollsBack ? ", rollback" : ", rerun"));
            injectFaults(kept);
            ControllerProcess first = new ControllerProcess();
            current = rig.start(first, spec);
            rig.time.advance(delay);
            rig.ports.get(lost).down();
            if (rollsBack && random.nextBoolean()) {
                later(Command.ROLL_BACK_NOW, Duration.ofSeconds(random.nextInt(60)));
            }
            rig.time.advance(Duration.ofMinutes(8));
            current.detach();
            ReleaseResult left = rig.end(current);
            rig.time.advance(Duration.ofSeconds(random.nextInt(60)));
            first.die();
            if (group.members().stream().anyMatch(app -> group.isLocked(lost, app))) {
                assertThat(left.outcome()).isEqualTo(Outcome.OPEN);
                assertThat(left.clusters())
                        .filteredOn(each -> each.cluster().equals(lost))
                        .singleElement()
                        .extracting(ReleaseResult.ClusterResult::ended)
                        .isEqualTo(ReleaseResult.Ended.UNREACHABLE);
            }
            if (group.members().stream().noneMatch(app -> group.isLocked(kept, app))) {
                String version = rig.pods(kept, group.members().get(0) + ":v2") > 0 ? "v2" : "v1";
                deleteLeases(kept);
                group.assertAll(kept, version);
                return;
            }
            group.stopOrderChecks();
            ControllerProcess second = new ControllerProcess();
            ReleaseResult result = rig.end(
                    rollsBack
                            ? rollBack(second, List.of(kept), List.of(lost))
                            : rig.start(second, spec.without(List.of(lost))));
            rig.ports.get(kept).heal();
            rig.time.advance(Duration.ofMinutes(2));

            assertThat(result.outcome()).isEqualTo(rollsBack ? Outcome.ROLLED_BACK : Outcome.RELEASED);
            deleteLeases(kept);
            group.assertAll(kept, rollsBack ? "v1" : "v2");
        }

        private void deleteLeases(String cluster) {
            rig.leases(cluster).forEach(lease -> rig.servers
                    .get(cluster)
                    .delete(Rig.OWNER, Kind.LEASE, Rig.NS, lease.getMetadata().getName(), DeleteOptions.BACKGROUND));
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private void judge() {
            String app = any(group.members());
            String cluster = any(group.clusters);
            boolean failsEarly = random.nextBoolean();
            steps.add("in " + app + " " + cluster);
            if (failure == Failure.NEVER_READY) {
                rig.images.get(cluster).set(app + ":v2", ImageBehaviour.NORMAL.neverReady());
            }
            rig.judge = batch -> {
                boolean fails = failure == Failure.CHECK
                        && (failsEarly || batch.batch() == batch.batches())
                        && batch.places().stream()
                                .anyMatch(each -> each.cluster().equals(cluster)
                                        && each.stable().equals(app));
                hasRejected |= fails;
                batch.places().stream()
                        .filter(each -> batch.batch() == 1 && rig.pods(each.cluster(), each.stable() + ":v2") > 1)
                        .forEach(each -> group.violations.add(each.stable() + " is ahead of the first check"));
                CompletableFuture<Verdict> later = new CompletableFuture<>();
                rig.time.after(
                        Duration.ofSeconds(random.nextInt(10)),
                        () -> later.complete(fails ? new Verdict.Rejected("errors") : new Verdict.Passed()));
                return later;
            };
        }

        private void injectFaults(String cluster) {
            FaultyCluster port = rig.ports.get(cluster);
            if (random.nextInt(4) == 0) {
                steps.add("API errors in " + cluster);
                port.start(Fault.always(Fault.WRITES, Fault.serverError()).withProbability(0.05));
                port.start(Fault.always(Fault.WRITES, Fault.conflict()).withProbability(0.05));
            }
            if (random.nextInt(4) == 0) {
                steps.add("slow controllers in " + cluster);
                SplittableRandom delays = random.split();
                rig.servers.get(cluster).caches().lag(Kind.DEPLOYMENT, () -> Duration.ofMillis(delays.nextInt(2000)));
            }
            if (random.nextInt(4) == 0) {
                Duration start = Duration.ofMillis(random.nextInt(150_000));
                steps.add("outage of " + cluster + " after " + start);
                rig.time.after(start, port::down);
                rig.time.after(start.plusSeconds(10 + random.nextInt(150)), port::up);
            }
        }

        private void later(Command command, Duration delay) {
            steps.add(command + " after " + delay);
            rig.time.after(delay, () -> {
                if (command == Command.PROMOTE_NOW) {
                    group.clusters.forEach(cluster ->
                            group.members().forEach(app -> rig.invariants.permit(cluster, app, Integer.MAX_VALUE)));
                }
                current.command(command, "alice");
            });
        }

        private ReleaseResult release(ReleaseSpec spec) {
            Duration delay = Duration.ofMillis(random.nextInt(150_000));
            switch (failure) {
                case ROLLBACK_COMMAND -> later(Command.ROLL_BACK_NOW, delay);
                case PROMOTE_COMMAND -> later(Command.PROMOTE_NOW, delay);
                case PAUSE_AND_RESUME -> {
                    later(Command.PAUSE, delay);
                    IntStream.of(1, 10, 30).forEach(minutes -> later(Command.RESUME, delay.plusMinutes(minutes)));
                }
                default -> steps.add("no command");
            }
            int kills = failure == Failure.ROLLBACK_BY_OTHER_PROCESS ? 1 : random.nextInt(3);
            for (int run = 0; ; run++) {
                ControllerProcess process = new ControllerProcess();
                if (run < kills) {
                    int write = 1 + random.nextInt(45 * group.members().size() * group.clusters.size() / kills);
                    steps.add("kill at write " + write);
                    process.dieAt(
                            call -> call.write() && !call.kind().equals(Kind.LEASE),
                            write,
                            CrashPoint.values()[random.nextInt(2)]);
                }
                current = run > 0 && failure == Failure.ROLLBACK_BY_OTHER_PROCESS && group.isAnyLocked()
                        ? rollBack(process, group.clusters, List.of())
                        : rig.start(process, spec);
                rig.until(() -> current.result().isDone() || !process.alive());
                if (process.alive()) {
                    return afterOutage(current.result().join());
                }
                steps.add("died");
                rig.time.advance(Duration.ofSeconds(group.isAnyLocked() ? random.nextInt(60) : 300));
            }
        }

        /** A run that is stopped before it reaches a cluster must list it as open. The user then rolls back. */
        private ReleaseResult afterOutage(ReleaseResult result) {
            if (result.outcome() != Outcome.REFUSED || !group.isAnyLocked()) {
                return result;
            }
            assertThat(result.clusters())
                    .filteredOn(each -> each.ended() == ReleaseResult.Ended.UNREACHABLE)
                    .extracting(ReleaseResult.ClusterResult::cluster)
                    .containsAll(group.clusters.stream()
                            .filter(cluster -> group.members().stream().anyMatch(app -> group.isLocked(cluster, app)))
                            .toList());
            steps.add("stopped during the outage");
            return rig.end(rollBack(new ControllerProcess(), group.clusters, List.of()));
        }

        /** Takes the group over as {@code grey rollback} does, through any locked member. */
        private Release rollBack(ControllerProcess process, List<String> clusters, List<String> without) {
            rig.until(() -> clusters.stream()
                    .allMatch(cluster -> !rig.ports.get(cluster).isDown()));
            String app = any(group.members().stream()
                    .filter(each -> clusters.stream().anyMatch(cluster -> group.isLocked(cluster, each)))
                    .toList());
            ReleaseSpec like = rig.specs(app, Rig.rest()).build().without(without);
            CompletableFuture<Optional<InterruptedGroup>> found = InterruptedGroup.find(rig.fleet(process), like);
            rig.until(found::isDone);
            ReleaseEngine engine = rig.createEngine(process);
            if (found.join().isPresent()) {
                return engine.rollBackGroup(
                        found.join().get().release(), found.join().get().spec(), rig);
            }
            // The process died before it wrote any release record, so each member needs its own command.
            assertThat(rig.checks).isEmpty();
            Release single = engine.rollBack(like, rig);
            rig.end(single);
            boolean hasMore = clusters.stream()
                    .anyMatch(cluster -> group.members().stream().anyMatch(each -> group.isLocked(cluster, each)));
            return hasMore ? rollBack(process, clusters, without) : single;
        }
    }
}
