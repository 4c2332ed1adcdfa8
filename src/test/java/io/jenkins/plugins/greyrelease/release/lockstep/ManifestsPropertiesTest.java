package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.autoscaler;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.configMap;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.deployment;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.secret;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Releases random changes to a set of manifests, with failing checks, failing pods, API errors, slow controllers,
 * crashes, delayed writes and edits by users. In addition to the invariants of every release, these must hold:
 *
 * <ul>
 *   <li>When a check runs, every changed Deployment has new pods, but no larger share than the app.
 *   <li>After a success, the cluster equals the manifests, and no pod was started twice.
 *   <li>After a rollback, every object is as it was before, except for what a user has edited.
 *   <li>The neighbour's objects are never written, and no value of a Secret is logged.
 * </ul>
 *
 * <p>To run other seeds, set {@code grey.manifestSeeds} and {@code grey.firstManifestSeed}.
 */
class ManifestsPropertiesTest {
    private static final String PASSWORD = "correct-horse";

    private enum Trouble {
        NONE,
        CHECK_FAILS,
        WORKER_FAILS,
        ROLLED_BACK_BY_USER
    }

    static LongStream seeds() {
        long first = Long.getLong("grey.firstManifestSeed", 0);
        return LongStream.range(first, first + Long.getLong("grey.manifestSeeds", 60));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void releaseEndsOnExactlyOneVersionOfAllObjects(long seed) {
        Trial trial = new Trial(seed);
        try {
            trial.run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + " (" + trial + "): " + e.getMessage() + "\n" + trial.rig.tail(), e);
        }
    }

    private static final class Trial {
        private final SplittableRandom random;
        private final List<String> clusters;
        private final ManifestsRig shop;
        private final Rig rig;
        private final Trouble trouble;
        private final int carts;
        private final int workers;
        private final boolean isAutoscaled;
        private final Map<String, Map<String, String>> before = new TreeMap<>();
        private final List<String> steps = new ArrayList<>();
        private boolean workerChanges;
        private boolean wasEdited;

        Trial(long seed) {
            random = new SplittableRandom(seed);
            clusters = random.nextBoolean() ? List.of(A) : List.of(A, B);
            shop = new ManifestsRig(seed, clusters.toArray(String[]::new));
            rig = shop.rig;
            trouble = Trouble.values()[random.nextInt(Trouble.values().length)];
            carts = 1 + random.nextInt(5);
            workers = 1 + random.nextInt(5);
            isAutoscaled = random.nextInt(4) == 0;
        }

        void run() {
            shop.put(deployment("cart", carts, "v1", "settings-1"))
                    .put(deployment("worker", workers, "v1", "settings-1"))
                    .put(configMap("flags", "beta: 'off', old: x"))
                    .put(secret("db", "old-" + PASSWORD));
            if (isAutoscaled) {
                shop.put(autoscaler("worker", workers, 20));
            }
            shop.install();
            clusters.forEach(cluster -> before.put(cluster, shop.state(cluster)));
            changeManifests();
            ReleaseSpec spec = shop.specs(false)
                    .spread(random.nextBoolean() ? Spread.SEQUENCE : Spread.EVEN)
                    .progressDeadline(Duration.ofMinutes(2))
                    .build();
            ReleaseResult result = release(spec);
            rig.ports.values().forEach(FaultyCluster::heal);
            rig.settled();
            assertThat(shop.written).noneMatch(each -> each.contains("neighbour"));
            assertThat(String.join("\n", rig.log)).doesNotContain(PASSWORD).doesNotContain(encoded("new-" + PASSWORD));
            // A rollback that comes too late finds no release in progress.
            boolean isNew = !shop.state(A).equals(before.get(A));
            if (result.outcome() == Outcome.RELEASED || result.outcome() == Outcome.REFUSED && isNew) {
                assertThat(trouble).isIn(Trouble.NONE, Trouble.ROLLED_BACK_BY_USER);
                assertReleased();
                assertRollbackStepRestores();
            } else {
                assertThat(trouble).isNotEqualTo(Trouble.NONE);
                assertThat(result.outcome()).isIn(Outcome.ROLLED_BACK, Outcome.REFUSED);
                clusters.forEach(this::assertRolledBack);
            }
        }

        private void changeManifests() {
            String settings = random.nextBoolean() ? "settings-1" : "settings-2";
            workerChanges = trouble == Trouble.WORKER_FAILS || random.nextBoolean();
            shop.put(configMap(settings, settings.endsWith("1") ? "level: info" : "level: debug"))
                    .put(deployment("cart", carts, random.nextInt(4) == 0 ? "v1" : "v2", settings))
                    .put(configMap("flags", "beta: 'on'"));
            if (workerChanges) {
                shop.put(deployment("worker", workers, "v2", settings));
            }
            if (random.nextBoolean()) {
                shop.put(secret("db", "new-" + PASSWORD)).put(service("cart", "port: 81, targetPort: http"));
            }
            if (random.nextInt(3) == 0) {
                shop.put(deployment("mailer", 1, "v2", settings)).put(service("mailer", "port: 25"));
            }
            if (isAutoscaled && random.nextBoolean()) {
                shop.put(autoscaler("worker", workers, 30));
            }
        }

