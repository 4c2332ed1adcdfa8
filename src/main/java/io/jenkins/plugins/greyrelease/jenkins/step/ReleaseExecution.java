package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.AbortException;
import hudson.model.Run;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.jenkins.config.JobDefaults;
import io.jenkins.plugins.greyrelease.jenkins.release.AgentWorkspace;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.jenkins.release.RunCallbacks;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import io.jenkins.plugins.greyrelease.step.release.ToolArgument;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jenkinsci.plugins.workflow.graph.FlowNode;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;

/**
 * Executes a step that waits for a release. The release itself runs in the {@link ReleaseManager}. This class only lets
 * the release use the log, the workspace and the step's block. After a restart, it reattaches to the release.
 */
final class ReleaseExecution extends StepExecution {
    private static final long serialVersionUID = 1L;

    private final String step;
    private final LinkedHashMap<String, Object> arguments;
    private final StepBlock block = new StepBlock();
    /**
     * The ID of the managed release, or null until the release has started. Never rename this field, because running
     * pipelines serialize it.
     */
    private volatile String undertaking;
    /** The cause that Jenkins gave when it stopped the step, or null if the step was not stopped. */
    private volatile Throwable stopped;

    private ReleaseExecution(StepContext context, String step, Map<String, Object> arguments) {
        super(context);
        this.step = step;
        this.arguments = new LinkedHashMap<>(arguments);
    }

    /** Creates an execution after merging the arguments with the job's defaults and validating them. */
    static ReleaseExecution of(GreyStep step, StepContext context) throws IOException, InterruptedException {
        Map<String, Object> arguments =
                JobDefaults.under(context.get(Run.class).getParent(), step.spec(), step.arguments());
        Optional<String> blockError = step.spec().blockError(arguments, context.hasBody());
        if (blockError.isPresent()) {
            throw new AbortException(blockError.get());
        }
        GreyStep.read(step.arguments(), given -> {
            ToolArgument.checkPipeline(step.spec(), given);
            return given;
        });
        return of(step.spec(), arguments, context);
    }

    /**
     * Creates an execution from arguments that already include the job's defaults. The step does not need to have a
     * block.
     */
    static ReleaseExecution of(StepSpec step, Map<String, Object> arguments, StepContext context)
            throws AbortException {
        GreyStep.read(arguments, given -> ReleaseRequest.of(step, given));
        return new ReleaseExecution(context, step.name(), arguments);
    }

    @Override
    public boolean start() throws Exception {
        startOrAttach();
        return false;
    }

    @Override
    public void onResume() {
        try {
            startOrAttach();
        } catch (IOException | InterruptedException | RuntimeException e) {
            getContext().onFailure(e);
        }
    }

    private void startOrAttach() throws IOException, InterruptedException {
        block.watchResults(getContext().get(FlowNode.class).getId());
        ReleaseBlocks.add(getContext(), block);
        StepSpec spec = StepCatalog.named(step).orElseThrow();
        ManagedRelease managed = ReleaseManager.get()
                .startOrAttach(undertaking, getContext().get(Run.class), spec, arguments, new Waiting());
        undertaking = managed.id();
        pipeline().save().thenRun(managed::known);
        if (stopped != null) {
            managed.command(
                    io.jenkins.plugins.greyrelease.release.Release.Command.ABORT, Interrupted.describe(stopped));
        }
    }

    /** Aborts the release, but does not end the step. The step ends when the release has ended. */
    @Override
    public void stop(Throwable cause) {
        stopped = cause;
        managedRelease()
                .ifPresent(managed -> managed.command(
                        io.jenkins.plugins.greyrelease.release.Release.Command.ABORT, Interrupted.describe(cause)));
    }

    @Override
    public String getStatus() {
        return managedRelease()
                .map(managed -> managed.app() + ": " + managed.status().replace("\n", "; "))
                .orElse("starting");
    }

    private Optional<ManagedRelease> managedRelease() {
        return Optional.ofNullable(undertaking).flatMap(ReleaseManager.get()::managed);
    }

    private void finish(StepOutcome outcome) {
        pipeline().finish(outcome, block.failure().orElse(null), stopped);
    }

    private PipelineStepContext pipeline() {
        return new PipelineStepContext(getContext(), step);
    }

    /** Lets the release use the run's log, workspace and block. */
    private final class Waiting implements RunCallbacks {
        @Override
        public void log(String line) {
            pipeline().log(arguments, line);
        }

        @Override
        public boolean isFailing() {
            return pipeline().isFailing();
        }

        @Override
        public CompletableFuture<String> readFile(String path) {
            return pipeline().readFile(path);
        }

        @Override
        public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
            return pipeline().readManifests(source);
        }

        @Override
        public CompletableFuture<Programs.Exit> runProgram(Programs.Call call) {
            return AgentWorkspace.run(pipeline()::workspace, call, this::log);
        }

        @Override
        public CompletableFuture<ConfigFiles> readConfig(String path) {
            return pipeline().readConfig(path);
        }

        @Override
        public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
            return getContext().hasBody()
                    ? block.run(pipeline()::body, environment, label)
                    : CompletableFuture.completedFuture(ReleaseRun.NOT_ASKED_FOR);
        }

        @Override
        public void ended(StepOutcome outcome) {
            block.whenIdle(() -> finish(outcome));
        }
    }
}
