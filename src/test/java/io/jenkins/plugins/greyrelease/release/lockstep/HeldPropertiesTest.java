package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.A;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.B;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.autoscaler;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.configMap;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.deployment;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.route;
import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.secret;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess.CrashPoint;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Releases random changes through Helm, scripts and GitOps. Checks, pods, commands and agents fail, processes crash,
 * and controllers lag. In addition to the invariants of every release, including {@code HoldInvariant}, these must
 * hold:
 *
 * <ul>
 *   <li>Every cluster ends on one version of all Deployments, without a hold, and no new pod was started twice.
 *   <li>The cluster equals Helm's manifest, unless the result lists it as open.
 *   <li>Without a crash, each command runs at most once in each cluster.
 *   <li>With GitOps, the release never writes a Deployment's replica count or pod template.
 *   <li>The neighbour's objects are never written, and no value of a Secret is logged.
 * </ul>
 *
 * <p>To run other seeds, set {@code grey.heldSeeds} and {@code grey.firstHeldSeed}.
 */
class HeldPropertiesTest {

    private static final String PASSWORD = "correct-horse";

    private enum Failure {
        NONE,
        CHECK,
        WORKER,
        COMMAND,
        CHECK_WITHOUT_AGENT,
        ROLLBACK_COMMAND,
        ROLLBACK_BY_OTHER_PROCESS,
        LATE_PODS
    }

