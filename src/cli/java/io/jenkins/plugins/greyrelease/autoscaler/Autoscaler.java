package io.jenkins.plugins.greyrelease.autoscaler;

import io.jenkins.plugins.greyrelease.autoscaler.ScalingDecision.Scale;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.cluster.LeaseKeeper;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Scales one app in one cluster. While it holds the Lease, it polls the app every few seconds and writes the
 * Deployment's {@code spec.replicas}, conditional on the resource version that it read. It waits, and logs the reason,
 * while a release is in progress or another autoscaler manages the app.
 *
 * <p>Every change is logged with the metrics behind it. A reason for not scaling is logged once, until the reason
 * changes.
 *
 * <p>All work runs serially on the scheduler's threads.
 */
final class Autoscaler {
    private static final Duration AFTER_LOSS = Duration.ofSeconds(30);
    private static final Duration AFTER_CONFLICT = Duration.ofSeconds(1);

    /** The dependencies shared by all autoscalers in a process. */
    record Surroundings(Scheduler scheduler, Leases leases, MetricQueries queries, Consumer<String> log) {}

    /** A factory for Lease keepers. */
    @FunctionalInterface
    interface Leases {
        LeaseKeeper of(Cluster cluster, AutoscaledApp app, SerialExecutor serial);
    }

    private final Surroundings around;
    private final Cluster cluster;
    private final AutoscaledApp app;
    private final Duration every;
    private final AppReader reader;
    private final SerialExecutor serial;
    private LeaseKeeper lease;
    private ScalingHistory past;
    private Scheduler.Timer timer;
    private String lastSaid = "";
    private boolean stopped;

    Autoscaler(Surroundings around, Cluster cluster, AutoscaledApp app, Duration every) {
        this.around = around;
        this.cluster = cluster;
        this.app = app;
        this.every = every;
        this.reader = new AppReader(cluster, app, around.queries());
        this.serial = new SerialExecutor(around.scheduler(), this::broken);
    }

    /** Starts the loop. Nothing is changed until the Lease is acquired. */
    void start() {
        serial.execute(this::lead);
    }

