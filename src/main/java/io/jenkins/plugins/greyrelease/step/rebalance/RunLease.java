package io.jenkins.plugins.greyrelease.step.rebalance;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.cluster.LeaseKeeper;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The Lease that allows only one run in a cluster. A second run waits until the first has ended or died. */
final class RunLease {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_FAILURES = 5;

    private final String owner;
    private final StepEnvironment host;
    private final String cluster;
    private final Executor serial;
    private final LeaseKeeper keeper;
    private final CompletableFuture<Void> acquired = new CompletableFuture<>();
    private int failures;
    private boolean hasLoggedWait;

    RunLease(StepEnvironment host, Cluster cluster, Consumer<RuntimeException> onBug) {
        this.host = host;
        this.cluster = cluster.name();
        owner = Leftovers.OWNER_PREFIX + host.ids().next(10);
        serial = new SerialExecutor(host.scheduler(), onBug);
        keeper = new LeaseKeeper(
                        new LeaseKeeper.LeaseRef(cluster, MoveLog.NAMESPACE, MoveLog.NAME, owner),
                        host.scheduler(),
                        host.ids(),
                        serial)
                .polling(POLL_INTERVAL);
    }

    /** The identity of this run. It differs after each restart. */
    String owner() {
        return owner;
    }

    CompletableFuture<Void> acquire() {
        serial.execute(() -> {
            if (!acquired.isDone()) {
                keeper.acquire(this::changed, this::failed).thenRun(() -> acquired.complete(null));
            }
        });
        return acquired;
    }

    private void changed() {
        failures = 0;
        if (keeper.isWaiting() && !hasLoggedWait) {
            hasLoggedWait = true;
            host.log("[" + cluster + "] waiting for " + keeper.otherHolder() + " to end, or for its Lease to expire");
        }
    }

    private void failed(KubeException cause) {
        if (!cause.passing() && cause.reason() != KubeException.Reason.NOT_FOUND || ++failures >= MAX_FAILURES) {
            acquired.completeExceptionally(cause);
        }
    }

    /** Makes {@link #acquire} fail, unless the Lease is already held. */
    void stopWaiting(RuntimeException cause) {
        serial.execute(() -> acquired.completeExceptionally(cause));
    }

    boolean wasAcquired() {
        return acquired.isDone() && !acquired.isCompletedExceptionally();
    }

    /** Starts a call only if no other run can have taken the Lease over. */
    <T> CompletableFuture<T> ifHeld(Supplier<CompletableFuture<T>> call) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            if (!keeper.isRecentlyRenewed()) {
                                throw new KubeException(
                                        cluster,
                                        "renew lease/" + MoveLog.NAME + " in " + MoveLog.NAMESPACE,
                                        KubeException.Reason.TIMEOUT,
                                        0,
                                        "the Lease was not renewed in time. Run the step again");
                            }
                            return call.get();
                        },
                        serial)
                .thenCompose(started -> started);
    }

    /** @param delete whether to delete the Lease. Otherwise it expires, which needs no reachable cluster */
    CompletableFuture<Void> release(boolean delete) {
        return CompletableFuture.runAsync(keeper::detach, serial)
                .thenComposeAsync(
                        detached -> delete ? keeper.giveUp() : CompletableFuture.completedFuture(null), serial);
    }
}
