package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.preflight.Preflight;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Repeats preflight in a cluster where it failed, for a release that is already in progress in other clusters. The
 * retries begin when the release reaches this cluster, and continue until preflight passes.
 *
 * <p>Confined to the release's executor.
 */
final class DeferredPreflight {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(60);

    private final RolloutContext context;
    private final ReleaseSpec spec;
    private final String release;
    private final ProcessContext process;
    private final Executor serial;
    private final Listener callback;
    /**
     * Incremented whenever the cluster gets a new {@link RolloutGoal}, so that responses to older requests are ignored.
     */
    private int generation;

    private Scheduler.Timer timer;

    /** Receives the results of the repeated preflight. */
    interface Listener {
        /** Called when preflight has passed, or when the cluster already runs the new version. */
        void opened(RolloutContext context);

        /** Called when preflight has failed again, or when a rollback has nothing to undo in the cluster. */
        void settled(RolloutAction action);
    }

    DeferredPreflight(
            RolloutContext context,
            ReleaseSpec spec,
            String release,
            ProcessContext process,
            Executor serial,
            Listener callback) {
        this.context = context;
        this.spec = spec;
        this.release = release;
        this.process = process;
        this.serial = serial;
        this.callback = callback;
    }

    /**
     * Runs the preflight checks immediately, and repeats them every minute for as long as the release has work to do in
     * this cluster.
     */
    void setGoal(RolloutGoal goal) {
        close();
        if (goal instanceof RolloutGoal.Back || goal instanceof RolloutGoal.Claim) {
            rollBack(goal);
        } else if (!(goal instanceof RolloutGoal.Hold)) {
            // If a registry did not have the image last time, preflight checks that registry again.
            request(
                    new Preflight(context.member(), spec, release, process.imageSources(), process).check(),
                    "preflight",
                    result -> onResult(result, goal),
                    reason -> onRejected(reason, goal));
        }
    }

    /** Stops retrying. */
    void close() {
        generation++;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /**
     * Rolls the cluster back if this release has locked it. If the cluster is unreachable, the rollback does not wait,
     * because this process has written nothing to the cluster.
     */
    private void rollBack(RolloutGoal goal) {
        request(
                process.strategy(spec).find(context.cluster(), spec.namespace(), spec.app()),
                "read " + spec.app(),
                found -> found.filter(this::isLocked)
                        .ifPresentOrElse(stable -> resume(stable, goal), () -> untouched("")),
                reason -> untouched(", according to the last known state (" + reason + ")"));
    }

    private void untouched(String remark) {
        callback.settled(new RolloutAction.Reached(End.OLD, spec.app() + " was not changed by this release" + remark));
    }

    /**
     * Whether this release has locked the app. That is possible even though this process never wrote the lock: a write
     * from a crashed process can arrive after this process first read the labels.
     */
    private boolean isLocked(HasMetadata stable) {
        return release.equals(Workloads.label(stable, ReleaseLabels.RELEASE));
    }

    private void resume(HasMetadata stable, RolloutGoal goal) {
        request(
                process.strategy(spec).inProgress(context.member(), localSpec(), stable),
                "read " + spec.app(),
                callback::opened,
                reason -> onRejected(reason, goal));
    }

    private ReleaseSpec localSpec() {
        return process.imageSources().in(context.member().spec(), spec);
    }

    private void onResult(PreflightResult result, RolloutGoal goal) {
        if (result instanceof PreflightResult.Ready ready) {
            callback.opened(RolloutContext.ready(context.member(), spec, ready));
        } else if (result instanceof PreflightResult.Done done) {
            request(
                    process.strategy(spec).ended(context.member(), localSpec(), done.stable(), false),
                    "read " + spec.app(),
                    callback::opened,
                    reason -> onRejected(reason, goal));
        } else if (result instanceof PreflightResult.InProgress own && isLocked(own.stable())) {
            resume(own.stable(), goal);
        } else if (result instanceof PreflightResult.InProgress other) {
            onRejected(
                    "release " + Workloads.label(other.stable(), ReleaseLabels.RELEASE)
                            + " is in progress in this cluster",
                    goal);
        } else if (result instanceof PreflightResult.Refused rejection) {
            onRejected(String.join("; ", rejection.problems()), goal);
        } else {
            onRejected(((PreflightResult.NoResponse) result).cause().getMessage(), goal);
        }
    }

    private <T> void request(
            CompletableFuture<T> call, String operation, Consumer<T> onSuccess, Consumer<String> onFailure) {
        int requestGeneration = generation;
        call.whenComplete((answer, failure) -> serial.execute(() -> {
            if (requestGeneration != generation) {
                return;
            }
            if (failure == null) {
                onSuccess.accept(answer);
            } else {
                onFailure.accept(
                        KubeCalls.cause(context.name(), operation, failure).getMessage());
            }
        }));
    }

    private void onRejected(String reason, RolloutGoal goal) {
        callback.settled(
                new RolloutAction.Stop(
                        "refused",
                        "the release cannot start in this cluster: " + reason
                                + ". Preflight is retried every minute. To stop waiting and restore the old version in the other clusters, roll back"));
        timer = process.scheduler().after(RETRY_INTERVAL, () -> serial.execute(() -> setGoal(goal)));
    }
}
