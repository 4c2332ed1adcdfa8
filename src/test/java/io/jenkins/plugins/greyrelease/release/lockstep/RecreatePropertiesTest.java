package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.autoscaler;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.configMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.lockstep.RecreateRig.Obstacle;
import io.jenkins.plugins.greyrelease.release.lockstep.RecreateRig.Source;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Releases Deployments that cannot run two versions, alone and beside others. Checks, pods and agents fail, processes
 * crash, and controllers lag. In addition to the invariants of every release, these must hold:
 *
 * <ul>
 *   <li>Pods of two versions of such a Deployment never exist at the same time. Terminating pods count.
 *   <li>Each of its pods is replaced at most once in each direction, and only in a cluster whose turn has come.
 *   <li>Every check sees only its new pods, and the other Deployments in their batches.
 *   <li>While no process runs the release, the Deployment has all its pods.
 *   <li>Every cluster ends on one version, with the owner's strategy, replicas and history limit.
 *   <li>A rollback needs neither an agent nor a ready pod, and leaves no revision of the rejected version.
 *   <li>The neighbour's objects are never written.
 * </ul>
 *
 * <p>To run other seeds, set {@code grey.recreateSeeds} and {@code grey.firstRecreateSeed}.
 */
class RecreatePropertiesTest {

    private enum Failure {
        NONE,
        CHECK,
        NEVER_READY,
        CHECK_WITHOUT_AGENT,
        ROLLBACK_COMMAND,
        ROLLBACK_BY_OTHER_PROCESS
    }

    static LongStream seeds() {
        long first = Long.getLong("grey.firstRecreateSeed", 0);
        return LongStream.range(first, first + Long.getLong("grey.recreateSeeds", 120));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void twoVersionsNeverRunTogether(long seed) {
        Trial trial = new Trial(seed);
        try {
            trial.run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + " " + trial.steps + ": " + e.getMessage() + "\n" + trial.rig.tail(), e);
        }
    }

    private static final class Trial {
        private final SplittableRandom random;
        private final List<String> clusters;
        private final RecreateRig fleet;
        private final Rig rig;
        private final Failure failure;
        private final Map<String, Integer> replicas = new TreeMap<>();
        private final List<String> steps = new ArrayList<>();
        private final List<String> badChecks = new ArrayList<>();
        private final Set<String> open = new HashSet<>();
        private boolean hasHistory;
        private Release current;

        Trial(long seed) {
            random = new SplittableRandom(seed);
            clusters = random.nextBoolean() ? List.of(A) : List.of(A, B);
            fleet = new RecreateRig(seed, Source.values()[random.nextInt(4)], clusters.toArray(String[]::new));
            rig = fleet.rig;
            failure = Failure.values()[random.nextInt(8) % Failure.values().length];
            steps.add(fleet.source + " " + failure + " " + clusters);
        }

        private boolean oneIn(int cases, String step) {
            return random.nextInt(cases) == 0 && steps.add(step);
        }

        void run() {
            prepare();
            ReleaseSpec spec = fleet.specs().build();
            Map<String, String> before = fleet.shop.state(A);
            prepareFailure();
            fleet.shop.injectFaults(random, steps);

            ReleaseResult result = release(spec);
            rig.ports.values().forEach(FaultyCluster::heal);
            rig.settled();

            result.clusters().stream()
                    .filter(ReleaseResult.ClusterResult::open)
                    .forEach(each -> open.add(each.cluster()));
            if (failure == Failure.ROLLBACK_BY_OTHER_PROCESS) {
                clusters.stream()
                        .filter(name -> result.clusters().stream()
                                .noneMatch(each -> each.cluster().equals(name)))
                        .forEach(this::deleteLeases);
            }
            // A rollback that comes too late finds no release in progress.
            boolean isNew = result.outcome() == Outcome.RELEASED
                    || result.outcome() == Outcome.REFUSED && rig.pods(A, "cart:v2") > 0;
            assertThat(failure)
                    .as(result.reason())
                    .isNotIn(
                            isNew
                                    ? List.of(Failure.CHECK, Failure.NEVER_READY, Failure.CHECK_WITHOUT_AGENT)
                                    : List.of(Failure.NONE));
            assertThat(badChecks).isEmpty();
            clusters.forEach(cluster -> assertEnded(cluster, isNew));
            if (isNew && hasHistory) {
                steps.add("rollback step");
                rig.judge = batch -> CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Passed());
                assertThat(fleet.rollBack().outcome()).isEqualTo(Outcome.RELEASED);
                clusters.forEach(cluster -> assertEnded(cluster, false));
            }
            assertThat(fleet.shop.written).noneMatch(each -> each.contains("neighbour"));
            if (!isNew && fleet.held.hasAgent && fleet.source != Source.HELM) {
                replicas.keySet().forEach(app -> assertThat(fleet.shop.state(A).get("deployment/" + app))
                        .isEqualTo(before.get("deployment/" + app)));
            }
        }

