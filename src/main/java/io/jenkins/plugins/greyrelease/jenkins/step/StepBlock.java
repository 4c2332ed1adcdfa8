package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.model.Result;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import java.io.IOException;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jenkinsci.plugins.workflow.steps.BodyExecution;
import org.jenkinsci.plugins.workflow.steps.BodyExecutionCallback;
import org.jenkinsci.plugins.workflow.steps.FlowInterruptedException;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/**
 * Runs the block of a step, once for each batch and one at a time. Stored with the running pipeline: after a restart of
 * the controller, a block that is still running is not started a second time.
 *
 * <p>Thread-safe: called on the release's threads and on the pipeline's.
 */
final class StepBlock implements Serializable {
    private static final long serialVersionUID = 1L;

    /** The variables of the run that is under way; null: none is. */
    private LinkedHashMap<String, String> environment;

    private BodyExecution body;
    /** Whether the result of the run under way is no longer needed. */
    private boolean unwanted;
    /** The variables of a run that ended after a restart, before the release was back to receive the result. */
    private LinkedHashMap<String, String> unheard;

    /** The exception of the last run; null: it passed. */
    private Throwable failure;

    private transient CompletableFuture<Verdict> asked;
    private transient Runnable next;

    /** Starts a run of the block in the pipeline. */
    interface Starter {
        BodyExecution start(Map<String, String> environment, String label, BodyExecutionCallback callback)
                throws IOException, InterruptedException;
    }

    /**
     * Runs the block, or waits for a run of the same batch that is under way since before a restart.
     *
     * @return cancelling it interrupts the run
     */
    synchronized CompletableFuture<Verdict> run(Starter starter, Map<String, String> batch, String label) {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        verdict.whenComplete((answer, broken) -> {
            if (verdict.isCancelled()) {
                cancelled(verdict);
            }
        });
        if (environment == null && isSame(batch, unheard)) {
            unheard = null;
            verdict.complete(verdictOf(failure));
        } else if (environment == null) {
            begin(starter, batch, label, verdict);
        } else if (asked == null && !unwanted && isSame(batch, environment)) {
            asked = verdict;
        } else {
            next = () -> begin(starter, batch, label, verdict);
            interrupt();
        }
        return verdict;
    }

    /**
     * Whether a stored run is of this batch. Another version of the plugin may have given it more variables, or fewer.
     */
    private static boolean isSame(Map<String, String> batch, Map<String, String> stored) {
        return stored != null
                && batch.entrySet().stream()
                        .allMatch(each -> each.getValue().equals(stored.getOrDefault(each.getKey(), each.getValue())));
    }

    /** Calls {@code then} when no run is under way: at once, or after interrupting the present one. */
    synchronized void whenIdle(Runnable then) {
        if (environment == null) {
            then.run();
        } else {
            next = then;
            interrupt();
        }
    }

    /** The batch that the block is running for; empty if it is not running. */
    synchronized Optional<EnclosingBatch> batch() {
        return Optional.ofNullable(environment).flatMap(EnclosingBatch::of);
    }

    /** The exception of the last run; empty if it passed. */
    synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    private void begin(Starter starter, Map<String, String> batch, String label, CompletableFuture<Verdict> verdict) {
        if (verdict.isDone()) {
            return;
        }
        try {
            environment = new LinkedHashMap<>(batch);
            unwanted = false;
            unheard = null;
            asked = verdict;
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
                        Result.ABORTED, false, new Interrupted("nothing depends on this check any more")));
            }
        }
    }

    private synchronized void ended(Throwable thrown) {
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
            if (listener == null) {
                unheard = batch;
            } else {
                listener.complete(verdictOf(thrown));
            }
        }
        if (then != null) {
            then.run();
        }
    }

    /** The verdict: an interruption is an abort, any other exception a failed check. */
    static Verdict verdictOf(Throwable thrown) {
        if (thrown == null) {
            return new Verdict.Passed();
        }
        return thrown instanceof FlowInterruptedException interrupted
                ? new Verdict.Aborted(Interrupted.sentence(interrupted))
                : new Verdict.Rejected(Causes.words(thrown));
    }

    /** Called at the end of a run. */
    static final class Ended extends BodyExecutionCallback {
        private static final long serialVersionUID = 1L;

        private final StepBlock block;

        Ended(StepBlock block) {
            this.block = block;
        }

        @Override
        public void onSuccess(StepContext context, Object result) {
            block.ended(null);
        }

        @Override
        public void onFailure(StepContext context, Throwable thrown) {
            block.ended(thrown);
        }
    }
}
