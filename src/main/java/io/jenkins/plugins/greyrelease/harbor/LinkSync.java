package io.jenkins.plugins.greyrelease.harbor;

import io.jenkins.plugins.greyrelease.image.Registry;
import io.jenkins.plugins.greyrelease.image.copy.CopyProgress;
import io.jenkins.plugins.greyrelease.image.copy.CopyResult;
import io.jenkins.plugins.greyrelease.image.copy.CopyTask;
import io.jenkins.plugins.greyrelease.image.copy.ImageCopy;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Syncs one image over one link and verifies that it has arrived. Only the final check of the destination decides
 * success, regardless of the status reported during the transfer. Repeating a sync transfers no data.
 *
 * <p>Threads: runs on the scheduler and never blocks.
 */
final class LinkSync {
    private static final int BLOBS_AT_ONCE = 3;
    private static final Duration BETWEEN_LINES = Duration.ofSeconds(10);
    private static final Duration WITHOUT_NEWS = Duration.ofMinutes(5);

    private final SyncRequest request;
    private final RegistryEndpoint from;
    private final RegistryEndpoint to;
    private final Surroundings around;
    private final Registry there;
    private final DestinationCheck inspection;
    private final Duration begun;
    private Duration lastLine;
    private long lastBytes = -1;
    private volatile Runnable halt = () -> {};

    /**
     * The context that all transfers of an image share.
     *
     * @param log receives human-readable lines
     * @param ids the source of randomness for backoff jitter
     * @param deadline on the scheduler's monotonic clock
     * @param halted supplies the reason to stop; empty while the sync may continue
     */
    record Surroundings(
            Scheduler scheduler, Ids ids, Consumer<String> log, Duration deadline, Supplier<Optional<String>> halted) {
        Duration left() {
            Duration left = deadline.minus(scheduler.elapsed());
            return left.isNegative() ? Duration.ZERO : left;
        }
    }

