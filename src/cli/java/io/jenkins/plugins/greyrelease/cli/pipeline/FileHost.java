package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApproverDirectory;
import io.jenkins.plugins.greyrelease.approval.Vote;
import io.jenkins.plugins.greyrelease.cli.live.LiveReport;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.PipelineTasks;
import io.jenkins.plugins.greyrelease.cli.live.ReleaseLines;
import io.jenkins.plugins.greyrelease.deploy.ChartRenderer;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.ProgramDeployer;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.image.layer.LocalLayers;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.pipeline.plugin.LocalManifests;
import io.jenkins.plugins.greyrelease.pipeline.plugin.StepHost;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeMessages;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.runtime.SerialScheduler;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RegistryFailureLog;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs;
import io.jenkins.plugins.greyrelease.step.approval.VoteRequest;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

/**
 * The environment in which a step of this plugin runs when {@code grey run} executes a Jenkinsfile against real
 * clusters.
 */
final class FileHost extends StepHost {
    private final RegistryFailureLog registryErrors = new RegistryFailureLog(this::log);
    private final SharedState shared;
    private final ReleaseLines lines;
    private final Programs tools;
    private final Deployer deployer;
    private volatile ReleaseSpec spec;
    /** Whether an unanswered prompt is shown on the terminal. */
    private volatile boolean promptPending;

    /**
     * The state shared by all step calls.
     *
     * @param pipeline the scheduler that runs the pipeline
     * @param releases the engine
     * @param gate answers prompts
     * @param approval the limits on approvals
     * @param startedReleases the releases that the pipeline has started
     * @param tasks runs steps that do not release anything
     * @param verbose whether the log includes every write of a release
     * @param report records approvals, if a report was requested
     */
    record SharedState(
            LiveSession session,
            SerialScheduler pipeline,
            Releases releases,
            InputGate gate,
            ApprovalLimits approval,
            StartedReleases startedReleases,
            PipelineTasks tasks,
            RunLog log,
            boolean verbose,
            Optional<LiveReport> report) {}

    FileHost(SharedState shared, StepSpec step, StepContext context, StepBody body) {
        super(step, context, body);
        this.shared = shared;
        this.lines = shared.log().release(this::logPrefix);
        Programs programs = shared.session()
                .programs(workingDirectory(), context.env(), line -> pipeline().execute(() -> log(line)));
        this.tools = call -> programs.run(call).whenCompleteAsync((exit, failure) -> {}, pipeline());
        this.deployer = new ProgramDeployer(tools);
    }

    private Path workingDirectory() {
        return Path.of(context().build().workspace().root())
                .resolve(context().scope().directory());
    }

    @Override
    protected Executor pipeline() {
        return shared.pipeline();
    }

    @Override
    protected void beforeApproval(ManualApprovalArgs args) {
        // If the cluster that a failover moves apps from is unreachable but still running, two copies of each app end
        // up working on the same data. Only a person can confirm that the cluster is shut down.
        if (step().equals(ClusterFailoverArgs.SPEC) && shared.approval().yes()) {
            throw new RefusedException(
                    "--yes cannot confirm that a cluster is shut down. Run the Jenkinsfile in a terminal without --yes, or use grey failover with --off");
        }
        shared.approval().check(args);
    }

    @Override
    public void log(ReleaseEvent event) {
        if (shared.verbose()) {
            super.log(event);
        } else {
            lines.event(event);
        }
    }

    @Override
    public void event(ReleaseEvent event) {
        if (event.kind() == ReleaseEvent.Kind.STARTED || event.kind() == ReleaseEvent.Kind.ATTACHED) {
            shared.startedReleases().markChanged();
        }
        if (event.kind() == ReleaseEvent.Kind.PAUSED && !FreezeMessages.isWaiting(event.message())) {
            log("the release is paused. From another terminal, run 'grey resume', 'grey"
                    + " next', 'grey promote', 'grey rollback' or 'grey abort' with --app " + StartedReleases.app(spec)
                    + ". To exit and leave the release paused, press Ctrl-C");
        }
    }

