package io.jenkins.plugins.greyrelease.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApproverDirectory;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.deploy.HelmTarget;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.build.ImageLocation;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.pipeline.plugin.RehearsedManifests;
import io.jenkins.plugins.greyrelease.pipeline.plugin.StepHost;
import io.jenkins.plugins.greyrelease.pipeline.spi.AssumptionTally;
import io.jenkins.plugins.greyrelease.pipeline.spi.BodyResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedDeployer;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedScripts;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.ToolStep;
import io.jenkins.plugins.greyrelease.rehearsal.scene.AssumedImages;
import io.jenkins.plugins.greyrelease.rehearsal.scene.EnvironmentCharts;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedRegistries;
import io.jenkins.plugins.greyrelease.rehearsal.trace.AssumedAnswer;
import io.jenkins.plugins.greyrelease.rehearsal.trace.CheckRun;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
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
import io.jenkins.plugins.greyrelease.step.pod.PodExecArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Provides the simulated environment for one call to a plugin step in a rehearsal. */
final class PipelineHost extends StepHost {
    /** The run id of a rehearsal. */
    static final String RUN = "rehearsal";

    private static final String MAVEN_SCANNER_REPORT = "target/sonar/report-task.txt";
    private static final Map<String, String> CHECKOUT = Map.of(
            ".git/config", "[remote \"origin\"]\n  url = https://gitlab.rehearsal/group/project.git\n",
            ".git/HEAD", "0123456789abcdef0123456789abcdef01234567\n");

    private final RegistryFailureLog registryFailures = new RegistryFailureLog(this::log);
    private final RehearsalContext context;
    private final ApprovalAnswers approvalAnswers;
    private final Deque<ReleaseEvent> earlyEvents = new ArrayDeque<>();
    private final Set<AppKey> leftBehind = new HashSet<>();
    private final Set<String> toolAssumptions = new HashSet<>();
    private final List<ToolStep> tools = new ArrayList<>();
    private Optional<SimulatedScripts> scripts = Optional.empty();
    private ReleaseSpec spec;
    private ReleaseJournal.Entry entry;

    PipelineHost(RehearsalContext rehearsalContext, StepSpec step, StepContext context, StepBody body) {
        super(step, context, body);
        this.context = rehearsalContext;
        this.approvalAnswers = new ApprovalAnswers(rehearsalContext);
    }

    /** Runs tasks directly, because a rehearsal has only one thread. */
    @Override
    protected Executor pipeline() {
        return Runnable::run;
    }

    @Override
    public void event(ReleaseEvent event) {
        if (event.kind() == ReleaseEvent.Kind.STARTED) {
            spec.clusters().forEach(cluster -> context.invariants().onReleaseStarted(cluster, spec.app()));
        }
        if (event.kind() == ReleaseEvent.Kind.STARTED || event.kind() == ReleaseEvent.Kind.ATTACHED) {
            spec.clusters().forEach(this::agreed);
        }
        if (entry == null) {
            earlyEvents.add(event);
        } else {
            entry.event(event);
        }
    }

    @Override
    public void leftBehind(Set<AppKey> apps) {
        leftBehind.addAll(apps);
    }

    @Override
    protected CompletableFuture<StepOutcome> start(TaskRunner work) {
        return work.task() instanceof ClusterFailoverArgs args && args.usesBlock()
                ? WatchedFailover.start(context, args, work, leftBehind)
                : work.start();
    }

    @Override
    public Fleet fleet() {
        return context.fleet();
    }

    @Override
    public Registries registries() {
        return registryFailures.of(context.registries().registries(), scheduler());
    }

    @Override
    public Optional<ImageLocation> base(ImageRef image) {
        SimulatedRegistries.Base base = context.registries().base(image);
        if (base.generated()) {
            assume(image.toString(), "the base image exists for all common platforms");
        }
        return Optional.of(base.location());
    }

    @Override
    public CompletableFuture<Layers> layers(LayerSpec order) {
        for (LayerSpec.Part part : order.parts()) {
            if (part.kind() == LayerSpec.Kind.CONTEXT) {
                assume(
                        order.folder(),
                        "the Dockerfile builds successfully, and the pushed image has the requested labels");
                continue;
            }
            String path = order.folder().isEmpty() ? part.from() : order.folder() + "/" + part.from();
            boolean exists = context()
                    .build()
                    .workspace()
                    .exists(Workspace.resolve(context().scope().directory(), path));
            assume(path, exists ? "the files have the correct content" : "an earlier step builds these files");
        }
        return AssumedImages.layers(order, context.scheduler(), this::log);
    }

