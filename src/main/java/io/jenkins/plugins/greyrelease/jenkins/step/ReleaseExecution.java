package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.AbortException;
import hudson.model.Run;
import io.jenkins.plugins.greyrelease.jenkins.config.JobDefaults;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.jenkins.release.RunCallbacks;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jenkinsci.plugins.workflow.graph.FlowNode;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;

/**
 * Runs a step that waits for a release. The release belongs to the {@link ReleaseManager}; this class only gives it
 * log, workspace and block, and finds it again after a restart.
 */
final class ReleaseExecution extends StepExecution {
    private static final long serialVersionUID = 1L;

    private final String step;
    private final LinkedHashMap<String, Object> arguments;
    private final StepBlock block = new StepBlock();
    /** Id of the managed release; null before it has begun. Running pipelines store the field's name. */
    private volatile String undertaking;
    /** Why Jenkins stopped the step; null: it did not. */
    private volatile Throwable stopped;

    private ReleaseExecution(StepContext context, String step, Map<String, Object> arguments) {
        super(context);
        this.step = step;
        this.arguments = new LinkedHashMap<>(arguments);
    }

    /** An execution of a step whose arguments, with the job's defaults, are good. */
    static ReleaseExecution of(GreyStep step, StepContext context) throws IOException, InterruptedException {
        Map<String, Object> arguments =
                JobDefaults.under(context.get(Run.class).getParent(), step.spec(), step.arguments());
        GreyStep.needBlock(step.spec(), context.hasBody());
        return of(step.spec(), arguments, context);
    }

    /** The same with all arguments; a block is not needed. */
    static ReleaseExecution of(StepSpec step, Map<String, Object> arguments, StepContext context)
            throws AbortException {
        GreyStep.read(arguments, given -> ReleaseRequest.of(step, given));
        return new ReleaseExecution(context, step.name(), arguments);
    }

    @Override
    public boolean start() throws Exception {
        attend();
        return false;
    }

    @Override
    public void onResume() {
        try {
            attend();
        } catch (IOException | InterruptedException | RuntimeException e) {
            getContext().onFailure(e);
        }
    }

    private void attend() throws IOException, InterruptedException {
        block.watchResults(getContext().get(FlowNode.class).getId());
        ReleaseBlocks.add(getContext(), block);
        StepSpec spec = StepCatalog.named(step).orElseThrow();
        ManagedRelease begun =
                ReleaseManager.get().attend(undertaking, getContext().get(Run.class), spec, arguments, new Waiting());
        undertaking = begun.id();
        surroundings().save().thenRun(begun::known);
        if (stopped != null) {
            begun.command(io.jenkins.plugins.greyrelease.release.Release.Command.ABORT, Interrupted.words(stopped));
        }
    }

    /** Only stops the release: the step ends when the release has ended. */
    @Override
    public void stop(Throwable cause) {
        stopped = cause;
        found().ifPresent(begun ->
                begun.command(io.jenkins.plugins.greyrelease.release.Release.Command.ABORT, Interrupted.words(cause)));
    }

    @Override
    public String getStatus() {
        return found().map(begun -> begun.app() + ": " + begun.status().replace("\n", "; "))
                .orElse("about to begin");
    }

    private Optional<ManagedRelease> found() {
        return Optional.ofNullable(undertaking).flatMap(ReleaseManager.get()::managed);
    }

    private void finish(StepOutcome outcome) {
        surroundings().finish(outcome, block.failure().orElse(null), stopped);
    }

    private PipelineStepContext surroundings() {
        return new PipelineStepContext(getContext(), step);
    }

    /** The run's log, workspace and block, for the release. */
    private final class Waiting implements RunCallbacks {
        @Override
        public void log(String line) {
            surroundings().log(arguments, line);
        }

        @Override
        public boolean isFailing() {
            return surroundings().isFailing();
        }

        @Override
        public CompletableFuture<String> readFile(String path) {
            return surroundings().readFile(path);
        }

        @Override
        public CompletableFuture<ConfigFiles> readConfig(String path) {
            return surroundings().readConfig(path);
        }

        @Override
        public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
            return getContext().hasBody()
                    ? block.run(surroundings()::body, environment, label)
                    : CompletableFuture.completedFuture(ReleaseRun.NOT_ASKED_FOR);
        }

        @Override
        public void ended(StepOutcome outcome) {
            block.whenIdle(() -> finish(outcome));
        }
    }
}
