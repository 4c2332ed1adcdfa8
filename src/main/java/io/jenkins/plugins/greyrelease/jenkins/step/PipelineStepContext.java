package io.jenkins.plugins.greyrelease.jenkins.step;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import hudson.AbortException;
import hudson.EnvVars;
import hudson.FilePath;
import hudson.Launcher;
import hudson.model.Computer;
import hudson.model.Result;
import hudson.model.Run;
import hudson.model.TaskListener;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.jenkins.failover.FailoversAction;
import io.jenkins.plugins.greyrelease.jenkins.release.AgentWorkspace;
import io.jenkins.plugins.greyrelease.jenkins.release.WorkspaceFiles;
import io.jenkins.plugins.greyrelease.jenkins.release.WorkspaceLayers;
import io.jenkins.plugins.greyrelease.jenkins.release.WorkspaceManifests;
import io.jenkins.plugins.greyrelease.jenkins.stage.Ending;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jenkinsci.plugins.workflow.actions.BodyInvocationAction;
import org.jenkinsci.plugins.workflow.actions.WarningAction;
import org.jenkinsci.plugins.workflow.graph.BlockEndNode;
import org.jenkinsci.plugins.workflow.graph.FlowNode;
import org.jenkinsci.plugins.workflow.steps.BodyExecution;
import org.jenkinsci.plugins.workflow.steps.BodyExecutionCallback;
import org.jenkinsci.plugins.workflow.steps.BodyInvoker;
import org.jenkinsci.plugins.workflow.steps.EnvironmentExpander;
import org.jenkinsci.plugins.workflow.steps.FlowInterruptedException;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/**
 * Gives this plugin's steps access to the pipeline: log, workspace, block and step completion.
 *
 * @param step the step's name
 */
record PipelineStepContext(StepContext context, String step) {
    private static final Logger LOGGER = Logger.getLogger(PipelineStepContext.class.getName());

    void log(String line) {
        try {
            context.get(TaskListener.class).getLogger().println(Printable.entry(line));
        } catch (IOException | InterruptedException e) {
            LOGGER.log(Level.WARNING, e, () -> "Cannot write this line to the build log: " + line);
        }
    }

    /**
     * Logs a line. Inside a parallel branch, the line is prefixed with the step's {@code app} argument, because the
     * output of the branches is interleaved.
     */
    void log(Map<String, Object> arguments, String line) {
        log(prefixed(arguments, line));
    }

    String prefixed(Map<String, Object> arguments, String line) {
        Object app = arguments.get("app");
        return app != null && isInParallel() ? "[" + app + "] " + line : line;
    }

    private boolean isInParallel() {
        try {
            return FlowMarks.inParallel(context.get(FlowNode.class).getEnclosingBlocks().stream());
        } catch (IOException | InterruptedException e) {
            LOGGER.log(Level.WARNING, e, () -> "Could not determine whether " + step + " runs in a parallel branch");
            return false;
        }
    }

    CompletableFuture<String> readFile(String path) {
        return CompletableFuture.supplyAsync(() -> read(path), Computer.threadPoolForRemoting);
    }

    private String read(String path) {
        try {
            return WorkspaceFiles.read(context.get(FilePath.class), path, "Run " + step + " inside a node { } block");
        } catch (IOException | InterruptedException e) {
            throw new RefusedException("cannot read '" + path + "' from the workspace: " + e.getMessage());
        }
    }

