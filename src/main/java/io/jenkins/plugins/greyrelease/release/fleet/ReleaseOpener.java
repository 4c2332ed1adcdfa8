package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterReachability;
import io.jenkins.plugins.greyrelease.release.cluster.LeaseCleanup;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.remote.SupersededRelease;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Tries to open a release until it starts or is rejected. Retries unreachable clusters, and rolls back a conflicting
 * release if that is allowed.
 *
 * <p>Confined to the release's executor; {@link #other} may be called on any thread.
 */
final class ReleaseOpener {
    /** Allows ten minutes of retries for unreachable clusters before a release has started. */
    private static final int MOST_OPENINGS = 20;
    /** How long a rollback waits before its final retry of unreachable clusters. */
    private static final Duration SOON = Duration.ofSeconds(10);

    private final ProcessContext engine;
    private final ReleaseSpec spec;
    private final ReleaseHooks hooks;
    private final EventPublisher publisher;
    private final SerialExecutor serial;
    private final PendingCommands early;
    private final Door door;
    private final Set<String> without = new ConcurrentSkipListSet<>();
    /** Clusters that the release stopped waiting for, with the consequence for each. */
    private final Map<String, String> abandoned = new TreeMap<>();
    /** The last logged reason why the release could not be opened. */
    private String told = "";

    private int opened;
    private boolean closed;
    /** Whether the release to roll back was no longer in progress. */
    private volatile boolean gone;
    /** The conflicting release while it is being rolled back. */
    private volatile ReleaseLifecycle other;

    /** Receives the result. */
    interface Door {
        /** Whether the release is known to have started, in this process or in an earlier one. */
        boolean hasBegun();

        /** The release may start or resume. */
        void begin(ReleaseStart.Result.Open open, IfBusyChoice choice);

        /** The release may not start. */
        void refuse(Message why);

        default void refuse(String why) {
            refuse(Message.plain(why));
        }
    }

    ReleaseOpener(
            ReleaseSpec spec, RunningRelease.Parts parts, SerialExecutor serial, PendingCommands early, Door door) {
        this.engine = parts.engine();
        this.spec = spec;
        this.hooks = parts.hooks();
        this.publisher = parts.publisher();
        this.serial = serial;
        this.early = early;
        this.door = door;
    }

    /** Returns the conflicting release that is being rolled back first, if any. */
    Optional<ReleaseLifecycle> other() {
        return Optional.ofNullable(other);
    }

    /** Whether the release to roll back was no longer in progress. */
    boolean gone() {
        return gone;
    }

    /** Adds the clusters that the release stopped waiting for, so that its result does not look complete. */
    ReleaseResult withAbandoned(ReleaseResult result) {
        Map<String, ReleaseResult.ClusterResult> clusters = new LinkedHashMap<>();
        result.clusters().forEach(each -> clusters.put(each.cluster(), each));
        abandoned.forEach((cluster, why) -> clusters.putIfAbsent(
                cluster, new ReleaseResult.ClusterResult(cluster, ReleaseResult.Ended.UNREACHABLE, 0, why)));
        return new ReleaseResult(
                result.release(),
                result.outcome(),
                result.image(),
                result.planHash(),
                List.copyOf(clusters.values()),
                result.message());
    }

