package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Connects a release to the Jenkins run that waits for the release. After a controller restart, the release might
 * resume before the run does. Log lines and any pending batch check are buffered until the run resumes. If a batch
 * needs a check after the run has ended or was deleted, the release is aborted.
 *
 * <p>Thread-safe.
 */
final class RunAttachment {
    /** The maximum number of log lines to buffer while the run has not resumed. The oldest lines are dropped first. */
    private static final int MAX_BUFFERED_LINES = 500;

    /** All steps that have attached to this release. The last element is the current step. */
    private final List<RunCallbacks> attached = new ArrayList<>();

    private final List<Consumer<RunCallbacks>> unheard = new ArrayList<>();
    private RunCallbacks present;
    private boolean expected;
    private String gone;
    private PendingCheck pendingCheck;
    private StepOutcome outcome;
    /**
     * Completes with the run's callbacks when the run attaches. Completes with null if the run has ended or was
     * deleted.
     */
    private CompletableFuture<RunCallbacks> coming = new CompletableFuture<>();

    /** A check that the release waits for. */
    private static final class PendingCheck {
        final Map<String, String> environment;
        final String label;
        final CompletableFuture<Verdict> answer = new CompletableFuture<>();
        CompletableFuture<Verdict> forwarded;

        PendingCheck(Map<String, String> environment, String label) {
            this.environment = environment;
            this.label = label;
        }
    }

    /** Reserves the release for a step that is about to attach, so that no other step claims the release. */
    synchronized void expect() {
        expected = true;
    }

    /**
     * Attaches a step to the release. Steps that attached earlier are still notified when the release ends, because any
     * of them might own the release: two steps of a run can have the same arguments, and a release that an earlier
     * plugin version saved does not record which step started it.
     */
    void attach(RunCallbacks callbacks) {
        PendingCheck pending;
        StepOutcome end;
        CompletableFuture<RunCallbacks> awaited;
        synchronized (this) {
            attached.add(callbacks);
            present = callbacks;
            gone = null;
            pending = pendingCheck;
            end = outcome;
            awaited = coming;
            unheard.forEach(line -> line.accept(callbacks));
            unheard.clear();
        }
        awaited.complete(callbacks);
        if (end != null) {
            callbacks.ended(end);
        } else if (pending != null) {
            forward(pending, callbacks);
        }
    }

    /** Called when the run has ended or was deleted. */
    void orphan(String reason) {
        PendingCheck pending;
        CompletableFuture<RunCallbacks> awaited;
        synchronized (this) {
            present = null;
            attached.clear();
            unheard.clear();
            expected = false;
            gone = reason;
            pending = pendingCheck;
            awaited = coming;
            coming = new CompletableFuture<>();
        }
        awaited.complete(null);
        if (pending != null) {
            pending.answer.complete(new Verdict.Aborted(reason));
        }
    }

    /** Whether the run has ended or was deleted. */
    synchronized boolean isOrphaned() {
        return gone != null;
    }

    /** Whether a step is attached, or about to be. */
    synchronized boolean isAttached() {
        return present != null || expected;
    }

    void log(String line) {
        write(callbacks -> callbacks.log(line));
    }

    void log(ReleaseEvent event, String line) {
        write(callbacks -> callbacks.log(event, line));
    }

    private void write(Consumer<RunCallbacks> line) {
        RunCallbacks callbacks;
        synchronized (this) {
            callbacks = present;
            if (callbacks == null && gone == null) {
                unheard.add(line);
                unheard.subList(0, Math.max(0, unheard.size() - MAX_BUFFERED_LINES))
                        .clear();
            }
        }
        if (callbacks != null) {
            line.accept(callbacks);
        }
    }

    CompletableFuture<String> readFile(String path) {
        return read(path, callbacks -> callbacks.readFile(path));
    }

    CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
        return read(source.path(), callbacks -> callbacks.readManifests(source));
    }

    CompletableFuture<ConfigFiles> readConfig(String path) {
        return read(path, callbacks -> callbacks.readConfig(path));
    }

    /**
     * Reads from the workspace. If the run has not resumed yet, waits for the run, because only the run can access the
     * workspace.
     */
    private <T> CompletableFuture<T> read(String path, Function<RunCallbacks, CompletableFuture<T>> reading) {
        return awaitRun()
                .thenCompose(callbacks -> callbacks == null
                        ? CompletableFuture.failedFuture(new RefusedException("cannot read '" + path
                                + "' from the workspace because the run has ended or was deleted"))
                        : reading.apply(callbacks));
    }

    CompletableFuture<Programs.Exit> runProgram(Programs.Call call) {
        return awaitRun()
                .thenCompose(callbacks -> callbacks == null
                        ? CompletableFuture.failedFuture(DeployException.failed(
                                "no workspace is available, because the run has ended or was deleted"))
                        : callbacks.runProgram(call));
    }

    private synchronized CompletableFuture<RunCallbacks> awaitRun() {
        return present != null || gone != null ? CompletableFuture.completedFuture(present) : coming;
    }

    CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
        PendingCheck check = new PendingCheck(environment, label);
        RunCallbacks callbacks;
        synchronized (this) {
            if (gone != null) {
                return CompletableFuture.completedFuture(new Verdict.Aborted(gone));
            }
            pendingCheck = check;
            callbacks = present;
        }
        check.answer.whenComplete((verdict, failure) -> {
            CompletableFuture<Verdict> running;
            synchronized (this) {
                running = check.forwarded;
                pendingCheck = pendingCheck == check ? null : pendingCheck;
            }
            if (check.answer.isCancelled() && running != null) {
                running.cancel(false);
            }
        });
        if (callbacks != null) {
            forward(check, callbacks);
        }
        return check.answer;
    }

    private void forward(PendingCheck pending, RunCallbacks callbacks) {
        CompletableFuture<Verdict> running = callbacks.block(pending.environment, pending.label);
        synchronized (this) {
            pending.forwarded = running;
        }
        if (pending.answer.isCancelled()) {
            running.cancel(false);
        }
        running.whenComplete((verdict, failure) -> {
            if (failure == null) {
                pending.answer.complete(verdict);
            } else if (!running.isCancelled()) {
                pending.answer.completeExceptionally(failure);
            }
        });
    }

    /** Called when the release has ended. */
    void ended(StepOutcome end) {
        List<RunCallbacks> all;
        synchronized (this) {
            outcome = end;
            all = List.copyOf(attached);
        }
        all.forEach(callbacks -> callbacks.ended(end));
    }
}
