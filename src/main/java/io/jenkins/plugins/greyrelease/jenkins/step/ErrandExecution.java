package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.AbortException;
import hudson.model.Computer;
import hudson.model.Run;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.jenkins.config.JobDefaults;
import io.jenkins.plugins.greyrelease.jenkins.release.AgentWorkspace;
import io.jenkins.plugins.greyrelease.jenkins.release.FreezeOverridePermission;
import io.jenkins.plugins.greyrelease.jenkins.release.PodExecPermission;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.jenkins.release.RunCallbacks;
import io.jenkins.plugins.greyrelease.jenkins.release.StepTasks;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;

/**
 * Executes a step that runs a task rather than a release. Unlike a release, a task does not outlive its Jenkins run.
 * After a controller restart, the task starts again and can read the notes that it stored earlier. If the step's body
 * is still running, it is not started a second time. Never rename this class, because its name is part of the
 * serialized state of running pipelines.
 */
final class ErrandExecution extends StepExecution {
    private static final long serialVersionUID = 1L;
    private static final String BRIEFING = "briefing";
    private static final String BRIEFING_MESSAGES = "briefing-messages";

    private final String step;
    private final LinkedHashMap<String, Object> arguments;
    private final StepBlock block = new StepBlock();
    private LinkedHashMap<String, String> notes = new LinkedHashMap<>();
    /** The cause that Jenkins gave when it stopped the step, or null if the step was not stopped. */
    private volatile Throwable stopped;

    private transient volatile TaskRunner work;

    private ErrandExecution(StepContext context, String step, Map<String, Object> arguments) {
        super(context);
        this.step = step;
        this.arguments = new LinkedHashMap<>(arguments);
    }

    /**
     * Creates an execution after merging the arguments with the job's defaults and validating them. If the arguments
     * require the step to perform a release, returns a {@link ReleaseExecution} instead.
     */
    static StepExecution of(GreyStep step, StepContext context) throws IOException, InterruptedException {
        Map<String, Object> arguments =
                JobDefaults.under(context.get(Run.class).getParent(), step.spec(), step.arguments());
        StepTask task = GreyStep.read(arguments, given -> StepCatalog.task(step.spec(), given))
                .orElseThrow();
        if (task.canaryBatch().isPresent()) {
            return ReleaseExecution.of(
                    StepCatalog.CANARY_BATCH, task.canaryBatch().get(), context);
        }
        Optional<String> unusedBlockError = step.spec().unusedBlockError(context.hasBody(), task);
        if (unusedBlockError.isPresent()) {
            throw new AbortException(unusedBlockError.get());
        }
        Optional<String> forbidden =
                task.runsCommands() ? PodExecPermission.problem(context.get(Run.class)) : Optional.empty();
        if (task.overridesFreezes()) {
            forbidden = FreezeOverridePermission.problem(context.get(Run.class));
        }
        if (forbidden.isPresent()) {
            throw new AbortException(step.spec().name() + ": " + forbidden.get());
        }
        GreyStep.requireBlock(step.spec(), context.hasBody());
        return new ErrandExecution(context, step.spec().name(), arguments);
    }

    @Override
    public boolean start() throws Exception {
        startTask();
        return false;
    }

    @Override
    public void onResume() {
        try {
            startTask();
        } catch (IOException | InterruptedException | RuntimeException e) {
            getContext().onFailure(e);
        }
    }

    private void startTask() throws IOException, InterruptedException {
        TaskRunner newRunner = StepTasks.of(
                getContext().get(Run.class), StepCatalog.named(step).orElseThrow(), arguments, new Callbacks());
        work = newRunner;
        if (stopped != null) {
            newRunner.stop(Interrupted.describe(stopped));
        }
        ReleaseManager manager = ReleaseManager.get();
        newRunner.start().thenAccept(end -> {
            // If the task fails while Jenkins is shutting down, do not fail the step, because the shutdown might be the
            // cause. The task runs again after the restart.
            if (end.status() == StepOutcome.Status.SUCCESS || !manager.isShuttingDown()) {
                block.whenIdle(() -> finish(end));
            }
        });
    }

    private void finish(StepOutcome outcome) {
        pipeline().finishTask(outcome, block.failure().orElse(null), stopped);
    }