    /**
     * Reads a file, and fakes the Git metadata files if they are missing. A Jenkins workspace is a Git checkout, but
     * the local directory is not always the root of a checkout.
     */
    @Override
    public CompletableFuture<String> readFile(String path) {
        if (step().equals(StepCatalog.SONAR_GATE) && hasScannerReport(path)) {
            // Return a fake scanner report. A real report would refer to a task and a project that do not exist in the
            // simulated SonarQube.
            return CompletableFuture.completedFuture("ceTaskId=rehearsed");
        }
        return super.readFile(path)
                .exceptionallyCompose(missing ->
                        CHECKOUT.containsKey(path) ? assumed(path) : CompletableFuture.failedFuture(missing));
    }

    /**
     * Omits the allowed objects that the simulator cannot store. Other objects remain, so that the release rejects
     * them.
     */
    @Override
    public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return Futures.attempt(() -> {
            List<HasMetadata> objects = new ArrayList<>();
            for (HasMetadata object : RehearsedManifests.read(context(), source).objects()) {
                JsonNode content = ObjectContent.of(object);
                if (KnownKinds.find(object.getApiVersion(), object.getKind()).isEmpty()
                        && source.namespace().equals(object.getMetadata().getNamespace())
                        && isAllowedAnywhere(content)) {
                    assume(
                            ObjectContent.named(content),
                            "the clusters accept the object. A rehearsal does not simulate its kind");
                } else {
                    objects.add(object);
                }
            }
            return CompletableFuture.completedFuture(new ManifestSet(source.path(), objects));
        });
    }

    @Override
    protected void beforeRequest(ReleaseRequest request) {
        request.newVersions().forEach(each -> ToolStep.of(context(), each).ifPresent(tools::add));
        tools.stream().filter(step -> step.tool() instanceof DeployScripts).forEach(step -> {
            scripts = Optional.of(new SimulatedScripts(step, context(), this::server));
            assumeForTool(SimulatedScripts.assumption(step));
        });
    }

    /** As in Jenkins, a step outside {@code node} cannot run a tool. */
    @Override
    public Deployer deployer() {
        return context().scope().node().isEmpty()
                ? Deployer.NONE
                : new SimulatedDeployer(
                        scheduler(), this::server, this::render, (script, variables) -> scripts.orElseThrow()
                                .run(script, variables));
    }

    @Override
    public CompletableFuture<List<HasMetadata>> renderChart(
            HelmChart chart, String namespace, KubernetesVersion version) {
        return context().scope().node().isEmpty()
                ? super.renderChart(chart, namespace, version)
                : Futures.attempt(() -> CompletableFuture.completedFuture(
                        EnvironmentCharts.render(context(), chart, namespace, version, this::assumeForTool)));
    }

    private ApiServer server(String cluster) {
        return context.setup().fleet().cluster(cluster).server();
    }

    private HelmRevision render(HelmTarget target, HelmChart chart) {
        ToolStep step = tools.stream()
                .filter(each ->
                        each.tool() instanceof HelmChart own && own.release().equals(chart.release()))
                .findFirst()
                .orElseThrow();
        Optional<String> image = spec == null
                ? step.args().image()
                : spec.members().stream()
                        .filter(each -> each.app().equals(step.args().app()))
                        .flatMap(each -> each.change().images().stream())
                        .findFirst();
        HelmRevision rendered =
                context.setup().charts().render(step, chart, server(target.cluster()), image, this::assumeForTool);
        if (rendered.json().has("hooks") && toolAssumptions.add("hooks")) {
            assume("the chart's hooks", "they succeed. A rehearsal does not run them");
        }
        return rendered;
    }

    /** Reports once that the released objects can differ from those of a real run. The verdict is then "Flow only". */
    private void assumeForTool(String text) {
        if (toolAssumptions.add(text)) {
            log("assumed: " + text);
            context().assumption(WrittenFile.ASSUMPTION, text);
        }
    }

    private boolean isAllowedAnywhere(JsonNode content) {
        return fleet().select(List.of()).stream()
                .anyMatch(
                        member -> ObjectKinds.of(member.spec()).allowed(content).isPresent());
    }

    private boolean hasScannerReport(String path) {
        WrittenFile file = new WrittenFile(context(), path);
        if (path.equals(MAVEN_SCANNER_REPORT) && file.isUnknown()) {
            file.assume("The scanner is assumed to have submitted an analysis");
            return true;
        }
        return context()
                .build()
                .workspace()
                .exists(Workspace.resolve(context().scope().directory(), path));
    }

    private CompletableFuture<String> assumed(String path) {
        assume(path, "the workspace is a Git checkout");
        return CompletableFuture.completedFuture(CHECKOUT.get(path));
    }

    @Override
    public Ids ids() {
        return context.ids();
    }

    @Override
    public ExternalServices services() {
        return context.services();
    }

    @Override
    public RunNotifier notifier() {
        return context.notifier();
    }

    @Override
    public RunRef run() {
        return new RunRef(RUN, "");
    }

    @Override
    public Scheduler scheduler() {
        return context.scheduler();
    }

    @Override
    public Release release(ReleaseSpec spec, ReleaseHooks hooks, IfBusy ifBusy) {
        this.spec = spec;
        Release release = context.releases().start(spec, hooks, ifBusy);
        entry = context.journal().start(spec, release);
        earlyEvents.forEach(entry::event);
        release.result().thenAccept(entry::ended);
        return release;
    }

    private void agreed(String cluster) {
        for (ReleaseSpec member : spec.members()) {
            context.invariants().agreed(cluster, member);
            if (!hasBlock()) {
                // Without a block there is no check, so starting the release approves all batches.
                context.invariants().permit(cluster, member.app(), Integer.MAX_VALUE);
            }
        }
    }

    /** Only the block of a release step counts as a check. The block of any other step does not. */
    @Override
    protected void afterBlock(Map<String, String> environment, BodyResult end) {
        if (spec == null) {
            return;
        }
        CheckRun check = check(environment, end);
        context.recorder().check(check);
        if (check.passed()) {
            Stream.of(environment.getOrDefault("GREY_APP", "").split(" ")).forEach(app -> permit(app, check));
        }
    }

    /**
     * Records that the next batch is allowed to start because the previous batch has passed its check. This class
     * informs the rehearsal's invariant checks directly. They verify the release engine, so they must not rely on what
     * the engine reports.
     */
    private void permit(String app, CheckRun check) {
        List<String> together = spec.batches().spread() == Spread.SEQUENCE
                ? List.of(check.clusters().split(" "))
                : spec.clusters();
        together.forEach(cluster -> context.invariants().permit(cluster, app, check.batch() + 1));
    }

    private CheckRun check(Map<String, String> environment, BodyResult end) {
        AssumptionTally tally = end.tally();
        return new CheckRun(
                context.recorder().at(),
                environment.getOrDefault("GREY_CLUSTER", ""),
                Integer.parseInt(environment.getOrDefault("GREY_BATCH", "0")),
                Integer.parseInt(environment.getOrDefault("GREY_BATCHES", "0")),
                end.failure().isEmpty(),
                tally.real() + tally.answered(),
                tally.assumed());
    }

    @Override
    protected void beforeRelease(ReleaseSpec released) {
        // Without a registry, a rehearsal cannot resolve a tag to a digest.
        released.change().images().stream()
                .filter(image -> !image.contains("@sha256:"))
                .distinct()
                .forEach(
                        tag -> assume(
                                tag,
                                "the tag refers to the same image in every cluster. The release uses the tag without resolving it to a digest"));
    }

    /** The fakes of external systems report success unless a fault is injected. */
    @Override
    protected void beforeTask() {
        if (step().equals(StepCatalog.SONAR_GATE)) {
            assume("the quality gate", "the analysis passes");
            context().assumed();
        } else if (step().equals(StepCatalog.JIRA_CHANGE)) {
            assume("the ticket", "the ticket exists and has the required status");
            context().assumed();
        } else if (step().equals(PodExecArgs.SPEC)) {
            assume("the command to run in the pods", "the command succeeds without output");
            context().assumed();
        }
    }

    @Override
    protected void beforeApproval(ManualApprovalArgs args) {
        if (args.rules().quorum() > 1 && context.voters().isEmpty()) {
            assume("quorum: " + args.rules().quorum(), "each vote comes from a different approver");
        }
        if (args.rules().separateDuties() && context.voters().isEmpty()) {
            assume("separateDuties: true", "the user who started the run does not vote");
        }
        approvalAnswers.ticket(args.ticket());
    }

    /** Records an assumption in the log and the report. */
    private void assume(String subject, String answer) {
        log("assumed for " + subject + ": " + answer);
        context.recorder()
                .trace()
                .assumption(new AssumedAnswer(
                        context.recorder().at(),
                        context().position().toString(),
                        step().name(),
                        subject,
                        answer,
                        "assumed"));
    }

    @Override
    protected Optional<Release> release(String id) {
        return context.journal().running().stream()
                .map(ReleaseJournal.Entry::release)
                .filter(release -> release.id().equals(id))
                .findFirst();
    }

    @Override
    public ApproverDirectory directory() {
        return approvalAnswers.directory();
    }

    @Override
    public void show(VoteRequest question) {
        InputGate.Request request = new InputGate.Request(
                context().id(),
                question.message(),
                String.join(",", question.rules().approvers()),
                Map.of(),
                context().position());
        approvalAnswers.ask(question, request, approval());
    }

    /**
     * Returns false. A saved plan is never created for the clusters of a rehearsal, which are generated from manifests.
     */
    @Override
    public boolean hasPlannedClusters() {
        return false;
    }

    @Override
    public void hide() {
        // A rehearsal shows no prompt, so there is nothing to hide. Each simulated voter checks whether the approval is
        // still open.
    }

    @Override
    public void store(Approval record, List<Approval.Note> newNotes) {
        super.store(record, newNotes);
        if (!record.ballot().ofRelease()) {
            newNotes.forEach(
                    note -> context.recorder().mark(null, Mark.Kind.APPROVAL, note.text() + ": " + record.message()));
        }
        context.recorder().approval(record);
    }
}