    CompletableFuture<Void> writeFile(String path, String text) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        WorkspaceFiles.write(
                                context.get(FilePath.class), path, text, "Run " + step + " inside a node { } block");
                    } catch (IOException | InterruptedException e) {
                        throw new RefusedException("cannot write '" + path + "': " + e.getMessage());
                    }
                },
                Computer.threadPoolForRemoting);
    }

    CompletableFuture<ConfigFiles> readConfig(String path) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return WorkspaceFiles.config(
                                context.get(FilePath.class), path, "Run " + step + " inside a node { } block");
                    } catch (IOException | InterruptedException e) {
                        throw new RefusedException("cannot read '" + path + "' from the workspace: " + e.getMessage());
                    }
                },
                Computer.threadPoolForRemoting);
    }

    CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return CompletableFuture.supplyAsync(
                () -> manifests(source.path()).read(source), Computer.threadPoolForRemoting);
    }

    private WorkspaceManifests manifests(String path) {
        try {
            FilePath workspace = context.get(FilePath.class);
            if (workspace == null) {
                throw new RefusedException(
                        "cannot read '" + path + "' without a workspace. Run " + step + " inside a node { } block");
            }
            return new WorkspaceManifests(workspace, context.get(Launcher.class), context.get(EnvVars.class));
        } catch (IOException | InterruptedException e) {
            throw new RefusedException("cannot read '" + path + "' from the workspace: " + e.getMessage());
        }
    }

    /** @throws IOException if the agent is offline */
    AgentWorkspace workspace() throws IOException, InterruptedException {
        FilePath workspace = context.get(FilePath.class);
        if (workspace == null) {
            throw DeployException.failed("no workspace is available. Run " + step + " inside a node { } block");
        }
        EnvironmentExpander expander = context.get(EnvironmentExpander.class);
        return new AgentWorkspace(
                workspace,
                context.get(Launcher.class),
                context.get(EnvVars.class),
                expander == null ? Set.of() : expander.getSensitiveVariables());
    }

    CompletableFuture<Layers> layers(LayerSpec order) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return WorkspaceLayers.make(
                                context.get(FilePath.class),
                                order,
                                context.get(FlowNode.class).getId(),
                                "Run " + step + " inside a node { } block",
                                this::log);
                    } catch (IOException | InterruptedException e) {
                        throw new RefusedException("cannot access the workspace: " + e.getMessage());
                    }
                },
                Computer.threadPoolForRemoting);
    }

    /**
     * Returns the agent name of the enclosing {@code node} block. If the Kubernetes plugin created the agent, this is
     * also the name of the agent's pod.
     */
    Optional<String> agent() {
        return Optional.of(variable("NODE_NAME")).filter(name -> !name.isEmpty());
    }

    /** Returns the current batch, if this step runs inside the block of a release step. */
    Optional<EnclosingBatch> batch() {
        try {
            return ReleaseBlocks.around(context);
        } catch (IOException | InterruptedException e) {
            throw new RefusedException(step + " cannot determine the enclosing release: " + e.getMessage());
        }
    }

    /** Returns the worst build result that has been set so far inside the block of the enclosing release step. */
    Optional<BuildMark> buildMark() {
        try {
            return ReleaseBlocks.markAround(context);
        } catch (IOException | InterruptedException e) {
            throw new RefusedException(step + " cannot determine the result of the preceding steps: " + e.getMessage());
        }
    }

    /** Returns an environment variable of the step, or an empty string if it is not set. */
    private String variable(String name) {
        try {
            return Optional.ofNullable(context.get(EnvVars.class))
                    .map(each -> each.get(name))
                    .orElse("");
        } catch (IOException | InterruptedException e) {
            throw new RefusedException("cannot read the environment of " + step + ": " + e.getMessage());
        }
    }

    /**
     * Whether the run is failing. A run is failing if its result is worse than SUCCESS. It is also failing if an
     * earlier step failed in the same block or in an enclosing block. Earlier steps must be inspected because, inside
     * {@code catch} and {@code finally}, Jenkins has not set the run's result yet. This method ignores failures inside
     * a block that later finished successfully. It also ignores the earlier attempts of a retry.
     */
    boolean isFailing() {
        try {
            Result result = context.get(Run.class).getResult();
            if (result != null && result != Result.SUCCESS) {
                return true;
            }
            for (FlowNode node = context.get(FlowNode.class); node != null; node = previous(node)) {
                if (node.getError() != null && node.getAction(BodyInvocationAction.class) == null) {
                    return true;
                }
            }
            return false;
        } catch (IOException | InterruptedException e) {
            throw new RefusedException(step + " cannot determine whether the run is failing: " + e.getMessage());
        }
    }

    /**
     * Returns the previous flow node, skipping the contents of finished blocks. Returns null at the start of the run.
     */
    private static FlowNode previous(FlowNode node) {
        return node instanceof BlockEndNode<?> end
                ? end.getStartNode()
                : node.getParents().stream().findFirst().orElse(null);
    }

    /** Saves the step's state with the run. A failure is logged, and the future still completes normally. */
    CompletableFuture<Void> save() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        FutureCallback<Void> callback = new FutureCallback<>() {
            @Override
            public void onSuccess(Void saved) {
                done.complete(null);
            }

            @Override
            public void onFailure(Throwable cause) {
                LOGGER.log(
                        Level.WARNING,
                        cause,
                        () -> "Could not save the state that " + step + " needs to resume after a Jenkins restart ("
                                + context + ")");
                done.complete(null);
            }
        };
        Futures.addCallback(context.saveState(), callback, MoreExecutors.directExecutor());
        return done;
    }

    /** Starts an execution of the block, for {@link StepBlock}. */
    BodyExecution body(Map<String, String> environment, String label, BodyExecutionCallback callback)
            throws IOException, InterruptedException {
        return body(context.newBodyInvoker(), environment, label, callback);
    }

    /**
     * Starts the body of a nested step with this step's environment. The body therefore does not see the
     * {@code STAGE_NAME} of a stage between the two steps.
     */
    BodyExecution body(
            BodyInvoker invoker, Map<String, String> environment, String label, BodyExecutionCallback callback)
            throws IOException, InterruptedException {
        EnvironmentExpander expander = EnvironmentExpander.merge(
                context.get(EnvironmentExpander.class), EnvironmentExpander.constant(environment));
        return invoker.withContext(expander)
                .withDisplayName(label)
                .withCallback(callback)
                .start();
    }

    /**
     * Ends the step.
     *
     * @param fromBlock the block's last exception, or null
     * @param stopped the cause that Jenkins gave when it stopped the step, or null
     */
    void finish(StepOutcome outcome, Throwable fromBlock, Throwable stopped) {
        Ending ending = ending(outcome, fromBlock, stopped);
        String warning = ending.warning();
        if (warning != null) {
            markUnstable(warning);
            log(outcome.message());
        }
        ending.complete(context);
    }

    /** Converts an outcome to the step's return value or exception. The parameters are those of {@link #finish}. */
    static Ending ending(StepOutcome outcome, Throwable fromBlock, Throwable stopped) {
        String message = Printable.entry(outcome.message());
        return switch (outcome.status()) {
            case SUCCESS -> new Ending(outcome.returned(), null, null);
            case UNSTABLE -> new Ending(outcome.returned(), null, message);
            case FAILURE -> Ending.failed(failureFor(message, false, fromBlock, stopped));
            case ABORTED -> Ending.failed(failureFor(message, true, fromBlock, stopped));
            case REFUSED, OPEN -> Ending.failed(new AbortException(message));
        };
    }

    /**
     * Ends a step that runs a task, like {@link #finish}. If the step ends with an exception from Jenkins or from the
     * block, the task's own message is also logged. That message would otherwise be lost, and it describes the state in
     * which the task left the clusters.
     */
    void finishTask(StepOutcome outcome, Throwable fromBlock, Throwable stopped) {
        boolean isAborted = outcome.status() == StepOutcome.Status.ABORTED;
        if ((isAborted || outcome.status() == StepOutcome.Status.FAILURE)
                && externalCause(isAborted, fromBlock, stopped).isPresent()) {
            log(step + ": " + outcome.message());
        }
        finish(outcome, fromBlock, stopped);
    }

    /** Shows the progress of a failover on the run's page. */
    void show(List<MoveProgress> moves) {
        try {
            Run<?, ?> run = context.get(Run.class);
            FailoversAction.show(run, context.get(FlowNode.class).getId(), moves);
            // Save the run only when no app is still being failed over. After a restart, the step reports unfinished
            // failovers again.
            if (moves.stream().noneMatch(move -> move.state() == MoveProgress.State.MOVING)) {
                run.save();
            }
        } catch (IOException | InterruptedException e) {
            LOGGER.log(Level.WARNING, "Could not store the progress of a failover in the run that performs it", e);
        }
    }

    void markUnstable(String message) {
        try {
            FlowNode node = context.get(FlowNode.class);
            node.addAction(new WarningAction(Result.UNSTABLE).withMessage(message));
            context.get(Run.class).setResult(Result.UNSTABLE);
        } catch (IOException | InterruptedException e) {
            LOGGER.log(Level.WARNING, e, () -> "Could not mark the run unstable: " + message);
        }
    }

    /**
     * Returns the exception with which the step fails. If the step's block caused the failure, the block's own
     * exception is returned.
     */
    private static Throwable failureFor(String message, boolean aborted, Throwable fromBlock, Throwable stopped) {
        return externalCause(aborted, fromBlock, stopped)
                .orElseGet(() -> aborted
                        ? new FlowInterruptedException(Result.ABORTED, true, new Interrupted(message))
                        : new AbortException(message));
    }

    /**
     * Returns the exception that ended the step, if that exception came from the step's block or from Jenkins.
     * Otherwise returns empty.
     */
    private static Optional<Throwable> externalCause(boolean aborted, Throwable fromBlock, Throwable stopped) {
        if (fromBlock != null && fromBlock instanceof FlowInterruptedException == aborted) {
            return Optional.of(fromBlock);
        }
        return aborted ? Optional.ofNullable(stopped) : Optional.empty();
    }
}
