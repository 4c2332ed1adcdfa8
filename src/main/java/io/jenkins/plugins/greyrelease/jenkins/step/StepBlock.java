package io.jenkins.plugins.greyrelease.jenkins.step;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.model.Result;
import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.StopCauses;
import java.io.IOException;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jenkinsci.plugins.workflow.steps.BodyExecution;
import org.jenkinsci.plugins.workflow.steps.BodyExecutionCallback;
import org.jenkinsci.plugins.workflow.steps.FlowInterruptedException;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/**
 * Executes a step's block once per batch, one execution at a time. This object is serialized with the pipeline, so a
 * block that is still running after a controller restart is not started a second time.
 *
 * <p>Thread-safe, because both the release's threads and the pipeline's thread call this class.
 */
final class StepBlock implements Serializable {
    private static final long serialVersionUID = 1L;

    private static final Logger LOGGER = Logger.getLogger(StepBlock.class.getName());

    /**
     * Environment variables that are ignored when two batches are compared. Their values can change during the check of
     * one batch, for example if the app is scaled.
     */
    private static final Set<String> DESCRIPTIVE =
            Set.of("GREY_BATCHES", "GREY_SELECTOR", "GREY_STABLE_SELECTOR", "GREY_PREVIEW");

    /** The environment variables of the block's current execution, or null if the block is not running. */
    private LinkedHashMap<String, String> environment;

    /** Null if the block is not running, or if its start was deferred. */
    private BodyExecution body;
    /** Whether the result of the current execution is no longer needed. */
    private boolean unwanted;
    /**
     * The environment variables of the block's last execution. They are kept only if the result of that execution must
     * survive a restart. That applies to a result that has not been delivered to the release yet. It also applies to a
     * passed check, because the release might not yet have written that result to a cluster.
     */
    private LinkedHashMap<String, String> unheard;

    /** The exception that the block's last execution threw, or null if that execution passed. */
    private Throwable failure;

    /** The build result that the block's last execution set, or null if that execution did not set a result. */
    private BuildMark mark;

    /** The flow node ID of the release step. Null if the block belongs to a step that is not a release. */
    private volatile String releaseNode;

    /** The name of the result that the build had when the execution started, such as SUCCESS. Null if unknown. */
    private volatile String resultBefore;

    /**
     * Whether the result of the block's last execution has been delivered to the release since Jenkins last started.
     */
    private transient boolean isHeard;

    private transient CompletableFuture<Verdict> asked;
    private transient Runnable next;
    private transient String deferredLabel;

    /** Starts an execution of the block in the pipeline. */
    interface Starter {
        /** @return null to defer the start until {@link #startDeferred} is called */
        @CheckForNull
        BodyExecution start(Map<String, String> environment, String label, BodyExecutionCallback callback)
                throws IOException, InterruptedException;
    }

    /**
     * Executes the block for a batch. If an execution for the same batch started before a restart, waits for that
     * execution instead.
     *
     * @return the verdict; cancelling the future interrupts the execution
     */
    synchronized CompletableFuture<Verdict> run(Starter starter, Map<String, String> batch, String label) {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        verdict.whenComplete((answer, error) -> {
            if (verdict.isCancelled()) {
                cancelled(verdict);
            }
        });
        if (environment == null && !isHeard && isSame(batch, unheard)) {
            deliver(verdict);
        } else if (environment == null) {
            startBody(starter, batch, label, verdict);
        } else if (asked == null && !unwanted && isSame(batch, environment)) {
            asked = verdict;
        } else {
            next = () -> startBody(starter, batch, label, verdict);
            interrupt();
        }
        return verdict;
    }

    /**
     * Starts the execution that an earlier starter has deferred.
     *
     * @return false if no execution is waiting, or if it could not be started. The release then has its verdict
     */
    synchronized boolean startDeferred(Starter starter) {
        if (!isDeferred()) {
            return false;
        }
        try {
            body = starter.start(environment, deferredLabel, new Ended(this));
            return true;
        } catch (IOException | InterruptedException | IllegalStateException e) {
            ended(e, null);
            return false;
        }
    }

    /** Forgets an execution that had not started before a restart. The release requests it again if it is needed. */
    synchronized void forgetDeferred() {
        if (isDeferred() && asked == null) {
            environment = null;
        }
    }

    private boolean isDeferred() {
        return environment != null && body == null;
    }

    /**
     * Whether a stored execution belongs to this batch. Only variables that both maps contain are compared, because
     * another plugin version might have set more or fewer variables.
     */
    private static boolean isSame(Map<String, String> batch, Map<String, String> stored) {
        return stored != null
                && batch.entrySet().stream()
                        .filter(each -> !DESCRIPTIVE.contains(each.getKey()))
                        .allMatch(each -> each.getValue().equals(stored.getOrDefault(each.getKey(), each.getValue())));
    }

