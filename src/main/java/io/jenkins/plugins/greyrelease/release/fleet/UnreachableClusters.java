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
    private static final Duration AGAIN = Duration.ofSeconds(10);

    private final List<RolloutContext> places;
    private final ReleaseSpec spec;
    private final WorkloadStrategy strategy;
    private final Scheduler scheduler;
    private final Executor serial;
    private final ReleaseReopening owner;
    private boolean closed;

    UnreachableClusters(ReleaseStart.Result.Open open, RunningRelease.Parts parts) {
        this.places =
                open.places().values().stream().filter(RolloutContext::isSilent).toList();
        this.spec = open.state().spec();
        this.scheduler = parts.engine().scheduler();
        this.strategy = parts.engine().strategy();
        this.serial = parts.serial();
        this.owner = parts.owner();
    }

    /** Reports the unreachable clusters and starts polling. Call only once. */
    void begin(EventPublisher publisher) {
        places.forEach(place -> publisher.say(
                Kind.UNREACHABLE,
                place.name(),
                0,
                "not every cluster answers, and the others roll back without waiting for it: "
                        + place.refusal().get(0) + ". It rolls back when it answers. To end the release without it,"
                        + " add --without " + place.name()));
        watch();
    }

    private void watch() {
        if (!places.isEmpty() && !closed) {
            scheduler.after(AGAIN, () -> serial.execute(this::ask));
        }
    }

    /** Stops polling. */
    void close() {
        closed = true;
    }

    private void ask() {
        if (closed) {
            return;
        }
        List<CompletableFuture<Boolean>> asked = places.stream()
                .map(place -> strategy.find(place.cluster(), spec.namespace(), spec.app())
                        .handle((found, failure) -> failure == null))
                .toList();
        Futures.all(asked).thenAccept(answers -> serial.execute(() -> heard(answers)));
    }

    private void heard(List<Boolean> answers) {
        for (int i = 0; i < answers.size() && !closed; i++) {
            if (answers.get(i)) {
                closed = true;
                owner.answers(places.get(i).name());
            }
        }
        watch();
    }
}