        /** Another process rolls back only the clusters that were locked. A Lease in the next cluster just expires. */
        private void deleteLeases(String cluster) {
            rig.leases(cluster).forEach(lease -> rig.servers
                    .get(cluster)
                    .delete(Rig.OWNER, Kind.LEASE, Rig.NS, lease.getMetadata().getName(), DeleteOptions.BACKGROUND));
        }

        private void prepare() {
            // A script's new strategy cannot be known in advance, and an image cannot bring one.
            int kinds = fleet.source == Source.IMAGE || fleet.source == Source.SCRIPT ? 3 : 4;
            String chosen = fleet.source == Source.IMAGE || random.nextBoolean() ? "cart" : "worker";
            // Without a history, a finished cluster has the old template only in the journal of a deploy tool.
            boolean mayRevert = failure == Failure.ROLLBACK_COMMAND
                    || failure == Failure.ROLLBACK_BY_OTHER_PROCESS
                    || failure != Failure.NONE && clusters.size() > 1;
            hasHistory = mayRevert && (fleet.source == Source.IMAGE || fleet.source == Source.MANIFESTS)
                    || !oneIn(3, "no history");
            for (String app : fleet.source == Source.IMAGE ? List.of("cart") : List.of("cart", "worker")) {
                replicas.put(app, 1 + random.nextInt(4));
                fleet.with(
                        app, replicas.get(app), Obstacle.values()[random.nextInt(app.equals(chosen) ? 1 : 0, kinds)]);
                fleet.held.replace(
                        "deployment/" + app,
                        "replicas:",
                        hasHistory ? "replicas:" : "revisionHistoryLimit: 0, replicas:");
            }
            steps.add(replicas + " " + fleet.obstacles);
            if (oneIn(4, "autoscaler")) {
                fleet.shop.put(autoscaler("cart", replicas.get("cart"), 20));
            }
            fleet.held.acceptsSharedConfig = fleet.source != Source.IMAGE && oneIn(3, "shared configuration");
            fleet.install();
            if (fleet.held.acceptsSharedConfig) {
                fleet.shop.put(configMap("settings-1", "level: changed"));
            }
        }

        private void prepareFailure() {
            String failing = clusters.get(random.nextInt(clusters.size()));
            rig.judge = batch -> {
                String cluster = batch.places().get(0).cluster();
                inspect(batch, cluster);
                boolean fails =
                        cluster.equals(failing) && (failure == Failure.CHECK || failure == Failure.CHECK_WITHOUT_AGENT);
                fleet.held.hasAgent &= !fails || failure == Failure.CHECK;
                return CompletableFuture.completedFuture(
                        fails ? new ReleaseHooks.Verdict.Rejected("errors") : new ReleaseHooks.Verdict.Passed());
            };
            if (failure == Failure.NEVER_READY) {
                rig.breakImage(failing, (fleet.recreates("cart") ? "cart" : "worker") + ":v2");
            }
            AtomicInteger writes = new AtomicInteger(random.nextInt(15 * clusters.size()));
            rig.servers
                    .values()
                    .forEach(server -> server.observe(change -> {
                        if (failure == Failure.ROLLBACK_COMMAND
                                && ReleaseLabels.MANAGER.equals(change.who())
                                && change.object() instanceof Deployment
                                && writes.getAndDecrement() == 0
                                && !steps.contains("rollback step")) {
                            rig.time.execute(() -> current.command(Release.Command.ROLL_BACK_NOW, "an operator"));
                        }
                    }));
        }

