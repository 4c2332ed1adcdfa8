package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Polls the clusters that were unreachable when a rollback started, until one of them responds.
 *
 * <p>Confined to the release's executor.
 */
final class UnreachableClusters {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final List<RolloutContext> contexts;
    private final ReleaseSpec spec;
    private final WorkloadStrategy strategy;
    private final Scheduler scheduler;
    private final Executor serial;
    private final ReleaseReopening owner;
    private boolean closed;

    UnreachableClusters(ReleaseStart.Result.Open open, RunningRelease.Parts parts) {
        this.contexts = open.contexts().values().stream()
                .filter(RolloutContext::isUnreachable)
                .toList();
        this.spec = open.state().spec();
        this.scheduler = parts.process().scheduler();
        this.strategy = parts.process().strategy(spec);
        this.serial = parts.serial();
        this.owner = parts.owner();
    }

    /** Reports the unreachable clusters and starts polling. Call only once. */
    void start(EventPublisher publisher) {
        contexts.forEach(context -> publisher.publishText(
                Kind.UNREACHABLE,
                context.name(),
                0,
                "the cluster is unreachable: " + context.refusal().get(0)
                        + ". The other clusters are rolling back now, and this cluster will roll back when it is"
                        + " reachable again. To end the release without this cluster, set 'without' to "
                        + context.name()));
        schedulePoll();
    }

    private void schedulePoll() {
        if (!contexts.isEmpty() && !closed) {
            scheduler.after(POLL_INTERVAL, () -> serial.execute(this::poll));
        }
    }

    /** Stops polling. */
    void close() {
        closed = true;
    }

    private void poll() {
        if (closed) {
            return;
        }
        List<CompletableFuture<Boolean>> requests = contexts.stream()
                .map(context -> strategy.find(context.cluster(), spec.namespace(), spec.app())
                        .handle((found, failure) -> failure == null))
                .toList();
        Futures.all(requests).thenAccept(reachable -> serial.execute(() -> onResponses(reachable)));
    }

    private void onResponses(List<Boolean> reachable) {
        for (int i = 0; i < reachable.size() && !closed; i++) {
            if (reachable.get(i)) {
                closed = true;
                owner.onReachable(contexts.get(i).name());
            }
        }
        schedulePoll();
    }
}