    /** Stops opening, and detaches from the rollback of the conflicting release. */
    CompletableFuture<Void> close() {
        closed = true;
        return other().map(ReleaseLifecycle::detach).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Excludes these clusters from all further attempts. */
    void leaveOut(List<ExcludedCluster> clusters) {
        clusters.stream().map(ExcludedCluster::cluster).forEach(without::add);
    }

    /** Runs preflight in all clusters and acts on the result. */
    void open(IfBusyChoice choice) {
        CompletableFuture<ReleaseStart.Result> opening = takesBack(choice)
                ? new SupersededRelease(engine, spec, choice == IfBusyChoice.TAKE_BACK_THERE)
                        .find()
                        .thenApply(found -> found.orElseGet(() -> new ReleaseStart.Result.Gone()))
                : new ReleaseStart(engine, spec.without(without), engine.ids().next(5), door.hasBegun()).open();
        opening.whenComplete((result, failure) -> serial.execute(() -> {
            if (closed) {
                return;
            }
            if (failure != null) {
                door.refuse(KubeCalls.cause("", "preflight", failure).getMessage());
            } else {
                opened(result, choice);
            }
        }));
    }

    private static boolean takesBack(IfBusyChoice choice) {
        return choice == IfBusyChoice.TAKE_BACK || choice == IfBusyChoice.TAKE_BACK_THERE;
    }

    private void opened(ReleaseStart.Result result, IfBusyChoice choice) {
        if (result instanceof ReleaseStart.Result.Refused refused) {
            refused(Message.lines(refused.problems()));
        } else if (result instanceof ReleaseStart.Result.Gone) {
            gone = true;
            refused(Message.plain("no release of the app is under way any more"));
        } else if (result instanceof ReleaseStart.Result.Unanswered unanswered) {
            again(unanswered, choice);
        } else if (result instanceof ReleaseStart.Result.Missed missed) {
            publisher.say(
                    Kind.SUPERSEDING,
                    String.join(", ", missed.clusters()) + ": what is left there of release " + missed.release()
                            + ", which ended without it, is rolled back first");
            takeBack(missed.release(), spec.in(missed.clusters()), IfBusyChoice.TAKE_BACK_THERE, choice);
        } else if (result instanceof ReleaseStart.Result.Busy busy) {
            if (choice == IfBusyChoice.SUPERSEDE && !early.stopped()) {
                publisher.say(
                        Kind.SUPERSEDING,
                        "release " + busy.release() + " of " + spec.app()
                                + " is under way; it is superseded: rolled back first");
                takeBack(busy.release(), spec, IfBusyChoice.TAKE_BACK, choice);
            } else {
                door.refuse(Message.lines(busy.problems()));
            }
        } else {
            door.begin((ReleaseStart.Result.Open) result, choice);
        }
    }

    /**
     * Rejects the release, but first deletes the Leases of a process that died before changing anything. Nothing else
     * would clean them up.
     */
    private void refused(Message why) {
        LeaseCleanup.sweep(spec, engine, serial)
                .whenComplete((done, failure) -> serial.execute(() -> door.refuse(why)));
    }

    /**
     * Schedules a retry. A release in progress is retried indefinitely, and one that has not started only
     * {@link #MOST_OPENINGS} times. A rollback starts after the second attempt, without the unreachable clusters.
     */
    private void again(ReleaseStart.Result.Unanswered unanswered, IfBusyChoice choice) {
        String problems = Message.list(unanswered.problems()).text();
        if (early.stopped() && !unanswered.underWay()) {
            door.refuse(Message.of("status.stopped-early", "stopped by {0} before anything was changed", early.by()));
            return;
        }
        if (!unanswered.underWay() && ++opened >= MOST_OPENINGS) {
            unanswered.clusters().forEach(cluster -> abandoned.put(cluster, "the release did not start"));
            refused(Message.plain(
                    "asked " + MOST_OPENINGS + " times, and a cluster still does not answer as it should: " + problems
                            + ". This run has changed nothing. Mend the cluster or leave it out, then run again; a release"
                            + " that an earlier run has left there then goes on"));
            return;
        }
        boolean returns = spec.change() instanceof Change.Earlier
                && !unanswered.underWay()
                && !unanswered.clusters().isEmpty();
        if (returns && opened > 1) {
            without.addAll(unanswered.clusters());
            unanswered.clusters().forEach(cluster -> abandoned.put(cluster, "it was not rolled back"));
            publisher.say(
                    Kind.WARNING,
                    "the rollback begins without " + String.join(", ", unanswered.clusters()) + ": " + problems
                            + ". The next release of " + spec.app() + " brings it along");
            open(choice);
            return;
        }
        Duration pause = returns ? SOON : ClusterReachability.PATIENCE;
        if (!problems.equals(told)) {
            told = problems;
            publisher.say(
                    Kind.UNREACHABLE,
                    "release of " + spec.app()
                            + " cannot begin or go on yet, not every cluster answers; tried again every "
                            + pause.toSeconds() + " s: " + problems);
        }
        engine.scheduler().after(pause, () -> serial.execute(() -> open(choice)));
    }

    /** Rolls back another release of the app that this process does not own, and then starts this release. */
    private void takeBack(String release, ReleaseSpec there, IfBusyChoice how, IfBusyChoice then) {
        ReleaseLifecycle before = new ReleaseLifecycle(engine, there, new SupersededHooks(hooks));
        other = before;
        CompletableFuture<Optional<String>> asked = how == IfBusyChoice.TAKE_BACK
                ? new SupersededRelease(engine, there, false).askBack(release)
                : CompletableFuture.completedFuture(Optional.empty());
        asked.exceptionally(failure -> Optional.of(Causes.words(failure)))
                .thenAccept(why -> why.ifPresentOrElse(before::refuse, () -> before.start(how)));
        before.result()
                .thenAccept(end -> serial.execute(() -> {
                    other = null;
                    if (closed) {
                        return;
                    }
                    if (early.stopped()) {
                        door.refuse("stopped by " + early.by() + " before it began");
                    } else if (end.outcome() == Outcome.ROLLED_BACK
                            || end.outcome() == Outcome.REFUSED && before.gone()) {
                        open(then);
                    } else {
                        door.refuse("release " + release + " could not be rolled back: " + end.reason());
                    }
                }));
    }
}
