package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ClusterPath;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.NewDeployment;
import io.jenkins.plugins.greyrelease.manifest.TemplatePatch;
import io.jenkins.plugins.greyrelease.pipeline.Pipeline;
import io.jenkins.plugins.greyrelease.pipeline.PipelineOptions;
import io.jenkins.plugins.greyrelease.pipeline.PipelineOutcome;
import io.jenkins.plugins.greyrelease.pipeline.PipelineRun;
import io.jenkins.plugins.greyrelease.pipeline.plugin.DryRunResult;
import io.jenkins.plugins.greyrelease.pipeline.plugin.PluginStep;
import io.jenkins.plugins.greyrelease.pipeline.plugin.RehearsedManifests;
import io.jenkins.plugins.greyrelease.pipeline.plugin.UnknownFiles;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.pipeline.spi.NoOpPipelineListener;
import io.jenkins.plugins.greyrelease.pipeline.spi.PipelineListener;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import io.jenkins.plugins.greyrelease.pipeline.steps.CommonSteps;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.ToolStep;
import io.jenkins.plugins.greyrelease.release.Configuration;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.capacity.CapacityAdviceArgs;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.disruption.NodeMaintenanceArgs;
import io.jenkins.plugins.greyrelease.step.disruption.PdbGuardArgs;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import io.jenkins.plugins.greyrelease.step.environment.TestEnvironmentArgs;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import io.jenkins.plugins.greyrelease.step.image.HarborSyncArgs;
import io.jenkins.plugins.greyrelease.step.rebalance.RebalanceArgs;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.ConfigArgument;
import io.jenkins.plugins.greyrelease.step.release.ManifestsArgument;
import io.jenkins.plugins.greyrelease.step.release.PatchArgument;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Finds the clusters and apps that a Jenkinsfile refers to.
 *
 * <p>Discovery runs the Jenkinsfile once, with this plugin's steps replaced by stubs that only record their arguments.
 * It therefore also finds names that come from variables, parameters and loops. It misses any step that the run does
 * not reach.
 */
public final class Discovery {
    private static final Duration TIME_LIMIT = Duration.ofDays(2);
    private static final int MAX_EVENTS = 200_000;
    /**
     * The limit on simulated events in a trial run. A pipeline reaches this limit only if it waits for a result that
     * never arrives.
     */
    private static final int MAX_TRIAL_EVENTS = 20_000;

    private Discovery() {}

    /**
     * The result of a discovery run.
     *
     * @param releases the expected releases, in step order. Entries from release steps come before entries from other
     *     steps
     * @param clusters the cluster names or {@code label:value} selectors used by steps that are not release steps
     * @param drained the arguments of the steps that drain nodes
     * @param moved the arguments of the steps that move apps to other clusters
     * @param copiedImages the images that steps copy to other registries, as written in the steps
     * @param rebalanced the arguments of the steps that move pods off overloaded nodes
     * @param environments the arguments of the steps that create test environments
     */
    public record Found(
            List<ExpectedRelease> releases,
            List<String> clusters,
            List<NodeMaintenanceArgs> drained,
            List<ClusterFailoverArgs> moved,
            List<String> copiedImages,
            List<RebalanceArgs> rebalanced,
            List<TestEnvironmentArgs> environments) {

        /** Returns the result for a pipeline that only releases apps and copies images. */
        public static Found of(List<ExpectedRelease> releases, List<String> copiedImages) {
            return new Found(releases, List.of(), List.of(), List.of(), copiedImages, List.of(), List.of());
        }

        /**
         * Returns the default namespace for manifest objects. If all releases use the same namespace, that namespace is
         * the default. Otherwise, it is {@code default}.
         */
        public String namespace() {
            List<String> all = Stream.concat(
                            releases.stream().map(ExpectedRelease::namespace),
                            environments.stream().map(TestEnvironmentArgs::base))
                    .distinct()
                    .toList();
            return all.size() == 1 ? all.get(0) : "default";
        }

        Found with(List<ExpectedRelease> completed) {
            return new Found(completed, clusters, drained, moved, copiedImages, rebalanced, environments);
        }
    }

    /**
     * The result of one discovery run.
     *
     * @param outcome the outcome that the pipeline would have if all releases succeeded; empty if the run exceeded its
     *     limit on time or events
     */
    record RunResult(Found found, Optional<PipelineOutcome> outcome) {}