    static LongStream seeds() {
        long first = Long.getLong("grey.firstHeldSeed", 0);
        return LongStream.range(first, first + Long.getLong("grey.heldSeeds", 100));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void releaseEndsOnExactlyOneVersion(long seed) {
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
        private final HeldRig held;
        private final ManifestsRig shop;
        private final Rig rig;
        private final Failure failure;
        private final int carts;
        private final int workers;
        private final boolean workerChanges;
        private final boolean followsGit;
        private final List<String> steps = new ArrayList<>();
        private final List<String> drift = new ArrayList<>();
        private boolean hasCrashed;
        private Release current;

        Trial(long seed) {
            random = new SplittableRandom(seed);
            clusters = random.nextBoolean() ? List.of(A) : List.of(A, B);
            held = new HeldRig(seed, DeployTool.Type.values()[random.nextInt(4) % 3], clusters.toArray(String[]::new));
            shop = held.shop;
            rig = held.rig;
            followsGit = held.tool == DeployTool.Type.GITOPS;
            failure = Failure.values()[random.nextInt(10) % Failure.values().length];
            carts = 1 + random.nextInt(5);
            workers = 1 + random.nextInt(3);
            workerChanges = failure == Failure.WORKER || random.nextInt(3) > 0;
            steps.add(held.tool + " " + failure + " " + clusters + " " + carts + "+" + workers);
        }

        private boolean oneIn(int cases, String step) {
            return random.nextInt(cases) == 0 && steps.add(step);
        }

        void run() {
            ReleaseSpec spec = prepare();
            prepareFailure();
            shop.injectFaults(random, steps);
            ReleaseResult result = release(spec);
            rig.ports.values().forEach(FaultyCluster::heal);
            rig.settled();
            assertThat(shop.written).noneMatch(each -> each.contains("neighbour"));
            assertThat(String.join("\n", rig.log)).doesNotContain(PASSWORD);
            assertThat(drift).isEmpty();
            // A rollback that comes too late finds no release in progress.
            boolean isNew = result.outcome() == Outcome.RELEASED
                    || result.outcome() == Outcome.REFUSED && rig.pods(A, "cart:v2") > 0;
            assertThat(failure)
                    .isNotIn(
                            isNew
                                    ? List.of(Failure.CHECK, Failure.WORKER, Failure.CHECK_WITHOUT_AGENT)
                                    : List.of(Failure.NONE));
            clusters.forEach(cluster -> assertEnded(cluster, isNew, result));
            if (!hasCrashed) {
                assertThat(held.commands).doesNotHaveDuplicates();
            }
            if (isNew && !followsGit && !steps.contains("no history")) {
                steps.add("rollback step");
                ReleaseResult back = shop.run(rig.specs("cart", Rig.rest()).earlier());
                assertThat(back.outcome()).isEqualTo(Outcome.RELEASED);
                clusters.forEach(cluster -> assertEnded(cluster, false, back));
            }
        }

        private ReleaseSpec prepare() {
            shop.put(deployment("cart", carts, "v1", "settings-1"))
                    .put(deployment("worker", workers, "v1", "shared"))
                    .put(configMap("shared", "beta: 'off'"))
                    .put(secret("db", "old-" + PASSWORD));
            boolean hasTraffic = !followsGit && oneIn(4, "traffic");
            if (hasTraffic) {
                shop.put(route("cart", "/", "cart"));
            }
            if (oneIn(4, "autoscaler")) {
                shop.put(autoscaler("cart", carts, 20));
            }
            if (oneIn(5, "no history")) {
                held.replace("deployment/cart", "replicas:", "revisionHistoryLimit: 0, replicas:");
            }
            held.install().toVersion2();
            shop.put(secret("db", "new-" + PASSWORD));
            if (!workerChanges) {
                held.replace("deployment/worker", ":v2", ":v1");
            }
            if (oneIn(3, "random annotation")) {
                held.replace("deployment/cart", "team: shop}", "team: shop}, annotations: {roll: RANDOM}");
            }
            held.acceptsSharedConfig = oneIn(3, "shared configuration");
            if (held.acceptsSharedConfig) {
                held.replace("configmap/shared", "off", "on");
            }
            held.sharesGitPath = followsGit && oneIn(2, "shared path");
            held.syncDelay = Duration.ofSeconds(random.nextInt(90));
            return held.specs()
                    .spread(oneIn(3, "even") ? Spread.EVEN : Spread.SEQUENCE)
                    .traffic(hasTraffic ? TrafficPolicy.of(true, List.of(), List.of()) : TrafficPolicy.DEFAULT)
                    .build();
        }

        private void prepareFailure() {
            String failing = clusters.get(random.nextInt(clusters.size()));
            if (failure == Failure.CHECK || failure == Failure.CHECK_WITHOUT_AGENT) {
                shop.failCheck(failing, 1);
                rig.judge = rig.judge.andThen(verdict -> verdict.whenComplete(
                        (given, error) -> held.hasAgent &= given.good() || failure == Failure.CHECK));
            } else if (failure == Failure.WORKER) {
                rig.breakImage(failing, "worker:v2");
            } else if (failure == Failure.COMMAND) {
                held.once.put(failing + " apply", () -> failHalfway(failing));
            }
            AtomicInteger writes = new AtomicInteger(random.nextInt(45 * clusters.size()));
            rig.servers.forEach((cluster, server) -> server.observe(change -> {
                if (!ReleaseLabels.MANAGER.equals(change.who())
                        || !(change.object() instanceof Deployment || change.object() instanceof ReplicaSet)) {
                    return;
                }
                if (writes.getAndDecrement() == 0 && !steps.contains("rollback step")) {
                    rig.time.execute(() -> disturb(cluster));
                }
                if (followsGit
                        && change.before() instanceof Deployment before
                        && change.after() instanceof Deployment after
                        && !Workloads.isCanary(after)
                        && !before.getSpec()
                                .edit()
                                .withPaused(null)
                                .build()
                                .equals(after.getSpec().edit().withPaused(null).build())) {
                    drift.add(cluster + " " + Workloads.named(after));
                }
            }));
        }

        private void disturb(String cluster) {
            if (failure == Failure.ROLLBACK_COMMAND) {
                current.command(Release.Command.ROLL_BACK_NOW, "an operator");
            } else if (failure == Failure.LATE_PODS) {
                rig.replacePods(cluster, "cart:v2");
            }
        }

        private CompletableFuture<Void> failHalfway(String cluster) {
            if (held.tool == DeployTool.Type.HELM) {
                held.startHelm(cluster, held.render());
            } else {
                held.runScript("apply", Map.of("GREY_CLUSTER", cluster));
            }
            if (oneIn(2, "killed")) {
                hasCrashed = true;
                throw DeployException.lost("the agent disconnected");
            }
            throw held.tool == DeployTool.Type.HELM
                    ? held.helm(cluster).fail("a hook failed")
                    : DeployException.failed("exit code 1");
        }

        private ReleaseResult release(ReleaseSpec spec) {
            boolean isAbandoned = failure == Failure.ROLLBACK_BY_OTHER_PROCESS;
            for (int crashes = isAbandoned ? 1 : random.nextInt(3); ; crashes--) {
                ControllerProcess process = new ControllerProcess();
                if (crashes > 0) {
                    process.dieAt(
                            call -> call.write() && !call.kind().equals(Kind.LEASE),
                            1 + random.nextInt(random.nextInt(3) == 0 ? 30 : 80 * clusters.size()),
                            random.nextBoolean() ? CrashPoint.BEFORE : CrashPoint.AFTER);
                }
                current = isAbandoned && crashes == 0
                        ? rig.createEngine(process)
                                .rollBack(rig.specs("cart", Rig.rest()).build(), rig)
                        : rig.start(process, spec);
                await(process);
                if (process.alive()) {
                    return current.result().join();
                }
                hasCrashed = true;
                steps.add("crash at "
                        + process.calls().get(process.calls().size() - 1).describe());
            }
        }

        /** If the release cannot revert the commit itself, it asks a user to. */
        private void await(ControllerProcess process) {
            BooleanSupplier isOver = () -> current.result().isDone() || !process.alive();
            boolean lacksUndo = followsGit
                    && (failure == Failure.CHECK_WITHOUT_AGENT || failure == Failure.ROLLBACK_BY_OTHER_PROCESS);
            rig.until(() -> isOver.getAsBoolean() || lacksUndo && rig.hasLogged("restore the old version in Git"));
            if (!isOver.getAsBoolean()) {
                clusters.forEach(cluster -> held.runScript("undo", Map.of("GREY_CLUSTER", cluster)));
                rig.until(isOver);
            }
        }

        private void assertEnded(String cluster, boolean isNew, ReleaseResult result) {
            rig.assertClean(cluster, "cart", isNew ? "cart:v2" : "cart:v1", carts);
            rig.assertClean(cluster, "worker", isNew && workerChanges ? "worker:v2" : "worker:v1", workers);
            boolean mayHaveRestarted = failure == Failure.LATE_PODS || hasCrashed && failure != Failure.NONE;
            if (isNew && !mayHaveRestarted) {
                assertThat(shop.podsCreated).containsEntry(cluster + "/cart", carts);
                assertThat(shop.podsCreated.getOrDefault(cluster + "/worker", 0))
                        .isEqualTo(workerChanges ? workers : 0);
            }
            boolean isOpen =
                    result.clusters().stream().anyMatch(each -> each.cluster().equals(cluster) && each.open());
            if (held.tool == DeployTool.Type.HELM && held.hasAgent) {
                assertThat(isOpen).isFalse();
                // If a process dies before its sweep, the sweep waits for the next release that starts in the cluster.
                boolean isSwept = !hasCrashed
                        || result.clusters().stream()
                                .anyMatch(each -> each.cluster().equals(cluster));
                held.assertEqualsHelm(cluster, isSwept);
            } else if (held.tool == DeployTool.Type.HELM && !hasCrashed) {
                assertThat(isOpen).isEqualTo(held.commands.contains(cluster + " apply"));
            }
        }
    }
}
