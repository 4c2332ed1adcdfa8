package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.autoscaler.AutoscaleService;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.pipeline.Pipeline;
import io.jenkins.plugins.greyrelease.pipeline.PipelineOptions;
import io.jenkins.plugins.greyrelease.pipeline.PipelineOutcome;
import io.jenkins.plugins.greyrelease.pipeline.PipelineRun;
import io.jenkins.plugins.greyrelease.pipeline.plugin.GreySteps;
import io.jenkins.plugins.greyrelease.pipeline.spi.BuildResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import io.jenkins.plugins.greyrelease.pipeline.spi.UsageError;
import io.jenkins.plugins.greyrelease.pipeline.steps.CommonSteps;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.Invariants;
import io.jenkins.plugins.greyrelease.rehearsal.scene.AssumptionSearch;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ClusterFaults;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ClusterSetup;
import io.jenkins.plugins.greyrelease.rehearsal.scene.Discovery;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ExpectedRelease;
import io.jenkins.plugins.greyrelease.rehearsal.scene.FleetPods;
import io.jenkins.plugins.greyrelease.rehearsal.scene.LoadQueries;
import io.jenkins.plugins.greyrelease.rehearsal.scene.RegistryFaultTarget;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedBuilder;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedRegistries;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedServices;
import io.jenkins.plugins.greyrelease.rehearsal.trace.AssumedAnswer;
import io.jenkins.plugins.greyrelease.rehearsal.trace.ClusterOutcome;
import io.jenkins.plugins.greyrelease.rehearsal.trace.SimulationRecorder;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.simulator.OffsetScheduler;
import io.jenkins.plugins.greyrelease.simulator.SeededIds;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultPlan;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSpec;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultSyntax;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a Jenkinsfile against simulated clusters in virtual time. The same options give the same trace.
 *
 * <p>Everything happens on the thread that calls {@link #run}.
 */
public final class Rehearsal {
    private static final Duration TIME_LIMIT = Duration.ofDays(30);
    /** How long a release is allowed to stay paused before the rehearsal abandons it. */
    private static final Duration MAX_PAUSE = Duration.ofHours(6);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(30);

    private final RehearsalOptions options;
    private final VirtualTime time = new VirtualTime();
    private final Map<String, String> contrary;
    private final List<ExpectedRelease> expectedReleases;
    private final ClusterSetup setup;
    private final RunRecorder recorder;
    private final ReleaseJournal journal;
    private final Invariants invariants;
    private final SimulatedServices fakeServices;
    private final SimulatedRegistries registries;
    private final StepRegistry steps;
    /** Measures app outages during a failover. Empty if no step moves apps to other clusters. */
    private final Optional<ServiceGaps> gaps;

    private Rehearsal(RehearsalOptions options, EngineFactory engine, RehearsalProgress progress) {
        this.options = options;
        AssumptionSearch.Result likely = AssumptionSearch.of(options.text(), options.name(), options.pipelineOptions());
        contrary = likely.contrary();
        Discovery.Found found = likely.found();

        SplittableRandom random = new SplittableRandom(options.seed());
        Optional<Manifests> manifests = options.manifests().map(path -> Manifests.load(path, found.namespace()));
        setup = ClusterSetup.create(options.fleet(), options.kubernetes(), manifests, found, time, random);
        expectedReleases = setup.found().releases();
        recorder = new RunRecorder(
                time, new SimulationRecorder(options.name(), options.seed(), options.replay(), time.now()), progress);
        journal = new ReleaseJournal(recorder);
        Set<String> moved = found.moved().stream()
                .flatMap(move -> move.namespaces().stream())
                .collect(Collectors.toSet());
        gaps = moved.isEmpty()
                ? Optional.empty()
                : Optional.of(new ServiceGaps(setup.fleet().clusters(), moved, time));
        invariants = new Invariants(time, options.replay());
        if (!moved.isEmpty()) {
            watchFailovers(moved);
        }
        Ids ids = new SeededIds(random);
        registries = new SimulatedRegistries(
                options.fleet().map(FleetSpec::registries).orElse(List.of()),
                time,
                new SeededIds(new SplittableRandom(options.seed())));
        registries.fill(setup.fleet(), setup.found());
        Releases releases = engine.create(setup.fleet().fleet(), registries.registries(), time, ids);
        fakeServices = new SimulatedServices(
                time,
                new SeededIds(new SplittableRandom(options.seed())),
                new FleetPods(setup.fleet().clusters()),
                newImages(),
                options.fleet(),
                line -> recorder.mark(null, Mark.Kind.NOTE, line));
        SimulatedBuilder builder = new SimulatedBuilder(registries::at);
        setup.fleet().clusters().forEach(cluster -> cluster.images().work("*", builder::work));
        RehearsalContext shared = new RehearsalContext(
                new Fleet(setup.fleet().fleet().members(), options.fleet().flatMap(FleetSpec::builds)),
                fakeServices.services(),
                fakeServices.jira(),
                fakeServices.notifier(),
                registries,
                time,
                ids,
                releases,
                options.gate(),
                options.voters(),
                recorder,
                journal,
                invariants,
                setup);
        steps = GreySteps.addTo(
                CommonSteps.registry(shared.gate()),
                (step, context, body) -> new PipelineHost(shared, step, context, body));
    }

    private Set<String> newImages() {
        return expectedReleases.stream()
                .flatMap(expected -> expected.newImages().stream())
                .collect(Collectors.toSet());
    }

    private void watchFailovers(Set<String> namespaces) {
        invariants.watchFailovers(
                setup.fleet().clusters().stream().map(SimulatedCluster::server).toList(), namespaces);
    }

    /**
     * Runs a rehearsal.
     *
     * @param progress receives progress events
     * @throws UsageError if the Jenkinsfile is invalid
     * @throws BadArgumentsException if a fault is invalid
     * @throws io.jenkins.plugins.greyrelease.manifest.ManifestException if the manifests are unusable
     */
    public static RehearsalResult run(RehearsalOptions options, EngineFactory engine, RehearsalProgress progress) {
        return run(options, engine, progress, clusters -> {});
    }

    /** Runs a rehearsal. An observer receives the clusters before the pipeline starts. */
    public static RehearsalResult run(
            RehearsalOptions options,
            EngineFactory engine,
            RehearsalProgress progress,
            Consumer<SimulatedFleet> observer) {
        Rehearsal rehearsal = new Rehearsal(options, engine, progress);
        observer.accept(rehearsal.setup.fleet());
        return rehearsal.execute();
    }

    private PipelineOptions pipelineOptions() {
        return options.pipelineOptions().get().contrary(contrary);
    }

    private RehearsalResult execute() {
        Pipeline pipeline = Pipeline.load(options.text(), options.name(), steps, pipelineOptions());
        List<String> names =
                setup.fleet().clusters().stream().map(SimulatedCluster::name).toList();
        List<FaultSpec> faults = FaultSyntax.parse(options.faults(), names);
        registries.check(faults);
        recorder.trace().clusters(names);
        watchApps();
        setup.remarks().forEach(remark -> recorder.mark(null, Mark.Kind.NOTE, remark));
        setup.assumed().forEach(each -> recorder.trace()
                .assumption(
                        new AssumedAnswer(Duration.ZERO, "", "manifests", each, "exists in the clusters", "assumed")));
        options.load().ifPresent(load -> load.applyTo(setup.fleet(), time.elapsed()));
        Optional<AutoscaleService> autoscale = autoscale();
        FaultPlan plan = startFaults(faults);
        recorder.sample();
        time.afterEach(recorder::sample);
        gaps.ifPresent(ServiceGaps::start);
        PipelineRun run = pipeline.start(time, recorder);
        boolean ended = time.runUntil(
                () -> run.done().isDone() || isPausedTooLong() || invariants.hasRunawayWrites(),
                time.elapsed().plus(TIME_LIMIT));
        if (!run.done().isDone()) {
            recorder.mark(null, Mark.Kind.NOTE, stopReason(ended));
            journal.detachAll();
            time.runUntil(() -> run.done().isDone(), time.elapsed().plus(SHUTDOWN_TIMEOUT));
        }
        plan.waiting().forEach(this::reportUnusedFault);
        Duration length = recorder.at();
        reportEnd(Optional.ofNullable(run.done().getNow(null)));
        autoscale.ifPresent(AutoscaleService::stop);
        recorder.budgets();
        gaps.ifPresent(each -> each.end().forEach(line -> recorder.mark(null, Mark.Kind.NOTE, line)));
        time.advance(SETTLE_TIME);
        recordViolations();
        return result(Optional.ofNullable(run.done().getNow(null)), length);
    }

    private String stopReason(boolean beforeTimeLimit) {
        if (invariants.hasRunawayWrites()) {
            return "the rehearsal was stopped because a release keeps writing the same object";
        }
        return beforeTimeLimit
                ? "stopping the rehearsal, because the release has been paused for " + MAX_PAUSE.toHours()
                        + " hours. The release remains unfinished"
                : "the pipeline did not finish within " + TIME_LIMIT.toDays() + " days";
    }

    /** Reports the build result to tickets and notification receivers, and waits a limited time for delivery. */
    private void reportEnd(Optional<PipelineOutcome> outcome) {
        boolean success =
                outcome.filter(end -> end.result() == BuildResult.SUCCESS).isPresent();
        String status = outcome.map(end -> end.result().name()).orElse("NOT_ENDED");
        CompletableFuture<Void> reported = fakeServices.notifier().ended(PipelineHost.RUN, success, status);
        CompletableFuture<Void> sent = fakeServices.notifier().sender().idle();
        if (!time.runUntil(
                () -> reported.isDone() && sent.isDone(), time.elapsed().plus(SHUTDOWN_TIMEOUT))) {
            fakeServices
                    .notifier()
                    .undelivered()
                    .thenAccept(all -> all.forEach(each -> recorder.mark(null, Mark.Kind.NOTE, each)));
        }
        fakeServices.describeUpdates().forEach(each -> recorder.mark(null, Mark.Kind.NOTE, each));
    }

    /**
     * Starts the autoscaler, if configured. The autoscaler runs as a separate process, so the release invariants do not
     * apply to its writes.
     */
    private Optional<AutoscaleService> autoscale() {
        RandomGenerator random = new SplittableRandom(options.seed());
        Optional<AutoscaleService> service = options.autoscale()
                .map(config -> new AutoscaleService(
                        config,
                        setup.fleet().fleetOf("grey-autoscale", time, random),
                        time,
                        new SeededIds(random),
                        new LoadQueries(options.load(), time),
                        line -> recorder.mark(null, Mark.Kind.NOTE, line)));
        service.ifPresent(AutoscaleService::start);
        return service;
    }

    private void watchApps() {
        Map<String, ExpectedRelease> apps = new LinkedHashMap<>();
        expectedReleases.forEach(expected -> apps.putIfAbsent(expected.key(), expected));
        for (SimulatedCluster cluster : setup.fleet().clusters()) {
            ApiServer server = cluster.server();
            for (ExpectedRelease expected : apps.values()) {
                expected.findIn(server).ifPresent(workload -> {
                    recorder.watch(AppWatch.of(server, workload, title(expected), time), server);
                    invariants.watchWorkload(server, workload);
                });
            }
            expectedReleases.stream()
                    .flatMap(release -> release.followers().stream()
                            .flatMap(
                                    each -> server.find(each.kind().kind(), release.namespace(), each.name()).stream()))
                    .distinct()
                    .filter(follower -> apps.values().stream()
                            .flatMap(each -> each.findIn(server).stream())
                            .noneMatch(follower::equals))
                    .forEach(follower -> invariants.watchWorkload(server, follower));
        }
    }

    /** The app's name, qualified with its namespace if another namespace has an app of the same name. */
    private String title(ExpectedRelease expected) {
        boolean alone = expectedReleases.stream()
                .filter(each -> each.app().equals(expected.app()))
                .allMatch(each -> each.namespace().equals(expected.namespace()));
        return alone ? expected.app() : expected.key();
    }

    private void recordViolations() {
        Set<String> open = recorder.trace().outcomes().stream()
                .filter(outcome -> outcome.result().open())
                .map(ClusterOutcome::cluster)
                .collect(Collectors.toSet());
        invariants.ended(open);
        recorder.violations(invariants.violations());
    }

    private FaultPlan startFaults(List<FaultSpec> faults) {
        List<FaultTarget> targets = new ArrayList<>();
        setup.fleet().clusters().forEach(cluster -> targets.add(new ClusterFaults(cluster, expectedReleases, time)));
        targets.add(fakeServices);
        targets.add(new RegistryFaultTarget(registries, expectedReleases));
        targets.add(new Operators(time, recorder, journal, invariants, options.whenPaused()));
        FaultPlan plan = new FaultPlan(new OffsetScheduler(time, time.elapsed()), targets, recorder::fault);
        journal.onBatch(plan::batchStarted);
        faults.forEach(this::reportInapplicableFault);
        plan.start(faults.stream().flatMap(this::forEachApp).toList());
        return plan;
    }

    private void reportInapplicableFault(FaultSpec fault) {
        expectedReleases.stream()
                .filter(each -> !ClusterFaults.applies(fault, each.workload().kind()))
                .map(each -> each.workload().kind().app(each.app()))
                .distinct()
                .forEach(app -> recorder.mark(
                        null,
                        Mark.Kind.NOTE,
                        "a fault does not apply to " + app + ", and has no effect on it: " + fault.describe()));
    }

    private void reportUnusedFault(FaultSpec fault) {
        int batch = ((FaultSpec.AtBatch) fault.when().trigger()).number();
        String where = fault.when().cluster().map(name -> " in " + name).orElse("");
        recorder.mark(
                null,
                Mark.Kind.NOTE,
                "a fault was never injected, because batch " + batch + " never started" + where + ": "
                        + fault.describe());
    }

    /**
     * If the fault simulates an edit of an app, returns one copy of the fault for each app. An edit that is scheduled
     * for a certain batch is then made separately for each app, when that app's release reaches the batch.
     */
    private Stream<FaultSpec> forEachApp(FaultSpec fault) {
        List<String> apps =
                expectedReleases.stream().map(ExpectedRelease::key).distinct().toList();
        return fault instanceof FaultSpec.Edit edit && apps.size() > 1
                ? apps.stream().map(edit::of)
                : Stream.of(fault);
    }

    private boolean isPausedTooLong() {
        return journal.isHalted() && recorder.at().minus(recorder.lastChange()).compareTo(MAX_PAUSE) > 0;
    }

    private RehearsalResult result(Optional<PipelineOutcome> outcome, Duration length) {
        String status = outcome.map(end -> end.result().name()).orElse("NOT_ENDED");
        Optional<PipelineOutcome.Failure> failure = outcome.flatMap(PipelineOutcome::failure);
        boolean unchanged =
                recorder.trace().outcomes().stream().allMatch(each -> each.result() == ClusterOutcome.Result.UNCHANGED);
        failure.ifPresent(end -> recorder.trace().failed(end.message(), unchanged && end.isRejection()));
        if (outcome.filter(PipelineOutcome::isOpen).isPresent()) {
            recorder.trace().stepLeftOpen();
        }
        return new RehearsalResult(recorder.trace().finish(length, status, time.executed()), setup.remarks());
    }
}