    /** Calls {@code then} once the block is not running. If the block is running now, it is interrupted first. */
    synchronized void whenIdle(Runnable then) {
        if (environment == null) {
            then.run();
        } else {
            next = then;
            interrupt();
        }
    }

    /** Returns the batch that the block is checking, or empty if the block is not running. */
    synchronized Optional<EnclosingBatch> batch() {
        return Optional.ofNullable(environment).flatMap(EnclosingBatch::of);
    }

    /**
     * Marks this block as the one that checks the batches of a release. If the block changes the build result, the
     * change is then reported to the release.
     */
    void watchResults(String node) {
        releaseNode = node;
    }

    /**
     * Returns the worst build result that the block's current execution has set before the flow node of {@code upTo}.
     */
    Optional<BuildMark> mark(StepContext upTo) throws IOException, InterruptedException {
        String before = resultBefore;
        return releaseNode == null
                ? Optional.empty()
                : FlowMarks.worst(upTo, releaseNode, before == null ? null : Result.fromString(before));
    }

    /** The exception that the block's last execution threw; empty if that execution passed. */
    synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    private void startBody(
            Starter starter, Map<String, String> batch, String label, CompletableFuture<Verdict> verdict) {
        if (verdict.isDone()) {
            return;
        }
        try {
            environment = new LinkedHashMap<>(batch);
            unwanted = false;
            unheard = null;
            asked = verdict;
            deferredLabel = label;
            body = starter.start(environment, label, new Ended(this));
        } catch (IOException | InterruptedException | IllegalStateException e) {
            environment = null;
            asked = null;
            verdict.completeExceptionally(e);
        }
    }

    private synchronized void cancelled(CompletableFuture<Verdict> verdict) {
        if (asked == verdict) {
            asked = null;
            interrupt();
        }
    }

    private void interrupt() {
        if (environment != null && !unwanted) {
            unwanted = true;
            if (body != null) {
                body.cancel(new FlowInterruptedException(
                        Result.ABORTED, false, new Interrupted(StopCauses.CHECK_NOT_NEEDED)));
            } else {
                ended(null, null);
            }
        }
    }

    private synchronized void ended(Throwable thrown, BuildMark marked) {
        LinkedHashMap<String, String> batch = environment;
        CompletableFuture<Verdict> listener = asked;
        Runnable then = next;
        boolean wanted = !unwanted;
        environment = null;
        body = null;
        asked = null;
        next = null;
        unwanted = false;
        if (wanted) {
            failure = thrown;
            mark = marked;
            unheard = batch;
            isHeard = false;
            if (listener != null) {
                deliver(listener);
            }
        }
        if (then != null) {
            then.run();
        }
    }

    private void deliver(CompletableFuture<Verdict> listener) {
        isHeard = true;
        // Keep the result only if the check passed without changing the build result. Any other check must run again
        // when a user resumes the release, even after a restart.
        unheard = failure == null && mark == null ? unheard : null;
        listener.complete(failure == null && mark != null ? new Verdict.Marked(mark) : verdictOf(failure));
    }

    /** Maps an interruption to an abort, and any other exception to a failed check. */
    static Verdict verdictOf(Throwable thrown) {
        if (thrown == null) {
            return new Verdict.Passed();
        }
        return thrown instanceof FlowInterruptedException interrupted
                ? new Verdict.Aborted(Interrupted.sentence(interrupted))
                : new Verdict.Rejected(Causes.describe(thrown));
    }

    /** The callback that Jenkins invokes when an execution of the block starts and ends. */
    static final class Ended extends BodyExecutionCallback {
        private static final long serialVersionUID = 1L;

        private final StepBlock block;

        Ended(StepBlock block) {
            this.block = block;
        }

        @Override
        public void onStart(StepContext context) {
            try {
                block.resultBefore = block.releaseNode == null
                        ? null
                        : FlowMarks.result(context).toString();
            } catch (IOException | InterruptedException e) {
                LOGGER.log(Level.WARNING, "Could not read the result of the build before a check", e);
                block.resultBefore = null;
            }
        }

        @Override
        public void onSuccess(StepContext context, Object result) {
            try {
                block.ended(null, block.mark(context).orElse(null));
            } catch (IOException | InterruptedException e) {
                block.ended(new IOException("Could not read the results of the steps in the check", e), null);
            }
        }

        @Override
        public void onFailure(StepContext context, Throwable thrown) {
            block.ended(thrown, null);
        }
    }
}
