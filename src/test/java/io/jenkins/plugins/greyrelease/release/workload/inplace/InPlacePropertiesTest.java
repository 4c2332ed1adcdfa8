package io.jenkins.plugins.greyrelease.release.workload.inplace;

import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.RELEASED;
import static io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome.ROLLED_BACK;
import static io.jenkins.plugins.greyrelease.release.Rig.pods;
import static io.jenkins.plugins.greyrelease.release.Rig.rest;
import static io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig.A;
import static io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodeAdmin;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.SimulatedNodes;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Releases StatefulSets and DaemonSets with random sizes and batches. Checks and pods fail, processes crash, the API
 * returns errors, controllers lag, and pods and nodes come and go. In addition to {@link InPlaceInvariants}, no check
 * may see more replaced pods than its batch allows, and every cluster must end on the version of the result.
 *
 * <p>To run other seeds, set {@code grey.inPlaceSeeds} and {@code grey.firstInPlaceSeed}.
 */
class InPlacePropertiesTest {

    private enum Failure {
        NONE,
        CHECK,
        NEVER_READY,
        CRASH_LOOP,
        ROLLBACK_COMMAND,
        ROLLBACK_BY_OTHER_PROCESS
    }

    @ParameterizedTest
    @EnumSource(names = {"STATEFUL_SET", "DAEMON_SET"})
    void releaseEndsOnExactlyOneVersion(WorkloadKind kind) {
        long first = Long.getLong("grey.firstInPlaceSeed", 0);
        Map<ReleaseResult.Outcome, Integer> outcomes = new TreeMap<>();
        for (long seed = first; seed < first + Long.getLong("grey.inPlaceSeeds", 100); seed++) {
            Trial trial = new Trial(seed, kind);
            try {
                outcomes.merge(trial.run(), 1, Integer::sum);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        kind + " seed " + seed + " " + trial.steps + ": " + e.getMessage() + "\n" + trial.rig.tail(),
                        e);
            }
        }
        assertThat(outcomes.keySet()).isSubsetOf(RELEASED, ROLLED_BACK);
    }

    @ParameterizedTest
    @CsvSource({"STATEFUL_SET, true", "STATEFUL_SET, false", "DAEMON_SET, true", "DAEMON_SET, false"})
    void survivesAKillAtEveryWrite(WorkloadKind kind, boolean passes) {
        boolean hasDied = true;
        for (int write = 2; hasDied; write++) {
            InPlaceRig app = new InPlaceRig(write, kind, 3, A, B)
                    .install(kind == WorkloadKind.STATEFUL_SET ? "replicas: 3," : "", 1);
            app.check(batch -> passes || app.places(B, "v2").size() < 3);
            ControllerProcess process = new ControllerProcess();
            process.dieAt(
                    call -> call.write() && !call.kind().equals(Kind.LEASE), write / 2, CrashPoint.values()[write % 2]);
            Release first = app.rig.start(process, app.specs(pods(1), rest()).build());
            app.rig.until(() -> first.result().isDone() || !process.alive());
            hasDied = !process.alive();
            int replaced = app.replaced.size();
            app.rig.time.advance(Duration.ofMinutes(10));
            assertThat(app.replaced)
                    .as("the hold stays after write %d", write / 2)
                    .hasSizeLessThanOrEqualTo(replaced + 1);

            if (hasDied) {
                app.rig.end(app.rig.rerun(app.specs(pods(1), rest()).build()));
            }
            List.of(A, B).forEach(cluster -> app.assertRuns(cluster, passes ? "v2" : "v1"));
        }
    }

    private static final class Trial {
        private final SplittableRandom random;
        private final List<String> clusters;
        private final InPlaceRig app;
        private final Rig rig;
        private final Failure failure;
        private final int size;
        private final List<String> steps = new ArrayList<>();
        private final List<String> overexposed = new ArrayList<>();
        private Release current;
        private boolean hasRejected;

        Trial(long seed, WorkloadKind kind) {
            random = new SplittableRandom(seed);
            clusters = random.nextBoolean() ? List.of(A) : List.of(A, B);
            size = 1 + random.nextInt(6);
            app = new InPlaceRig(
                    seed, kind, kind == WorkloadKind.DAEMON_SET ? size + 1 : 3, clusters.toArray(String[]::new));
            rig = app.rig;
            failure = Failure.values()[random.nextInt(9) % Failure.values().length];
            steps.add(failure + " " + clusters + " " + size);
        }

        ReleaseResult.Outcome run() {
            ReleaseSpec spec = install();
            fail();
            clusters.forEach(this::injectFaults);
            ReleaseResult.Outcome outcome = release(spec).outcome();

            for (String cluster : clusters) {
                rig.ports.get(cluster).heal();
                app.assertUnlocked(cluster, outcome == RELEASED ? "v2" : "v1");
            }
            assertThat(overexposed).isEmpty();
            boolean isBad = failure == Failure.NEVER_READY || failure == Failure.CRASH_LOOP || hasRejected;
            assertThat(!isBad || outcome == ROLLED_BACK)
                    .as("a bad version is rolled back")
                    .isTrue();
            // A version can be the reason for a reboot, and a check needs new pods.
            boolean mayFail = hasShrunk() || steps.stream().anyMatch(step -> step.startsWith("reboot"));
            assertThat(failure != Failure.NONE || mayFail || outcome == RELEASED)
                    .as("a healthy version is released")
                    .isTrue();
            rig.time.advance(Duration.ofMinutes(5));
            clusters.forEach(cluster -> app.assertRuns(cluster, outcome == RELEASED ? "v2" : "v1"));
            return outcome;
        }

        private ReleaseSpec install() {
            boolean isStateful = app.kind == WorkloadKind.STATEFUL_SET;
            int allowed = isStateful ? 1 : 1 + random.nextInt(3);
            String fields = (isStateful
                            ? "replicas: " + size + ", ordinals: {start: " + random.nextInt(2) * 8
                                    + "}, podManagementPolicy: "
                                    + (random.nextBoolean() ? "Parallel," : "OrderedReady,")
                            : "updateStrategy: {rollingUpdate: {maxUnavailable: " + allowed + "}},")
                    + (random.nextInt(4) == 0 ? " minReadySeconds: 5," : "");
            app.install(fields, allowed);
            if (isStateful && random.nextBoolean()) {
                app.budget("team: shop", "maxUnavailable: 1");
            }
            BatchSize[] batches = List.of(new BatchSize[] {rest()}, new BatchSize[] {pods(1), rest()}, new BatchSize[] {
                        pods(1), new BatchSize.Percent(50), rest()
                    })
                    .get(random.nextInt(3));
            Spread spread = Spread.values()[random.nextInt(Spread.values().length)];
            steps.add(fields + " " + List.of(batches) + " " + spread);
            return app.specs(batches)
                    .spread(spread)
                    .soak(Duration.ofSeconds(random.nextInt(4) == 0 ? 20 : 0))
                    .workload(new WorkloadPolicy(
                            app.kind,
                            List.of(),
                            Optional.of(SimulatedNodes.RACK).filter(key -> !isStateful && random.nextBoolean()),
                            true))
                    .build();
        }

        private void fail() {
            String last = clusters.get(clusters.size() - 1);
            if (failure == Failure.NEVER_READY || failure == Failure.CRASH_LOOP) {
                rig.images
                        .get(last)
                        .set(
                                "%s:v2".formatted(app.app),
                                failure == Failure.NEVER_READY
                                        ? ImageBehaviour.NORMAL.neverReady()
                                        : ImageBehaviour.NORMAL.neverReady().crashesAfter(Duration.ofSeconds(1)));
            }
            boolean failsEarly = random.nextBoolean();
            rig.judge = report -> {
                boolean fails = false;
                for (BatchReport.ClusterEntry place : report.places()) {
                    long replaced = app.replaced.stream()
                            .filter(line -> line.startsWith(place.cluster()) && line.endsWith("v1"))
                            .count();
                    if (report.batch() == 1 && report.batches() > 1 && replaced > 1 && !hasShrunk()) {
                        overexposed.add(place.cluster() + " has replaced " + app.replaced);
                    }
                    fails |= failure == Failure.CHECK
                            && place.cluster().equals(last)
                            && (failsEarly || app.places(last, "v1").isEmpty());
                }
                hasRejected |= fails;
                ReleaseHooks.Verdict verdict =
                        fails ? new ReleaseHooks.Verdict.Rejected("errors") : new ReleaseHooks.Verdict.Passed();
                CompletableFuture<ReleaseHooks.Verdict> later = new CompletableFuture<>();
                rig.time.after(Duration.ofSeconds(random.nextInt(10)), () -> later.complete(verdict));
                return later;
            };
        }

        private boolean hasShrunk() {
            return steps.stream().anyMatch(step -> step.matches("(remove|scale).*"));
        }

        private void injectFaults(String cluster) {
            SplittableRandom delays = random.split();
            if (random.nextInt(3) == 0) {
                steps.add("API errors in " + cluster);
                rig.ports
                        .get(cluster)
                        .start(Fault.always(Fault.WRITES, Fault.serverError()).withProbability(0.1));
                rig.ports
                        .get(cluster)
                        .start(Fault.always(Fault.WRITES, Fault.conflict()).withProbability(0.1));
            }
            if (random.nextInt(3) == 0) {
                steps.add("slow controllers in " + cluster);
                rig.servers.get(cluster).caches().lag(app.kind.kind(), () -> Duration.ofMillis(delays.nextInt(3000)));
                rig.servers.get(cluster).caches().lag(Kind.POD, () -> Duration.ofMillis(delays.nextInt(3000)));
            }
            if (random.nextInt(5) == 0) {
                steps.add("stale watches in " + cluster);
                later(rig.ports.get(cluster)::stallWatches);
                rig.time.after(Duration.ofSeconds(70), rig.ports.get(cluster)::resumeWatches);
            }
        }

        /** Starts after preflight, which rejects a workload that is not at rest. */
        private void disturb(String cluster) {
            NodeAdmin nodes = app.nodes(cluster);
            String node = nodes.names().get(1 + random.nextInt(nodes.names().size() - 1));
            switch (random.nextInt(app.kind == WorkloadKind.DAEMON_SET ? 7 : 4)) {
                case 0 ->
                    later("kill a pod", () -> app.places(cluster, "v1").stream()
                            .findFirst()
                            .ifPresent(place -> app.kill(cluster, place)));
                case 1 -> {
                    if (app.kind == WorkloadKind.STATEFUL_SET) {
                        int replicas = 1 + random.nextInt(7);
                        later(
                                "scale to " + replicas,
                                () -> app.edit(cluster, "{'spec': {'replicas': " + replicas + "}}"));
                    } else {
                        later("add a node", () -> nodes.add("joined", Map.of()));
                    }
                }
                case 4 -> later("remove " + node, () -> nodes.remove(node));
                case 5 ->
                    later("reboot " + node, () -> {
                        nodes.down(node);
                        rig.time.after(Duration.ofSeconds(20), () -> nodes.back(node));
                    });
                default -> steps.add("no disturbance");
            }
        }

        private void later(String step, Runnable action) {
            steps.add(step);
            later(action);
        }

        private void later(Runnable action) {
            rig.time.after(Duration.ofMillis(random.nextInt(60_000)), action);
        }

        private ReleaseResult release(ReleaseSpec spec) {
            ControllerProcess process = new ControllerProcess();
            if (random.nextBoolean() || failure == Failure.ROLLBACK_BY_OTHER_PROCESS) {
                int write = 3 + random.nextInt(25);
                steps.add("crash at write " + write);
                process.dieAt(
                        call -> call.write() && !call.kind().equals(Kind.LEASE),
                        write,
                        CrashPoint.values()[random.nextInt(2)]);
            }
            current = rig.start(process, spec);
            rig.until(() -> current.result().isDone() || !process.alive() || isLocked());
            if (isLocked()) {
                disturb(clusters.get(0));
            }
            if (failure == Failure.ROLLBACK_COMMAND) {
                later(() -> current.command(Release.Command.ROLL_BACK_NOW, "alice"));
            }
            rig.until(() -> current.result().isDone() || !process.alive());
            if (process.alive()) {
                return current.result().join();
            }
            if (!isLocked()) {
                // The next run is a new release.
                app.replaced.clear();
            }
            rig.time.advance(Duration.ofSeconds(isLocked() ? random.nextInt(120) : 300));
            current = failure == Failure.ROLLBACK_BY_OTHER_PROCESS && isLocked()
                    ? rig.createEngine(new ControllerProcess()).rollBack(spec, rig)
                    : rig.rerun(spec);
            return rig.end(current);
        }

        private boolean isLocked() {
            return clusters.stream().anyMatch(cluster -> !Workloads.label(app.workload(cluster), ReleaseLabels.RELEASE)
                    .isEmpty());
        }
    }
}