    /**
     * Runs the discovery for a Jenkinsfile.
     *
     * @throws io.jenkins.plugins.greyrelease.pipeline.spi.UsageError if the Jenkinsfile is invalid
     */
    public static Found of(String text, String name, PipelineOptions options) {
        return discover(text, name, options, new NoOpPipelineListener(), MAX_EVENTS)
                .found();
    }

    /**
     * Runs the discovery as a trial. A trial is allowed fewer simulated events than a normal run: see
     * {@link #MAX_TRIAL_EVENTS}.
     */
    static RunResult discover(String text, String name, PipelineOptions options, PipelineListener listener) {
        return discover(text, name, options, listener, MAX_TRIAL_EVENTS);
    }

    private static RunResult discover(
            String text, String name, PipelineOptions options, PipelineListener listener, int maxEvents) {
        List<ExpectedRelease> releases = new ArrayList<>();
        List<StepTask> tasks = new ArrayList<>();
        Optional<PipelineOutcome> outcome =
                run(Pipeline.load(text, name, registry(releases, tasks), options), listener, maxEvents);
        return new RunResult(found(releases, tasks), outcome);
    }

    private static Found found(List<ExpectedRelease> releases, List<StepTask> tasks) {
        tasks.forEach(task -> task.app().ifPresent(app -> releases.add(running(task, app))));
        if (releases.isEmpty()) {
            // A step that inspects all apps needs at least one app.
            tasks.stream()
                    .filter(task -> task instanceof CapacityAdviceArgs
                            || task instanceof PdbGuardArgs
                            || task instanceof RebalanceArgs)
                    .forEach(task -> releases.add(running(task, "web")));
        }
        return new Found(
                releases,
                tasks.stream().flatMap(e -> e.clusters().stream()).toList(),
                only(NodeMaintenanceArgs.class, tasks),
                only(ClusterFailoverArgs.class, tasks),
                only(HarborSyncArgs.class, tasks).stream()
                        .map(sync -> sync.image().toString())
                        .toList(),
                only(RebalanceArgs.class, tasks),
                only(TestEnvironmentArgs.class, tasks));
    }