    /** Stops the loop. The future completes when the Lease is released, and never fails. */
    CompletableFuture<Void> stop() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        serial.execute(() -> {
            stopped = true;
            if (timer != null) {
                timer.cancel();
            }
            (lease == null ? CompletableFuture.<Void>completedFuture(null) : lease.giveUp())
                    .whenComplete((nothing, failure) -> ended.complete(null));
        });
        return ended;
    }

    /** Describes the current decision without applying it. Needs no Lease and never fails. */
    CompletableFuture<ScalingPreview> preview() {
        return reader.look()
                .thenCompose(objects -> objects.obstacle()
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> reader.measure(objects).thenApply(readings -> Scaling.decide(
                                        objects.replicas(),
                                        objects.withGuests(cluster.name(), app.rules()),
                                        readings,
                                        new ScalingHistory(Optional.empty(), Optional.empty()),
                                        around.scheduler().elapsed())
                                .says())))
                .handle((says, failure) -> new ScalingPreview(
                        app.key(),
                        line(failure == null ? says : Causes.words(failure)),
                        Optional.ofNullable(failure).map(Causes::of)));
    }

    private void lead() {
        past = ScalingHistory.unknown(around.scheduler().elapsed());
        lease = around.leases().of(cluster, app, serial);
        LeaseKeeper mine = lease;
        mine.acquire(() -> leaseChanged(mine), cause -> say(cause.getMessage()))
                .thenRun(() -> serial.execute(() -> look(mine)));
    }

    private void leaseChanged(LeaseKeeper mine) {
        if (mine != lease || stopped) {
            return;
        }
        if (mine.lost()) {
            say("the lease was taken by " + mine.other() + ", which scales it now");
            lease = null;
            again(AFTER_LOSS, this::lead);
        } else if (!mine.fresh() && !mine.other().isEmpty()) {
            say("waits: " + mine.other() + " scales it");
        }
    }

    /** Does nothing if the given Lease has been lost. The next Lease starts its own reconcile loop. */
    private void look(LeaseKeeper mine) {
        if (stopped || lease != mine) {
            return;
        }
        reader.look()
                .thenCompose(objects -> objects.obstacle().isPresent()
                        ? CompletableFuture.completedFuture(new Seen(objects, null))
                        : reader.measure(objects).thenApply(readings -> new Seen(objects, decide(objects, readings))))
                .whenComplete((seen, failure) -> serial.execute(() -> {
                    if (stopped || lease != mine) {
                        return;
                    }
                    if (failure == null) {
                        act(mine, seen);
                    } else {
                        say(Causes.words(failure));
                        lookAgain(mine, every);
                    }
                }));
    }

    /** @param move null if scaling is blocked */
    private record Seen(ScaledAppSnapshot objects, ScalingDecision move) {}

    private ScalingDecision decide(ScaledAppSnapshot objects, List<MetricReading> readings) {
        return Scaling.decide(
                objects.replicas(),
                objects.withGuests(cluster.name(), app.rules()),
                readings,
                past,
                around.scheduler().elapsed());
    }

    private void act(LeaseKeeper mine, Seen seen) {
        if (seen.move() == null) {
            past = ScalingHistory.unknown(around.scheduler().elapsed());
            say(seen.objects().obstacle().orElseThrow());
        } else if (!(seen.move() instanceof Scale scale)) {
            stay(seen.move().says());
        } else if (!mine.fresh()) {
            say("waits until its lease is renewed; wanted " + scale.says());
        } else {
            write(mine, seen.objects(), scale);
            return;
        }
        lookAgain(mine, every);
    }

    private void write(LeaseKeeper mine, ScaledAppSnapshot objects, Scale scale) {
        String version = objects.deployment().getMetadata().getResourceVersion();
        Patch patch = Patch.merge("{\"metadata\":{\"resourceVersion\":\"" + version + "\"},\"spec\":{\"replicas\":"
                + scale.replicas() + "}}");
        cluster.patch(Kind.DEPLOYMENT, app.namespace(), app.app(), patch, WriteOptions.FOR_REAL)
                .whenComplete((done, failure) ->
                        serial.execute(() -> lookAgain(mine, written(scale, failure) ? every : AFTER_CONFLICT)));
    }

    /**
     * Handles the result of a write. A write with an unknown outcome is assumed to have succeeded, so the cooldown
     * applies.
     *
     * @return false if the write conflicted with another client's change
     */
    private boolean written(Scale scale, Throwable failure) {
        Duration now = around.scheduler().elapsed();
        if (failure == null) {
            past = past.and(scale, now);
            say(scale.says());
        } else if (Causes.of(failure) instanceof KubeException kube) {
            if (kube.reason() == Reason.CONFLICT) {
                return false;
            }
            boolean unknown = kube.reason() == Reason.TIMEOUT || kube.reason() == Reason.UNREACHABLE;
            past = unknown ? past.and(scale, now) : past;
            say(kube.getMessage() + "; wanted " + scale.says());
        } else {
            say(Causes.of(failure).toString());
        }
        return true;
    }

    private void lookAgain(LeaseKeeper mine, Duration delay) {
        if (lease == mine) {
            again(delay, () -> look(mine));
        }
    }

    private void again(Duration delay, Runnable task) {
        if (timer != null) {
            timer.cancel();
        }
        if (!stopped) {
            timer = around.scheduler().after(delay, () -> serial.execute(task));
        }
    }

    /** Logs a decision not to scale only when the reason changes, not on every poll. */
    private void stay(String says) {
        String kind = says.replaceAll("[0-9.]+(e\\+?\\d+)?", "#");
        if (!kind.equals(lastSaid)) {
            lastSaid = kind;
            around.log().accept(line(says));
        }
    }

    private void say(String says) {
        if (!says.equals(lastSaid)) {
            lastSaid = says;
            around.log().accept(line(says));
        }
    }

    private String line(String says) {
        return "[" + cluster.name() + "] " + app.key() + ": " + says;
    }

    private void broken(RuntimeException e) {
        around.log().accept(line("a defect of this program: " + e));
        if (lease != null) {
            lookAgain(lease, every);
        }
    }
}
