package io.jenkins.plugins.greyrelease.jenkins.step;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.AbortException;
import hudson.model.Run;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.jenkins.config.JobDefaults;
import io.jenkins.plugins.greyrelease.jenkins.release.AgentWorkspace;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.jenkins.release.RunCallbacks;
import io.jenkins.plugins.greyrelease.jenkins.stage.EnclosingStage;
import io.jenkins.plugins.greyrelease.jenkins.stage.Ending;
import io.jenkins.plugins.greyrelease.jenkins.stage.ReleaseStages;
import io.jenkins.plugins.greyrelease.jenkins.stage.StagedCall;
import io.jenkins.plugins.greyrelease.jenkins.stage.StagedRelease;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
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
import org.jenkinsci.plugins.workflow.steps.BodyExecution;
import org.jenkinsci.plugins.workflow.steps.BodyExecutionCallback;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;

/**
 * Executes a step that waits for a release. The release itself runs in the {@link ReleaseManager}. This class only lets
 * the release use the log, the workspace and the step's block. After a restart, it reattaches to the release.
 */
final class ReleaseExecution extends StepExecution implements StagedRelease {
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

    /** Null if the release has no stages of its own, as in all pipelines that an older plugin version started. */
    private ReleaseStages stages;
    /** Whether the user gave no block. Set only if there are stages, because the step's body is then not that block. */
    private boolean lacksBlock;

    private ReleaseExecution(StepContext context, String step, Map<String, Object> arguments) {
        super(context);
        this.step = step;
        this.arguments = new LinkedHashMap<>(arguments);
    }

    /** Creates an execution after merging the arguments with the job's defaults and validating them. */
    static ReleaseExecution of(GreyStep step, StepContext context) throws IOException, InterruptedException {
        Optional<StagedCall> call = StagedCall.current();
        if (call.isEmpty()) {
            return validated(step, context, context.hasBody());
        }
        try {
            ReleaseExecution execution = validated(step, context, call.get().hasBlock());
            execution.lacksBlock = !call.get().hasBlock();
            execution.stages = call.get().createStages(execution, execution.subject());
            return execution;
        } catch (AbortException e) {
            // Fail inside a stage, because the viewers do not show the error of a step that has a block.
            ReleaseExecution rejected =
                    new ReleaseExecution(context, step.spec().name(), Map.of());
            ReleaseStages stages = call.get().createStages(rejected, rejected.subject());
            stages.end(Ending.failed(e));
            rejected.stages = stages;
            return rejected;
        }
    }

    /** Returns the name of the app or release group, or the step's name if the arguments have neither. */
    private String subject() {
        return String.valueOf(arguments.getOrDefault("app", arguments.getOrDefault("name", step)));
    }

    private static ReleaseExecution validated(GreyStep step, StepContext context, boolean hasBlock)
            throws IOException, InterruptedException {
        Map<String, Object> arguments =
                JobDefaults.under(context.get(Run.class).getParent(), step.spec(), step.arguments());
        Optional<String> blockError = step.spec().blockError(arguments, hasBlock);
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
        ReleaseStages shown = stages;
        if (shown == null) {
            block.watchResults(getContext().get(FlowNode.class).getId());
            attach();
            return;
        }
        if (!shown.hasEnded()) {
            block.forgetDeferred();
            attach();
        }
        shown.open();
    }

    private void attach() throws IOException, InterruptedException {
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
        if (stages != null) {
            stages.interrupted(cause);
        }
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

    @Override
    public void markFailed(Throwable failure) {
        EnclosingStage.markFailed(getContext(), failure);
    }

    @Override
    public void log(StepContext target, String line) {
        new PipelineStepContext(target, step).log(line);
    }

    @Override
    public boolean startCheck(StepContext check, BodyExecutionCallback first) {
        return block.startDeferred((environment, label, callback) -> {
            block.watchResults(check.get(FlowNode.class).getId());
            return pipeline().body(check.newBodyInvoker().withCallback(first), environment, label, callback);
        });
    }

    private Optional<ManagedRelease> managedRelease() {
        return Optional.ofNullable(undertaking).flatMap(ReleaseManager.get()::managed);
    }

    private void finish(StepOutcome outcome) {
        Throwable fromBlock = block.failure().orElse(null);
        ReleaseStages shown = stages;
        if (shown == null) {
            pipeline().finish(outcome, fromBlock, stopped);
            return;
        }
        Ending ending = PipelineStepContext.ending(outcome, fromBlock, stopped);
        String warning = ending.warning();
        if (warning != null) {
            pipeline().markUnstable(warning);
            shown.log(outcome.message());
        }
        shown.end(ending);
    }

    private PipelineStepContext pipeline() {
        return new PipelineStepContext(getContext(), step);
    }

    /** Lets the release use the run's log, workspace and block. */
    private final class Waiting implements RunCallbacks {
        @Override
        public void log(String line) {
            if (stages == null) {
                pipeline().log(arguments, line);
            } else {
                stages.log(pipeline().prefixed(arguments, line));
            }
        }

        @Override
        public void log(ReleaseEvent event, String line) {
            if (stages == null) {
                log(line);
            } else {
                stages.log(event, pipeline().prefixed(arguments, line));
            }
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
            return getContext().hasBody() && !lacksBlock
                    ? block.run(this::startBlock, environment, label)
                    : CompletableFuture.completedFuture(ReleaseRun.NOT_ASKED_FOR);
        }

        @CheckForNull
        private BodyExecution startBlock(Map<String, String> environment, String label, BodyExecutionCallback callback)
                throws IOException, InterruptedException {
            if (stages == null) {
                return pipeline().body(environment, label, callback);
            }
            stages.requestCheck(environment);
            return null;
        }

        @Override
        public void ended(StepOutcome outcome) {
            block.whenIdle(() -> finish(outcome));
        }
    }
}