        private void inspect(BatchReport batch, String cluster) {
            replicas.forEach((app, pods) -> {
                boolean isWhole = fleet.recreates(app);
                long updated = rig.pods(cluster, app + ":v2");
                boolean isEarly = !isWhole && batch.batch() == 1 && batch.batches() > 1 && pods > 1 && updated == pods;
                if (isEarly
                        || isWhole
                                && (updated != pods
                                        || !fleet.pods(cluster, app).stream().allMatch(PodState::ready))) {
                    badChecks.add(app + " has " + updated + " new pods in " + batch);
                }
            });
            if (releases() == 1 && cluster.equals(A) && fleet.started.stream().anyMatch(each -> each.startsWith(B))) {
                badChecks.add(B + " has started before " + batch);
            }
        }

        private ReleaseResult release(ReleaseSpec spec) {
            boolean isAbandoned = failure == Failure.ROLLBACK_BY_OTHER_PROCESS;
            for (int crashes = isAbandoned ? 1 : random.nextInt(4); ; crashes--) {
                ControllerProcess process = new ControllerProcess();
                if (crashes > 0) {
                    process.dieAt(
                            call -> call.write() && !call.kind().equals(Kind.LEASE),
                            1 + random.nextInt((fleet.source == Source.IMAGE ? 15 : 40) * clusters.size()),
                            random.nextBoolean() ? CrashPoint.BEFORE : CrashPoint.AFTER);
                }
                current = isAbandoned && crashes == 0
                        ? rig.createEngine(process)
                                .rollBack(rig.specs("cart", Rig.rest()).build(), rig)
                        : rig.start(process, spec);
                rig.until(() -> current.result().isDone() || !process.alive());
                if (process.alive()) {
                    return current.result().join();
                }
                steps.add("crash at "
                        + process.calls().get(process.calls().size() - 1).describe());

                if (random.nextBoolean()) {
                    rig.settled();
                    clusters.forEach(cluster -> replicas.keySet().stream()
                            .filter(fleet::recreates)
                            .forEach(app -> assertThat(fleet.pods(cluster, app)).hasSize(replicas.get(app))));
                }
            }
        }

        /** If a process crashes at the very end of a rollback, the next process starts another release. */
        private int releases() {
            return (int) rig.log.stream()
                    .filter(line -> line.contains(" STARTED ") && !line.contains("rollback to"))
                    .count();
        }

        private void assertEnded(String cluster, boolean isNew) {
            assertThat(fleet.overlaps).isEmpty();
            replicas.forEach((app, pods) -> {
                rig.assertClean(cluster, app, app + (isNew ? ":v2" : ":v1"), pods);
                if (fleet.recreates(app)) {
                    for (String image : List.of(app + ":v1", app + ":v2")) {
                        assertThat(Collections.frequency(fleet.started, cluster + " " + image))
                                .as(image)
                                .isLessThanOrEqualTo(pods * releases());
                    }
                    assertSettings(cluster, app, isNew);
                }
            });
            if (fleet.source == Source.HELM && isClosed(cluster)) {
                fleet.held.assertEqualsHelm(cluster, false);
            }
        }

        /**
         * Whether the deploy tool has restored its objects too. A crash can lose the result that lists an open cluster.
         */
        private boolean isClosed(String cluster) {
            return fleet.held.hasAgent && !open.contains(cluster);
        }

        private void assertSettings(String cluster, String app, boolean isNew) {
            Obstacle obstacle = fleet.obstacles.get(app);
            // Only Helm can restore the fields that Helm has changed.
            if (obstacle != Obstacle.NEW_STRATEGY || isClosed(cluster)) {
                boolean rolls = obstacle == Obstacle.VOLUME || obstacle == Obstacle.NEW_STRATEGY && !isNew;
                assertThat(fleet.shop.field(
                                cluster, Kind.DEPLOYMENT, app, "/spec/strategy/rollingUpdate/maxUnavailable"))
                        .isEqualTo(rolls ? "10%" : "");
            }
            assertThat(rig.stable(cluster, app).getSpec().getRevisionHistoryLimit())
                    .isEqualTo(hasHistory ? 10 : 0);
            if (!isNew
                    && clusters.size() == 1
                    && !steps.contains("rollback step")
                    && failure != Failure.ROLLBACK_COMMAND
                    && failure != Failure.ROLLBACK_BY_OTHER_PROCESS) {
                assertThat(rig.servers.get(cluster).list(Kind.REPLICA_SET, Rig.NS, null))
                        .noneMatch(set -> set.getSpec().getTemplate().toString().contains(app + ":v2"));
            }
        }
    }
}