    /**
     * Locks the task's notes during serialization. Jenkins serializes the pipeline on another thread, and the step
     * could change the notes at the same time.
     */
    private void writeObject(ObjectOutputStream out) throws IOException {
        synchronized (notes) {
            out.defaultWriteObject();
        }
    }

    /** Older plugin versions did not serialize the task's notes. */
    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        notes = notes == null ? new LinkedHashMap<>() : notes;
    }

    /** Stops the task. The task starts no new work, and the step ends when the calls in progress have completed. */
    @Override
    public void stop(Throwable cause) {
        stopped = cause;
        TaskRunner current = work;
        if (current != null) {
            current.stop(Interrupted.describe(cause));
        }
    }

    @Override
    public String getStatus() {
        TaskRunner current = work;
        return current == null ? "starting" : current.status();
    }

    private PipelineStepContext pipeline() {
        return new PipelineStepContext(getContext(), step);
    }

    /** Gives the task access to the build's log, workspace and block. */
    private final class Callbacks implements RunCallbacks {
        @Override
        public void log(String line) {
            pipeline().log(arguments, line);
        }

        @Override
        public CompletableFuture<String> readFile(String path) {
            return pipeline().readFile(path);
        }

        @Override
        public CompletableFuture<Void> writeFile(String path, String text) {
            return pipeline().writeFile(path, text);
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
        public CompletableFuture<Layers> layers(LayerSpec order) {
            return pipeline().layers(order);
        }

        @Override
        public void moves(List<MoveProgress> moves) {
            pipeline().show(moves);
        }

        @Override
        public Optional<BuildMark> buildMark() {
            return pipeline().buildMark();
        }

        @Override
        public Optional<EnclosingBatch> batch() {
            return pipeline().batch();
        }

        @Override
        public Optional<String> agent() {
            return pipeline().agent();
        }

        @Override
        public CompletableFuture<StepOutcome> ask(String message) {
            CompletableFuture<StepOutcome> answer = new CompletableFuture<>();
            Computer.threadPoolForRemoting.execute(() -> {
                try {
                    Futures.pass(createApproval(message, answer).start(), answer);
                } catch (IOException | InterruptedException | RuntimeException e) {
                    answer.completeExceptionally(e);
                }
            });
            return answer;
        }

        /** Stores the summary for an approval's voters, so that they see the same text after a restart. */
        private void storeBriefing(List<Message> lines) {
            String text = String.join("\n", Message.texts(lines));
            if (kept(BRIEFING).filter(text::equals).isEmpty()) {
                keep(BRIEFING_MESSAGES, Message.store(lines));
                keep(BRIEFING, text);
            }
        }

        private RunApproval createApproval(String message, CompletableFuture<?> answer)
                throws IOException, InterruptedException {
            Map<String, Object> given = JobDefaults.under(
                    getContext().get(Run.class).getParent(), StepCatalog.MANUAL_APPROVAL, Map.of("message", message));
            RunApproval approval = RunApproval.of(
                    getContext(),
                    RunApproval.id(getContext()),
                    ManualApprovalArgs.from(given),
                    kept(BRIEFING)
                            .map(text -> Message.load(
                                    kept(BRIEFING_MESSAGES).orElse(null),
                                    text.lines().toList()))
                            .orElse(null),
                    this::storeBriefing);
            answer.whenComplete((outcome, failure) -> {
                if (answer.isCancelled()) {
                    Computer.threadPoolForRemoting.execute(
                            () -> approval.withdraw(Message.of("briefing.step-stopped", "the step was stopped")));
                }
            });
            return approval;
        }

        @Override
        public Optional<String> kept(String name) {
            synchronized (notes) {
                return Optional.ofNullable(notes.get(name));
            }
        }

        @Override
        public CompletableFuture<Void> keep(String name, String text) {
            synchronized (notes) {
                notes.put(name, text);
            }
            return pipeline().save();
        }

        @Override
        public boolean hasBlock() {
            return getContext().hasBody();
        }

        @Override
        public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
            return block.run(pipeline()::body, environment, label);
        }

        @Override
        public void ended(StepOutcome outcome) {
            throw new IllegalStateException("ended() must not be called for a task");
        }
    }
}