    /** The image is incomplete or not allowed at the destination, as opposed to a failed request. */
    static final class UndeliveredException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UndeliveredException(String why) {
            super(why);
        }
    }

    LinkSync(SyncRequest request, RegistryEndpoint from, RegistryEndpoint to, Surroundings around) {
        this.request = request;
        this.from = from;
        this.to = to;
        this.around = around;
        this.there = to.registry();
        this.inspection = new DestinationCheck(there, from.registry(), request);
        this.begun = around.scheduler().elapsed();
        this.lastLine = begun;
    }

    /** Starts no new work. */
    void halt() {
        halt.run();
    }

    /** @return fails with a human-readable message */
    CompletableFuture<SyncedImage> run() {
        return inspection
                .lacks()
                .thenCompose(lacks -> {
                    if (lacks.isEmpty()) {
                        return CompletableFuture.completedFuture(new SyncedImage("was there already"));
                    }
                    return bring().thenCompose(
                                    brought -> inspection.lacks().thenApply(still -> proven(brought, still)));
                })
                .thenCompose(this::scanned);
    }

    private SyncedImage proven(SyncedImage brought, List<String> lacks) {
        if (!lacks.isEmpty()) {
            throw new UndeliveredException("registry " + to.name() + " lacks " + String.join(", ", lacks) + " of "
                    + request.image() + " all the same (" + brought.how() + ")");
        }
        return brought;
    }

    /** @throws UndeliveredException if the sync was stopped or has timed out */
    private void goOn() {
        around.halted().get().ifPresent(why -> {
            throw new UndeliveredException(why);
        });
    }

    private CompletableFuture<SyncedImage> bring() {
        goOn();
        if (request.via() == SyncRequest.Via.COPY) {
            return copy();
        }
        return tags().thenCompose(tags -> SyncRoute.find(from, to, request.repository(), tags))
                .thenCompose(search -> {
                    if (search.route().isPresent()) {
                        return replicate(search.route().get());
                    }
                    if (request.via() == SyncRequest.Via.REPLICATION) {
                        throw new UndeliveredException(
                                "no replication policy brings " + request.image() + " from registry "
                                        + from.name() + " to " + to.name() + ": " + search.why()
                                        + "; add one in Harbor, or use via: 'copy'");
                    }
                    around.log().accept("no replication policy serves, so it is copied: " + search.why());
                    return copy();
                });
    }

    /**
     * The tags of the image at the source, because policies may filter by tag. Returns no tags if they cannot be read.
     */
    private CompletableFuture<List<String>> tags() {
        return !request.tags().isEmpty() || from.harbor().isEmpty()
                ? CompletableFuture.completedFuture(request.tags())
                : from.harbor()
                        .get()
                        .tags(request.repository(), request.digest().toString())
                        .exceptionally(failure -> List.of());
    }

    private CompletableFuture<SyncedImage> replicate(SyncRoute route) {
        return TransferProbe.of(from.registry(), there, request, around.scheduler())
                .thenCompose(arriving -> {
                    Replication replication = new Replication(
                            route, request.repository(), () -> isThere(arriving), around.log(), around.ids());
                    halt = replication::stop;
                    goOn();
                    return replication.bring(around.left()).thenCompose(end -> replicated(end, arriving));
                });
    }

    private CompletableFuture<SyncedImage> replicated(Replication.End end, TransferProbe arriving) {
        if (end instanceof Replication.End.Arrived arrived) {
            String doubt = arrived.note().isEmpty() ? "" : "; it is there, though " + arrived.note();
            return arriving.look().thenApply(all -> new SyncedImage("replicated " + all + doubt));
        }
        String why = ((Replication.End.Missing) end).why();
        if (request.via() == SyncRequest.Via.REPLICATION
                || around.halted().get().isPresent()
                || around.left().isZero()) {
            throw new UndeliveredException(why);
        }
        around.log().accept(why + "; so it is copied");
        return copy();
    }

    /** The condition that ends the wait for a replication. The full check follows afterwards. */
    private CompletableFuture<Boolean> isThere(TransferProbe arriving) {
        return inspection
                .arrived()
                .thenCompose(is -> is
                        ? CompletableFuture.completedFuture(true)
                        : arriving.look().thenApply(how -> {
                            progress(how);
                            return false;
                        }));
    }

    private CompletableFuture<SyncedImage> copy() {
        CopyTask task =
                new CopyTask(request.repository(), request.digest(), request.tags(), List.of(), request.signed());
        Registry source = new CancellableRegistry(from.registry(), around.halted(), around.scheduler());
        Registry destination = new CancellableRegistry(there, around.halted(), around.scheduler());
        return new ImageCopy(source, destination, around.scheduler(), BLOBS_AT_ONCE)
                .copy(task, this::progress)
                .thenApply(copied -> new SyncedImage(words(copied)));
    }

    private synchronized void progress(CopyProgress progress) {
        Duration now = around.scheduler().elapsed();
        Duration pause = progress.bytes() == lastBytes ? WITHOUT_NEWS : BETWEEN_LINES;
        if (now.minus(lastLine).compareTo(pause) >= 0) {
            lastLine = now;
            lastBytes = progress.bytes();
            around.log().accept(progress.toString());
        }
    }

    private String words(CopyResult copied) {
        CopyProgress all = new CopyProgress(
                copied.bytes(), copied.bytes(), around.scheduler().elapsed().minus(begun));
        return "copied " + all + ": " + copied.sent() + " blobs sent, " + copied.mounted() + " mounted, "
                + copied.present() + " there already";
    }

    private CompletableFuture<SyncedImage> scanned(SyncedImage brought) {
        if (request.worst().isEmpty()) {
            return CompletableFuture.completedFuture(brought);
        }
        if (to.harbor().isEmpty()) {
            throw new UndeliveredException("registry " + to.name() + " cannot be asked for a scan");
        }
        ScanGate gate = new ScanGate(
                to.harbor().get(),
                request.repository(),
                request.digest().toString(),
                request.worst().get(),
                around.ids());
        halt = gate::stop;
        goOn();
        around.log().accept("waits for the scan at registry " + to.name());
        return gate.check(around.left()).thenApply(verdict -> {
            if (verdict instanceof ScanGate.Verdict.Refused refused) {
                throw new UndeliveredException(
                        request.image() + " is at registry " + to.name() + ", but " + refused.why());
            }
            return new SyncedImage(brought.how() + "; " + ((ScanGate.Verdict.Passed) verdict).found());
        });
    }
}