    private static <T> List<T> only(Class<T> type, List<StepTask> tasks) {
        return tasks.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Runs the pipeline with steps that have no effect. */
    private static Optional<PipelineOutcome> run(Pipeline pipeline, PipelineListener listener, int maxEvents) {
        VirtualTime time = new VirtualTime();
        PipelineRun run = pipeline.start(time, listener);
        time.runUntil(() -> run.done().isDone() || time.executed() > maxEvents, TIME_LIMIT);
        return Optional.ofNullable(run.done().getNow(null));
    }

    /**
     * Returns an entry for an app that a task needs. The app must already be running, but its version does not matter.
     */
    private static ExpectedRelease running(StepTask task, String app) {
        String namespace = task.namespace().isEmpty() ? "default" : task.namespace();
        return new ExpectedRelease(
                namespace,
                AppName.of(app),
                task.clusters(),
                task instanceof DumpOnFailureArgs dump ? dump.edit().container() : Optional.empty(),
                Optional.of(app + ":2"),
                Optional.empty());
    }

    private static StepRegistry registry(List<ExpectedRelease> releases, List<StepTask> tasks) {
        StepRegistry registry = CommonSteps.registry(InputGate.ALWAYS);
        for (StepSpec spec : StepCatalog.all()) {
            registry = registry.with(new RecordingStep(spec, (context, given) -> {
                if (ReleaseRequest.isNew(spec)) {
                    ReleaseRequest request = ReleaseRequest.of(spec, UnknownFiles.replaced(context, spec, given));
                    request.newVersions().forEach(each -> releases.addAll(releases(context, each)));
                } else if (spec == StepCatalog.ROLLBACK
                        && !RollbackArgs.from(given).app().isEmpty()) {
                    RollbackArgs args = RollbackArgs.from(given);
                    releases.add(new ExpectedRelease(
                            args.namespace(),
                            args.appName(),
                            args.clusters(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()));
                } else {
                    StepCatalog.task(spec, given).ifPresent(task -> {
                        tasks.add(task);
                        writeReport(context, task);
                    });
                }
            }));
        }
        return registry;
    }

    /**
     * Creates empty files in place of the reports that a {@code capacityAdvice} step writes, because later steps might
     * read those files.
     */
    private static void writeReport(StepContext context, StepTask task) {
        if (task instanceof CapacityAdviceArgs advice) {
            advice.files().forEach(file -> context.build().workspace().write(context.path(file), ""));
        }
    }

    private static List<String> routes(CanaryBatchArgs args) {
        boolean named = !args.traffic().setsRoutes() || !args.traffic().routes().isEmpty();
        return named ? args.traffic().routes() : List.of(Kind.HTTP_ROUTE.kind() + "/" + args.app());
    }

    /** Returns one entry for each manifest file, because each file can reference other objects. */
    private static List<ExpectedRelease> releases(StepContext context, CanaryBatchArgs args) {
        if (args.manifests().isPresent()) {
            ManifestSource source = args.manifests().get().source();
            return ClusterPath.differsByCluster(source.path())
                    ? RehearsedManifests.clusters(context, source).stream()
                            .map(cluster -> applying(context, args, Optional.of(cluster)))
                            .toList()
                    : List.of(applying(context, args, Optional.empty()));
        }
        return args.manifest()
                .map(pattern -> UnknownFiles.paths(context, pattern).stream()
                        .map(path -> release(context, args, manifest(context, args, path), InitialObjects.NONE))
                        .toList())
                .orElseGet(() -> List.of(release(context, args, Optional.empty(), InitialObjects.NONE)));
    }

    /**
     * Returns the entry for the {@code manifests} or {@code kustomize} directory of one cluster, or of all clusters.
     */
    private static ExpectedRelease applying(StepContext context, CanaryBatchArgs args, Optional<String> cluster) {
        ManifestsArgument manifests = args.manifests().orElseThrow();
        ManifestSource source = cluster.map(manifests.source()::in).orElse(manifests.source());
        try {
            ReleaseSpec.Change.Apply change = manifests.change(args, RehearsedManifests.read(context, source));
            return release(
                    context,
                    args,
                    change.manifests().app(args.app()),
                    InitialObjects.before(cluster, change, args.image()));
        } catch (ManifestException | BadArgumentsException e) {
            // The step reports the error, unless the directory matches the path without belonging to a cluster.
            return release(context, args, Optional.empty(), new InitialObjects(cluster, List.of()));
        }
    }

    private static Optional<HasMetadata> manifest(StepContext context, CanaryBatchArgs args, String path) {
        Optional<String> text = read(context, path);
        try {
            return text.map(each -> NewDeployment.read(
                    path, each, args.namespace(), args.workload().kind(), args.app()));
        } catch (ManifestException | BadArgumentsException e) {
            if (args.manifest().filter(path::equals).isPresent()) {
                throw e;
            }
            // The file might match the path without belonging to a cluster. If it does belong to one, the step fails.
            return Optional.empty();
        }
    }

    private static ExpectedRelease release(
            StepContext context, CanaryBatchArgs args, Optional<HasMetadata> manifest, InitialObjects initial) {
        return new ExpectedRelease(
                args.namespace(),
                args.app(),
                args.workload(),
                args.clusters(),
                args.container().or(() -> container(context, args)),
                args.image(),
                manifest,
                routes(args),
                args.config().isPresent()
                        || args.patch().isPresent()
                        || args.manifests().isPresent()
                        || args.tool().isPresent(),
                args.config()
                        .map(ConfigArgument::target)
                        .filter(target -> target.mountPath().isEmpty())
                        .map(place -> place.replaces().orElse(Configuration.plainName(args.app()))),
                initial,
                ToolStep.of(context, args));
    }

    private static Optional<String> read(StepContext context, String path) {
        return new WrittenFile(context, path).read();
    }

    /**
     * Returns the name of the container that the step's {@code patch} argument changes. The app that is generated for
     * the step must have a container with this name.
     */
    private static Optional<String> container(StepContext context, CanaryBatchArgs args) {
        return args.patch()
                .flatMap(patch -> patch instanceof PatchArgument.File file
                        ? read(context, file.path()).map(text -> TemplatePatch.read(file.path(), text))
                        : Optional.of(patch)
                                .filter(PatchArgument.Inline.class::isInstance)
                                .map(given -> ((PatchArgument.Inline) given).patch()))
                .flatMap(patch -> patch.changed().stream().findFirst());
    }

    /** A step that records its arguments and reports success. */
    private static final class RecordingStep extends PluginStep {
        private final BiConsumer<StepContext, Map<String, Object>> listener;

        RecordingStep(StepSpec spec, BiConsumer<StepContext, Map<String, Object>> listener) {
            super(spec);
            this.listener = listener;
        }

        @Override
        public void start(StepContext context, Map<String, Object> given, StepBody body) {
            listener.accept(context, given);
            context.succeed(DryRunResult.of(spec().name(), given));
        }
    }
}