        private ReleaseResult release(ReleaseSpec spec) {
            prepareTrouble();
            shop.injectFaults(random, steps);
            ControllerProcess process = new ControllerProcess();
            CrashPoint moment = random.nextBoolean() ? CrashPoint.BEFORE : CrashPoint.AFTER;
            boolean crashes = trouble == Trouble.ROLLED_BACK_BY_USER || random.nextInt(4) > 0;
            int write = 1 + random.nextInt(random.nextBoolean() ? 14 : 60 * clusters.size());
            process.dieAt(call -> crashes && call.write() && !call.kind().equals(Kind.LEASE), write, moment);
            Release first = rig.start(process, spec);
            rig.until(() -> first.result().isDone() || !process.alive());
            if (process.alive()) {
                return first.result().join();
            }
            PortCall last = process.calls().get(process.calls().size() - 1);
            steps.add("crash " + moment + " " + last.describe());
            if (trouble != Trouble.ROLLED_BACK_BY_USER && random.nextBoolean()) {
                ControllerProcess second = new ControllerProcess();
                second.dieAt(
                        call -> call.write() && !call.kind().equals(Kind.LEASE),
                        1 + random.nextInt(30),
                        CrashPoint.AFTER);
                Release resumed = rig.start(second, spec);
                rig.until(() -> resumed.result().isDone() || !second.alive());
                if (second.alive()) {
                    return resumed.result().join();
                }
                steps.add("second crash");
            }
            ReleaseResult result = rig.end(
                    trouble == Trouble.ROLLED_BACK_BY_USER
                            // This process has no manifests, like 'grey rollback'.
                            ? rig.createEngine(new ControllerProcess())
                                    .rollBack(rig.specs("cart", Rig.rest()).build(), rig)
                            : rig.rerun(spec));
            // A create has no precondition, so only a delayed update or delete is harmless.
            if (moment == CrashPoint.BEFORE && !last.verb().equals("create") && result.outcome() != Outcome.REFUSED) {
                rig.until(process.deliverLate()::isDone);
            }
            return result;
        }

        private void prepareTrouble() {
            String failing = clusters.get(random.nextInt(clusters.size()));
            if (trouble == Trouble.CHECK_FAILS) {
                shop.failCheck(failing, 1);
            } else if (trouble == Trouble.WORKER_FAILS) {
                rig.breakImage(failing, "worker:v2");
            }
            boolean edits = random.nextInt(4) == 0;
            Function<BatchReport, CompletableFuture<ReleaseHooks.Verdict>> judge = rig.judge;
            rig.judge = batch -> {
                batch.places().forEach(this::assertInLockstep);
                if (edits && !wasEdited && batch.places().get(0).cluster().equals(A)) {
                    wasEdited = true;
                    shop.edit(A, Kind.CONFIG_MAP, "flags", "{'data': {'beta': 'only-staff'}}");
                }
                return judge.apply(batch);
            };
        }

        private void assertInLockstep(BatchReport.ClusterEntry place) {
            long expected = workerChanges ? Math.max(1, workers * place.canaryPods() / carts) : 0;
            long actual = rig.pods(place.cluster(), "worker:v2");
            if (actual != expected) {
                // An exception would only fail the check, so the violation is recorded instead.
                steps.add("VIOLATION: " + actual + " new workers instead of " + expected + " in " + place.cluster());
            }
        }

        private void assertReleased() {
            for (String cluster : clusters) {
                assertThat(shop.field(cluster, Kind.CONFIG_MAP, "flags", "/data/old"))
                        .isEmpty();
                assertThat(shop.podsCreated).containsEntry(cluster + "/cart", carts);
                assertThat(shop.podsCreated.getOrDefault(cluster + "/worker", 0))
                        .isEqualTo(workerChanges ? workers : 0);
                rig.assertClean(cluster, "worker", workerChanges ? "worker:v2" : "worker:v1", workers);
                rig.invariants.ended(cluster, "cart");
            }
            assertThat(steps).noneMatch(each -> each.startsWith("VIOLATION"));
            if (!wasEdited) {
                assertThat(shop.release().reason()).contains("nothing to release");
            }
        }

        private void assertRollbackStepRestores() {
            rig.judge = batch -> CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Passed());
            assertThat(shop.run(rig.specs("cart", Rig.rest()).earlier()).outcome())
                    .isEqualTo(Outcome.RELEASED);
            for (String cluster : clusters) {
                Map<String, String> now = shop.state(cluster);
                // The rollback is a release, so it marks the objects that it writes.
                now.replaceAll(
                        (name, text) -> text.replaceAll("metadata.annotations.grey-release/applied-by=\\S+ ", ""));
                assertThat(now).containsAllEntriesOf(expectedAfterRollback(cluster));
            }
        }

        private void assertRolledBack(String cluster) {
            Map<String, String> now = shop.state(cluster);
            if (wasEdited && cluster.equals(A)) {
                assertThat(now.remove("configmap/flags")).contains("beta=only-staff");
            }
            assertThat(now).containsExactlyInAnyOrderEntriesOf(expectedAfterRollback(cluster));
            assertThat(steps).noneMatch(each -> each.startsWith("VIOLATION"));
            rig.assertClean(cluster, "cart", "cart:v1", carts);
            rig.assertClean(cluster, "worker", "worker:v1", workers);
        }

        private Map<String, String> expectedAfterRollback(String cluster) {
            Map<String, String> expected = new TreeMap<>(before.get(cluster));
            if (wasEdited && cluster.equals(A)) {
                expected.remove("configmap/flags");
            }
            return expected;
        }

        private static String encoded(String text) {
            return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String toString() {
            return trouble + " in " + clusters + ", " + carts + " carts, " + workers + " workers, " + steps;
        }
    }
}