    @Override
    public void store(Approval record, List<Approval.Note> newNotes) {
        super.store(record, newNotes);
        shared.report().ifPresent(page -> page.approval(record));
    }

    @Override
    protected CompletableFuture<StepOutcome> start(TaskRunner work) {
        return shared.tasks().start(step().name(), work);
    }

    @Override
    protected void ended(StepOutcome outcome) {
        // A rollback that had nothing to undo has changed nothing.
        if (spec == null && step() == StepCatalog.ROLLBACK) {
            return;
        }
        shared.startedReleases().ended(Optional.ofNullable(spec), outcome.status());
    }

    @Override
    public Fleet fleet() {
        return shared.session().fleet();
    }

    @Override
    public Registries registries() {
        return registryErrors.of(shared.session().registries(), scheduler());
    }

    @Override
    public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        // Complete on the thread of the pipeline, because the step continues by writing to the log.
        return LocalManifests.readAsync(
                        source, workingDirectory()::resolve, context().env())
                .whenCompleteAsync((set, failure) -> {}, pipeline());
    }

    /** Builds the image layers from local files. */
    @Override
    public CompletableFuture<Layers> layers(LayerSpec order) {
        return LocalLayers.ofCheckout(workingDirectory(), order, ForkJoinPool.commonPool(), this::log);
    }

    @Override
    public CompletableFuture<List<HasMetadata>> renderChart(
            HelmChart chart, String namespace, KubernetesVersion version) {
        return new ChartRenderer(tools).render(chart, namespace, version);
    }

    @Override
    public Deployer deployer() {
        return deployer;
    }

    @Override
    public Ids ids() {
        return shared.session().ids();
    }

    @Override
    public ExternalServices services() {
        return shared.session().services();
    }

    @Override
    public RunNotifier notifier() {
        return shared.session().notifier();
    }

    @Override
    public RunRef run() {
        return shared.session().run();
    }

    @Override
    public String by() {
        return shared.session().by();
    }

    @Override
    public Scheduler scheduler() {
        return StepCatalog.isTask(step()) ? shared.tasks().scheduler() : shared.pipeline();
    }

    @Override
    public Release release(ReleaseSpec releaseSpec, ReleaseHooks hooks, IfBusy ifBusy) {
        spec = releaseSpec;
        Release release = shared.releases().start(releaseSpec, hooks, ifBusy);
        shared.startedReleases().addOwned(releaseSpec, release);
        return release;
    }

    @Override
    protected Optional<Release> release(String id) {
        return shared.startedReleases().owned().stream()
                .map(StartedReleases.OwnedRelease::release)
                .filter(release -> release.id().equals(id))
                .findFirst();
    }

    /**
     * Returns the directory of approvers for a run in a terminal. {@link ApprovalLimits} has already checked that a
     * single user can meet the approval rules.
     */
    @Override
    public ApproverDirectory directory() {
        return new TerminalApproverDirectory(
                approval().approval().rules().approvers(), shared.approval().yes());
    }

    @Override
    public void show(VoteRequest question) {
        boolean automatic = shared.approval().yes();
        // While an approval waits for its time window, the prompt is shown again after each vote so that the user can
        // change the vote. With --yes, that would be an endless loop.
        if (automatic && approval().approval().waitsForWindow()) {
            return;
        }
        InputGate.Request request = new InputGate.Request(
                context().id(),
                question.message(),
                String.join(", ", question.rules().approvers()),
                Map.of(),
                context().position());
        promptPending = true;
        shared.gate().ask(request, decision -> {
            promptPending = false;
            approval()
                    .vote(new Vote(
                            decision.by().orElse("somebody"),
                            decision.proceed(),
                            shared.pipeline().now(),
                            automatic && question.rules().commentNeeded() ? "approved with --yes" : decision.comment(),
                            "terminal",
                            question.ballot()));
        });
    }

    /** A terminal prompt cannot be removed, so log that an answer is no longer needed. */
    @Override
    public void hide() {
        if (promptPending) {
            promptPending = false;
            log("the prompt no longer needs a response");
        }
    }
}
