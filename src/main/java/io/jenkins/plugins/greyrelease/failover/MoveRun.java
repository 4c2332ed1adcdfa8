package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.failover.FailoverPlan.Move;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Cause;
import io.jenkins.plugins.greyrelease.failover.MoveStep.End;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Ending;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Purpose;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Wait;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Write;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Backoff;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Moves one app. In a loop, it reads the app from the clusters and executes the step that {@link MoveDecision} returns.
 *
 * <p>All methods run on the failover's serial executor.
 */
final class MoveRun {

    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /**
     * The move fails if a cluster is unreachable for this long. When the failover is run again, it can ask the user
     * whether that cluster is shut down.
     */
    private static final Duration MAX_OUTAGE = Duration.ofMinutes(3);

    /**
     * The maximum number of times that this run makes the same write. If more repetitions would be needed, another
     * client must be reverting the change.
     */
    private static final int MAX_REPEATS = 3;

    private final AppKey app;
    private final List<Move> moves;
    private final MoveContext context;
    private final SortedMap<String, Cluster> clusters;
    private final MoveReader reader;
    private final AppLocks locks;
    private final Backoff polls;
    private final Backoff retries;
    private final Set<String> placed = new TreeSet<>();
    private final Map<List<Object>, Integer> writes = new HashMap<>();
    private final Map<String, Integer> replicas = new HashMap<>();
    private final CompletableFuture<Result> result = new CompletableFuture<>();
    private Duration startedAt;
    private Duration lastReadAt;
    private Duration availableSince;
    private Scheduler.Timer timer;
    private boolean isCleaningUp;
    private boolean isWaitingForLock;
    private boolean isStopping;
    private boolean hasScaled;
    private String waitsFor = "";

    /**
     * The result of moving an app.
     *
     * @param message the reason why the move is incomplete; empty if it is complete
     * @param hasScaled whether this run has changed any replica count
     * @param replicas the last known replica count in each cluster; empty if the app was never read
     */
    record Result(
            AppKey app,
            List<Move> moves,
            Ending ending,
            String message,
            boolean hasScaled,
            Map<String, Integer> replicas) {}

    /**
     * @param moves all planned moves of the app
     * @param clusters the clusters of these moves, except those that are confirmed to be shut down
     */
    MoveRun(List<Move> moves, SortedMap<String, Cluster> clusters, MoveContext context) {
        this.app = moves.get(0).app();
        this.moves = List.copyOf(moves);
        this.context = context;
        this.clusters = clusters;
        Map<String, String> autoscalers = new HashMap<>();
        moves.forEach(move -> autoscalers.putAll(move.autoscalers()));
        Set<String> receivers =
                moves.stream().map(move -> move.transfer().receiver()).collect(Collectors.toSet());
        this.reader = new MoveReader(app, clusters, receivers, autoscalers);
        this.locks = new AppLocks(app, clusters, context, this::locked);
        this.polls = new Backoff(context.ids(), Duration.ofSeconds(2), MAX_WAIT);
        this.retries = new Backoff(context.ids(), Duration.ofSeconds(1), Duration.ofSeconds(15));
        this.startedAt = now();
        this.lastReadAt = startedAt;
    }

    /** Starts the move. The future never fails. */
    CompletableFuture<Result> start() {
        read();
        return result;
    }

    /** Prevents further writes. */
    void stop() {
        isStopping = true;
        readNow();
    }

    private void locked() {
        if (isWaitingForLock) {
            readNow();
        }
    }

    private void readNow() {
        if (timer != null) {
            timer.cancel();
            timer = null;
            read();
        }
    }

    private void read() {
        isWaitingForLock = false;
        if (isStopping) {
            end(Ending.INCOMPLETE, "stopped" + (waitsFor.isEmpty() ? "" : " (last status: " + waitsFor + ")"));
            return;
        }
        reader.read().whenComplete((view, failure) -> context.serial().execute(() -> {
            if (failure == null) {
                decide(view);
            } else {
                failed(failure, "read " + app.describe());
            }
        }));
    }

    private void decide(MoveView view) {
        lastReadAt = now();
        noteReplicas(view);
        MoveDecision decision = decision(view);
        MoveStep next = isCleaningUp ? decision.cleanUp() : decision.next(placed, isHoldOver(), locks.isBlocked());
        placed.addAll(decision.placed());
        if (next instanceof End end) {
            end(end.ending(), end.message());
        } else if (next instanceof Wait wait) {
            await(wait);
        } else if (next instanceof MoveStep.RollBack rollBack) {
            rollBack(rollBack.release());
        } else if (next instanceof Write<?> write) {
            write(write, view);
        }
    }

    private void noteReplicas(MoveView view) {
        view.sites().forEach((cluster, site) -> replicas.put(cluster, site.replicas()));
    }

    private MoveDecision decision(MoveView view) {
        return new MoveDecision(app, moves.stream().map(Move::transfer).toList(), context.rank(), view);
    }

    private boolean isHoldOver() {
        return availableSince != null && holdLeft().compareTo(Duration.ZERO) <= 0;
    }

    private Duration holdLeft() {
        return context.settings().hold().minus(now().minus(availableSince));
    }

    private void rollBack(WaitingRelease release) {
        Optional<String> obstacle =
                isStopping ? Optional.empty() : context.rollbacks().request(release);
        if (obstacle.isPresent()) {
            end(Ending.INCOMPLETE, obstacle.get());
        } else {
            await(new Wait(Cause.RELEASE, release.describe() + " has not finished rolling back"));
        }
    }

