package io.jenkins.plugins.greyrelease.rehearsal;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.Invariants;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.WatchedApp;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ClusterFaults;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ExpectedRelease;
import io.jenkins.plugins.greyrelease.rehearsal.trace.RecordedViolation;
import io.jenkins.plugins.greyrelease.rehearsal.trace.SimulationRecorder;
import io.jenkins.plugins.greyrelease.rehearsal.trace.Trace;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Ended;
import io.jenkins.plugins.greyrelease.simulator.OffsetScheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultPlan;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSyntax;
import io.jenkins.plugins.greyrelease.step.AppName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * Runs a scenario that was generated from a seed.
 *
 * <p>All injected faults end after half an hour. After that, each release must finish and leave every cluster on either
 * the new or the old version. The release must also report the correct version for each cluster.
 *
 * <p>Everything happens on the thread that calls {@link #run}.
 */
public final class RandomRehearsal {
    private static final Duration FAULT_DURATION = Duration.ofMinutes(30);
    private static final Duration SETTLE_TIME = Duration.ofMinutes(5);

    private final RandomScenario scenario;
    private final RandomRelease first;
    private final List<String> clusters;
    private final VirtualTime time = new VirtualTime();
    private final SimulatedFleet fleet;
    private final RunRecorder recorder;
    private final Invariants invariants;
    private final List<RandomRun> runs;

    private RandomRehearsal(long seed, boolean traffic, EngineFactory engine, RehearsalProgress progress) {
        String replay = "./grey rehearse --seed " + seed + (traffic ? " --traffic" : "");
        scenario = traffic ? new RandomTraffic(seed) : RandomRelease.of(seed);
        first = scenario.releases().get(0);
        clusters = first.spec().clusters();
        SplittableRandom random = new SplittableRandom(seed).split();
        fleet = new SimulatedFleet(FleetSpec.simulated(clusters).clusters(), time, random.split());
        setUp();
        invariants = new Invariants(time, replay);
        recorder = new RunRecorder(
                time,
                new SimulationRecorder("random release generated from seed " + seed, seed, replay, time.now()),
                progress);
        RandomRun.Context context = new RandomRun.Context(time, random, fleet, recorder, invariants, progress);
        runs = scenario.releases().stream()
                .map(release -> new RandomRun(release, engine, context))
                .toList();
    }

    /**
     * Generates the scenario and runs it.
     *
     * @param seed the seed for the scenario and for all other randomness
     * @param traffic whether to generate releases that shift traffic in a namespace with several apps, instead of a
     *     plain release
     */
    public static RehearsalResult run(long seed, boolean traffic, EngineFactory engine, RehearsalProgress progress) {
        return new RandomRehearsal(seed, traffic, engine, progress).execute();
    }

    private void setUp() {
        for (String name : clusters) {
            SimulatedCluster cluster = fleet.cluster(name);
            scenario.createIn(cluster);
            for (RandomRelease release : scenario.releases()) {
                int pods = release.replicas().get(name);
                cluster.server()
                        .scale(
                                SimulatedCluster.OWNER,
                                Kind.DEPLOYMENT,
                                RandomRelease.NAMESPACE,
                                release.spec().app(),
                                pods);
            }
        }
        if (!fleet.settle(time, Duration.ofMinutes(10))) {
            throw new IllegalStateException("the app did not become ready before the release");
        }
        if (first.spec().traffic().setsRoutes()) {
            // Wait for the endpoints, which are updated shortly after the pods.
            time.advance(Duration.ofSeconds(1));
        }
    }

    private RehearsalResult execute() {
        recorder.trace().clusters(clusters);
        recorder.mark(null, Mark.Kind.NOTE, scenario.describe().get(0));
        fleet.clusters().forEach(this::watch);
        Duration origin = time.elapsed();
        FaultPlan faults = faults();
        time.after(FAULT_DURATION, faults::endAll);
        fleet.clusters().forEach(cluster -> scenario.start(cluster, time));
        recorder.sample();
        time.afterEach(recorder::sample);
        runs.get(0).start();
        runs.stream().skip(1).forEach(run -> time.after(scenario.secondStart(), run::start));
        time.runUntil(() -> allDone() || invariants.hasRunawayWrites(), origin.plus(scenario.timeLimit()));
        Duration length = recorder.at();
        if (!allDone()) {
            recorder.violations(invariants.violations());
            runs.stream()
                    .filter(run -> run.release() != null && !run.isDone() && !invariants.hasRunawayWrites())
                    .forEach(run -> violation(
                            "-",
                            "liveness",
                            "the release did not finish: " + run.release().status()));
            return result(length, "NOT_ENDED", Optional.empty());
        }
        ReleaseResult end = runs.get(0).release().result().join();
        Set<String> unreachable = unreachableClusters(end);
        time.advance(SETTLE_TIME);
        invariants.ended(unreachable);
        recorder.violations(invariants.violations());
        runs.forEach(this::checkResult);
        return result(
                length, end.outcome() == ReleaseResult.Outcome.RELEASED ? "SUCCESS" : "FAILURE", Optional.of(end));
    }

    private boolean allDone() {
        return runs.get(0).isDone() && runs.get(runs.size() - 1).isDone();
    }

    private void watch(SimulatedCluster cluster) {
        for (RandomRelease release : scenario.releases()) {
            String app = release.spec().app();
            AppWatch.of(cluster.server(), RandomRelease.NAMESPACE, app, app, time)
                    .ifPresent(watch -> recorder.watch(watch, cluster.server()));
            String maxUnavailable = release.spec().limits().maxUnavailable().orElse("0");
            invariants.watch(
                    cluster.server(), new WatchedApp(RandomRelease.NAMESPACE, app, maxUnavailable, Duration.ZERO));
        }
        if (first.spec().traffic().setsRoutes() && !first.hasBrokenImage() && !scenario.mayLoseRequests()) {
            new RandomRequests(cluster.server(), time, lost -> violation(cluster.name(), "lost-requests", lost));
        }
    }

    /**
     * Returns the clusters to exclude from the final invariant check. A rejected release does not wait for unreachable
     * clusters, so it cannot clean them up. Anything that a crashed process left in those clusters expires later.
     */
    private Set<String> unreachableClusters(ReleaseResult end) {
        return end.outcome() == ReleaseResult.Outcome.REFUSED
                ? fleet.clusters().stream()
                        .filter(cluster -> cluster.port().isDown())
                        .map(SimulatedCluster::name)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private FaultPlan faults() {
        ExpectedRelease expected = new ExpectedRelease(
                RandomRelease.NAMESPACE,
                AppName.of(RandomRelease.APP),
                clusters,
                Optional.empty(),
                Optional.of(RandomRelease.image(RandomRelease.APP, 2)),
                Optional.empty());
        List<ClusterFaults> targets = new ArrayList<>();
        fleet.clusters().forEach(cluster -> targets.add(new ClusterFaults(cluster, List.of(expected), time)));
        FaultPlan plan = new FaultPlan(new OffsetScheduler(time, time.elapsed()), targets, recorder::fault);
        plan.start(FaultSyntax.parse(first.faults(), clusters));
        return plan;
    }

    private void checkResult(RandomRun run) {
        ReleaseResult result = run.release().result().join();
        result.clusters().forEach(each -> compare(run.generated().spec().app(), each));
        if (scenario.mayStopRelease()) {
            return;
        }
        run.pauses().forEach(message -> violation("-", "liveness", "the release paused without cause: " + message));
        boolean hasCause = run.wasRejectedByCheck() || run.generated().hasBrokenImage();
        if (result.outcome() == ReleaseResult.Outcome.ROLLED_BACK && !hasCause) {
            violation("-", "liveness", "the release rolled back without cause: " + result.reason());
        }
    }

    /** Checks that the reported result for a cluster matches the version that runs in that cluster. */
    private void compare(String app, ReleaseResult.ClusterResult reported) {
        Deployment stable =
                fleet.cluster(reported.cluster()).server().get(Kind.DEPLOYMENT, RandomRelease.NAMESPACE, app);
        String image =
                stable.getSpec().getTemplate().getSpec().getContainers().get(0).getImage();
        if (!image.equals(RandomRelease.image(app, reported.ended() == Ended.NEW ? 2 : 1))) {
            violation(
                    reported.cluster(),
                    "truth",
                    "the release reported " + reported.ended() + ", but the cluster runs " + image);
        }
    }

    private void violation(String cluster, String invariant, String message) {
        recorder.trace().violation(new RecordedViolation(recorder.at(), cluster, invariant, message));
    }

    private RehearsalResult result(Duration length, String status, Optional<ReleaseResult> end) {
        end.filter(result -> !result.reason().isEmpty()).ifPresent(result -> recorder.trace()
                .failed(result.reason(), result.outcome() == ReleaseResult.Outcome.REFUSED));
        recorder.budgets();
        Trace trace = recorder.trace().finish(length, status, time.executed());
        return new RehearsalResult(trace, scenario.describe());
    }
}