    private void await(Wait wait) {
        if (wait.cause() == Cause.HOLD) {
            hold(wait);
            return;
        }
        interruptHold();
        if (wait.cause() == Cause.RELEASE) {
            locks.release();
            report(wait.message());
        } else {
            locks.acquire();
            waitsFor = wait.message();
        }
        readLater(polls.next());
    }

    private void hold(Wait wait) {
        context.requests().available(app, moves);
        Optional<String> failure = context.requests().result();
        if (failure.isEmpty()) {
            // The traffic switch might be waiting for a user, or for other apps that are locked by another run. Give up
            // this app's Leases, so that this wait does not block a release. Do not count the wait towards this app's
            // timeout.
            locks.release();
            startedAt = now();
            waitsFor = "the pods are available, but traffic has not been switched yet";
            readLater(polls.next());
        } else if (failure.get().isEmpty()) {
            locks.acquire();
            availableSince = availableSince == null ? startHold() : availableSince;
            waitsFor = wait.message();
            readLater(holdLeft().compareTo(MAX_WAIT) < 0 ? holdLeft() : MAX_WAIT);
        } else {
            end(Ending.INCOMPLETE, "traffic was not switched: " + failure.get());
        }
    }

    /**
     * Returns the start time of the hold period, during which the app runs in both clusters. If the period started
     * before this process was restarted, the stored time is used.
     */
    private Duration startHold() {
        if (context.settings().hold().isZero()) {
            return now();
        }
        Instant clock = context.scheduler().now();
        Instant start = context.holdStarts().get(app).filter(clock::isAfter).orElse(clock);
        context.holdStarts().set(app, Optional.of(start));
        return now().minus(Duration.between(start, clock));
    }

    private void interruptHold() {
        availableSince = null;
        context.holdStarts().set(app, Optional.empty());
    }

    private <T extends HasMetadata> void write(Write<T> write, MoveView view) {
        if (isStopping) {
            read();
            return;
        }
        if (write.purpose() != Purpose.CLAIM && !locks.acquire()) {
            report(locks.obstacle());
            isWaitingForLock = true;
            readLater(polls.next());
            return;
        }
        if (writes.getOrDefault(write.effect(), 0) >= MAX_REPEATS) {
            end(
                    Ending.INCOMPLETE,
                    "another client keeps reverting changes to "
                            + write.kind().named(write.seen().getMetadata().getName()) + " in " + write.cluster()
                            + ". If a GitOps tool manages this object, suspend that tool");
            return;
        }
        isCleaningUp = write.purpose() == Purpose.CLEAN_UP;
        if (write.purpose() == Purpose.RAISE) {
            interruptHold();
        }
        clusters.get(write.cluster())
                .update(write.kind(), write.seen(), write.wanted(), WriteOptions.FOR_REAL)
                .whenComplete((written, failure) -> context.serial().execute(() -> {
                    if (failure == null) {
                        written(write, view);
                    } else {
                        failed(failure, "scale " + app.describe());
                    }
                }));
    }

    private void written(Write<?> write, MoveView view) {
        retries.reset();
        polls.reset();
        writes.merge(write.effect(), 1, Integer::sum);
        if (write.wanted() instanceof Deployment deployment) {
            MoveView after = view.with(write.cluster(), deployment);
            placed.addAll(decision(after).placed());
            noteReplicas(after);
        }
        if (!write.message().isEmpty()) {
            hasScaled = true;
            context.log().accept(app.describe() + ": " + write.message());
        }
        read();
    }

    private void report(String message) {
        if (!message.isEmpty() && !message.equals(waitsFor)) {
            context.log().accept(app.describe() + " is waiting: " + message);
        }
        waitsFor = message.isEmpty() ? "the app's Lease has not been acquired yet" : message;
    }

    private void failed(Throwable failure, String action) {
        KubeException cause = KubeCalls.cause(String.join(", ", clusters.keySet()), action, failure);
        if (cause.passing() && now().minus(lastReadAt).compareTo(MAX_OUTAGE) <= 0) {
            waitsFor = cause.getMessage();
            readLater(retries.next(cause.retryAfter()));
        } else {
            end(Ending.INCOMPLETE, cause.getMessage());
        }
    }

    private void readLater(Duration delay) {
        if (now().minus(startedAt).compareTo(context.settings().timeout()) >= 0) {
            end(Ending.INCOMPLETE, waitsFor);
            return;
        }
        Duration wait = isStopping || delay.isNegative() || delay.isZero() ? Duration.ofMillis(1) : delay;
        timer = context.scheduler().after(wait, () -> context.serial().execute(this::readNow));
    }

    private void end(Ending ending, String message) {
        Result ended = new Result(app, moves, ending, message, hasScaled, new TreeMap<>(replicas));
        Runnable complete = () -> context.serial().execute(() -> result.complete(ended));
        // Wait only a limited time for the Leases to be deleted. If a cluster is unreachable, the deletion is retried
        // for minutes.
        Scheduler.Timer limit = context.scheduler().after(MAX_WAIT, complete);
        locks.release().thenRun(() -> {
            limit.cancel();
            complete.run();
        });
    }

    private Duration now() {
        return context.scheduler().elapsed();
    }
}
