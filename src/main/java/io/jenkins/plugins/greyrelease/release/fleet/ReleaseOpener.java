package io.jenkins.plugins.greyrelease.release.fleet;

import static io.jenkins.plugins.greyrelease.kube.Kind.NAMESPACE;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterReachability;
import io.jenkins.plugins.greyrelease.release.cluster.LeaseCleanup;
import io.jenkins.plugins.greyrelease.release.preflight.GroupMember;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.remote.SupersededRelease;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Repeats preflight until a release either starts or is rejected. Unreachable clusters are retried, and a conflicting
 * release is rolled back if that is allowed. A first installation creates its missing namespace between two attempts.
 *
 * <p>Confined to the release's executor; {@link #other} can be called on any thread.
 */
final class ReleaseOpener {
    /**
     * The number of attempts to reach all clusters before a new release is rejected. The attempts take about ten
     * minutes.
     */
    private static final int MAX_ATTEMPTS = 20;
    /** How long a rollback waits before its final retry of unreachable clusters. */
    private static final Duration ROLLBACK_RETRY_DELAY = Duration.ofSeconds(10);

    private static final String NOT_CHECKED =
            "the cluster is unreachable. If an earlier run left an unfinished release there, that release is still open";

    private final ProcessContext process;
    private final ReleaseSpec spec;
    private final ReleaseHooks hooks;
    private final EventPublisher publisher;
    private final SerialExecutor serial;
    private final PendingCommands pendingCommands;
    private final Listener callback;
    private final Set<String> without = new ConcurrentSkipListSet<>();
    /**
     * The unreachable clusters that the release no longer waits for. Each value describes the consequence for that
     * cluster.
     */
    private final Map<String, String> abandoned = new TreeMap<>();
    /** The clusters in which the app's namespace was missing, and has been created since. */
    private final Set<String> newNamespaces = new TreeSet<>();

    /** The last logged reason why the release could not be opened. */
    private String reportedProblems = "";

    private int attempts;

    /** Whether any attempt has found the release in progress. A later attempt might reach none of its clusters. */
    private boolean isInProgress;

    private boolean closed;
    /** Whether this is a rollback and the release to undo was no longer in progress. */
    private volatile boolean gone;
    /** The conflicting release while it is being rolled back. */
    private volatile ReleaseLifecycle other;

    /** Receives the result of preflight. */
    interface Listener {
        /** Whether the release is known to have started, in this process or in an earlier one. */
        boolean hasStarted();

        /** Returns what the release's group knows about it; empty if the release has no group. */
        default Optional<GroupMember> inGroup() {
            return Optional.empty();
        }

        /** Called when the release can start or resume. */
        void startRelease(ReleaseStart.Result.Open open, IfBusyChoice choice);

        /** Called when the release is rejected. */
        void refuse(Message reason);

        default void refuse(String reason) {
            refuse(Message.plain(reason));
        }
    }

    ReleaseOpener(
            ReleaseSpec spec,
            RunningRelease.Parts parts,
            SerialExecutor serial,
            PendingCommands pendingCommands,
            Listener callback) {
        this.process = parts.process();
        this.spec = spec;
        this.hooks = parts.hooks();
        this.publisher = parts.publisher();
        this.serial = serial;
        this.pendingCommands = pendingCommands;
        this.callback = callback;
    }

    /** Returns the conflicting release that is being rolled back before this release starts, if any. */
    Optional<ReleaseLifecycle> other() {
        return Optional.ofNullable(other);
    }

    /** Whether this is a rollback and the release to undo was no longer in progress. */
    boolean gone() {
        return gone;
    }

    /**
     * Extends the result with the unreachable clusters that the release no longer waits for. Without those clusters,
     * the result would wrongly appear complete.
     */
    ReleaseResult withAbandoned(ReleaseResult result) {
        Map<String, ReleaseResult.ClusterResult> clusters = new LinkedHashMap<>();
        result.clusters().forEach(each -> clusters.put(each.cluster(), each));
        abandoned.forEach((cluster, reason) -> clusters.putIfAbsent(
                cluster, new ReleaseResult.ClusterResult(cluster, ReleaseResult.Ended.UNREACHABLE, 0, reason)));
        return new ReleaseResult(
                result.release(),
                result.outcome(),
                result.image(),
                result.planHash(),
                List.copyOf(clusters.values()),
                result.message());
    }

    /** Stops further preflight attempts, and detaches from the rollback of the conflicting release. */
    CompletableFuture<Void> close() {
        closed = true;
        return other().map(ReleaseLifecycle::detach).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Excludes these clusters from all further attempts. */
    void exclude(List<ExcludedCluster> clusters) {
        clusters.stream().map(ExcludedCluster::cluster).forEach(without::add);
    }

    /** Runs preflight in all clusters and acts on the result. */
    void open(IfBusyChoice choice) {
        CompletableFuture<ReleaseStart.Result> opening = isRollback(choice)
                ? new SupersededRelease(process, spec, choice == IfBusyChoice.TAKE_BACK_THERE)
                        .find(callback.inGroup().flatMap(GroupMember::resumed))
                        .thenApply(found -> found.orElseGet(() -> new ReleaseStart.Result.Gone()))
                        .thenCompose(found -> TakeoverAccess.checked(found, hooks))
                : start().open();
        opening.thenCompose(result -> unlessFrozen(result, choice))
                .whenComplete((result, failure) -> serial.execute(() -> {
                    if (closed) {
                        return;
                    }
                    if (failure != null) {
                        callback.refuse(
                                KubeCalls.cause("", "preflight", failure).getMessage());
                    } else {
                        opened(result, choice);
                    }
                }));
    }

    private ReleaseStart start() {
        ReleaseSpec remaining = spec.without(without);
        return callback.inGroup()
                .map(member -> new ReleaseStart(process, remaining, member, callback.hasStarted()))
                .orElseGet(
                        () -> new ReleaseStart(process, remaining, process.ids().next(5), callback.hasStarted()));
    }

    private static boolean isRollback(IfBusyChoice choice) {
        return choice == IfBusyChoice.TAKE_BACK || choice == IfBusyChoice.TAKE_BACK_THERE;
    }

    /** A release that has started is not rejected. It waits in the frozen clusters. */
    private CompletableFuture<ReleaseStart.Result> unlessFrozen(ReleaseStart.Result result, IfBusyChoice choice) {
        return isRollback(choice) || callback.hasStarted()
                ? CompletableFuture.completedFuture(result)
                : new FreezeCheck(process, spec.without(without)).after(result, choice);
    }

    private void opened(ReleaseStart.Result result, IfBusyChoice choice) {
        if (result instanceof ReleaseStart.Result.Refused refused) {
            if (newNamespaces.containsAll(refused.namespaces().keySet())) {
                refused(Message.lines(refused.problems()));
            } else {
                createNamespace(refused.namespaces(), choice);
            }
        } else if (result instanceof ReleaseStart.Result.Gone) {
            gone = true;
            refused(Message.plain("the app no longer has a release in progress"));
        } else if (result instanceof ReleaseStart.Result.Unanswered unanswered) {
            retry(unanswered, choice);
        } else if (result instanceof ReleaseStart.Result.Missed missed) {
            publisher.publish(
                    Kind.SUPERSEDING,
                    String.join(", ", missed.clusters()) + ": excluded from release " + missed.release()
                            + ". That release has ended, but it left unfinished changes in the excluded clusters."
                            + " Rolling back those changes before the new release starts");
            rollBackOther(missed.release(), spec.in(missed.clusters()), IfBusyChoice.TAKE_BACK_THERE, choice);
        } else if (result instanceof ReleaseStart.Result.Busy busy) {
            if (choice == IfBusyChoice.SUPERSEDE && !pendingCommands.stopped()) {
                publisher.publish(
                        Kind.SUPERSEDING,
                        "superseding release " + busy.release() + " of " + spec.app()
                                + ", which is still in progress: rolling it back before the new release starts");
                rollBackOther(busy.release(), spec, IfBusyChoice.TAKE_BACK, choice);
            } else {
                callback.refuse(Message.lines(busy.problems()));
            }
        } else {
            callback.startRelease((ReleaseStart.Result.Open) result, choice);
        }
    }

    /** Creates the app's namespace in one cluster after another, and then repeats preflight. */
    private void createNamespace(Map<String, HasMetadata> missing, IfBusyChoice choice) {
        List<String> clusters = missing.keySet().stream()
                .filter(each -> !newNamespaces.contains(each))
                .toList();
        if (clusters.isEmpty()) {
            open(choice);
            return;
        }
        if (pendingCommands.stopped()) {
            refused(Message.plain("stopped by " + pendingCommands.by() + " before the release started"));
            return;
        }
        String cluster = clusters.get(0);
        Futures.attempt(() -> process.fleet()
                        .member(cluster)
                        .orElseThrow()
                        .cluster()
                        .create(NAMESPACE.untyped(), missing.get(cluster), WriteOptions.FOR_REAL))
                .whenComplete((created, failure) -> serial.execute(() -> {
                    if (closed) {
                        return;
                    }
                    KubeException cause =
                            failure == null ? null : KubeCalls.cause(cluster, "create the namespace", failure);
                    if (cause == null) {
                        publisher.publishMessage(
                                Kind.WARNING,
                                Message.of(
                                        "event.namespace-created",
                                        "created namespace {0} in cluster {1}. It stays even if the release is rejected or rolled back",
                                        spec.namespace(),
                                        cluster));
                    }
                    if (cause == null || cause.reason() == KubeException.Reason.ALREADY_EXISTS) {
                        newNamespaces.add(cluster);
                        createNamespace(missing, choice);
                    } else if (cause.passing()) {
                        retry(
                                new ReleaseStart.Result.Unanswered(List.of(cause.message()), List.of(cluster), false),
                                choice);
                    } else {
                        refused(cause.message());
                    }
                }));
    }

    /**
     * Rejects the release. Before that, deletes any Leases left by a process that died before it changed the app,
     * because nothing else would remove those Leases.
     */
    private void refused(Message problem) {
        // Callers report that a rejected release has changed nothing.
        Message reason = newNamespaces.isEmpty()
                ? problem
                : Message.lines(List.of(
                        problem,
                        Message.of(
                                "status.namespace-stays",
                                "however, the new namespace {0} stays in {1}",
                                spec.namespace(),
                                String.join(", ", newNamespaces))));
        LeaseCleanup.sweep(spec, process, serial)
                .whenComplete((done, failure) -> serial.execute(() -> callback.refuse(reason)));
    }

    /**
     * Schedules a retry. For a release in progress, preflight is retried indefinitely. A release that has not started
     * gets {@link #MAX_ATTEMPTS} attempts. A rollback gets two attempts, and then starts without the unreachable
     * clusters.
     */
    private void retry(ReleaseStart.Result.Unanswered unanswered, IfBusyChoice choice) {
        String problems = Message.list(unanswered.problems()).text();
        isInProgress |= unanswered.inProgress();
        if (pendingCommands.stopped() && !isInProgress) {
            unanswered.clusters().forEach(cluster -> abandoned.put(cluster, NOT_CHECKED));
            Message stopped = Message.of(
                    "status.stopped-early", "stopped by {0} before anything was changed", pendingCommands.by());
            callback.refuse(
                    unanswered.clusters().isEmpty()
                            ? stopped
                            : Message.list(List.of(
                                    stopped,
                                    Message.plain(String.join(", ", unanswered.clusters()) + ": " + NOT_CHECKED))));
            return;
        }
        if (!isInProgress && ++attempts >= MAX_ATTEMPTS) {
            unanswered.clusters().forEach(cluster -> abandoned.put(cluster, "the release did not start"));
            refused(Message.plain("a cluster is still unreachable or is returning errors after " + MAX_ATTEMPTS
                    + " attempts: " + problems + ". This run has changed nothing. Fix or exclude the cluster, then run"
                    + " the release again. If an earlier run left an unfinished release in"
                    + " that cluster, the next run will resume that release"));
            return;
        }
        boolean isRollback =
                spec.isRollback() && !isInProgress && !unanswered.clusters().isEmpty();
        if (isRollback && attempts > 1) {
            without.addAll(unanswered.clusters());
            unanswered.clusters().forEach(cluster -> abandoned.put(cluster, "the cluster was not rolled back"));
            publisher.publish(
                    Kind.WARNING,
                    "starting the rollback without " + String.join(", ", unanswered.clusters()) + ": " + problems
                            + ". The next release of " + spec.app() + " will bring the skipped clusters up to date");
            open(choice);
            return;
        }
        Duration pause = isRollback ? ROLLBACK_RETRY_DELAY : ClusterReachability.UNREACHABLE_THRESHOLD;
        if (!problems.equals(reportedProblems)) {
            reportedProblems = problems;
            publisher.publish(
                    Kind.UNREACHABLE,
                    "the release of " + spec.app()
                            + " cannot start or resume until all clusters are reachable. Retrying every "
                            + pause.toSeconds() + " s: " + problems);
        }
        process.scheduler().after(pause, () -> serial.execute(() -> open(choice)));
    }

    /** Returns the reason why the owner of the release was not asked to roll it back, or did not respond. */
    private CompletableFuture<Optional<String>> requestRollback(String release, ReleaseSpec rollbackSpec) {
        return TakeoverAccess.denial(release, rollbackSpec.without(without), process.fleet(), hooks)
                .thenCompose(denial -> denial.isPresent()
                        ? CompletableFuture.completedFuture(denial)
                        : new SupersededRelease(process, rollbackSpec, false).requestRollback(release));
    }

    /** Rolls back another release of the app that this process does not own, and then starts this release. */
    private void rollBackOther(
            String release, ReleaseSpec rollbackSpec, IfBusyChoice rollbackChoice, IfBusyChoice nextChoice) {
        ReleaseLifecycle before = new ReleaseLifecycle(process, rollbackSpec, new SupersededHooks(hooks));
        other = before;
        CompletableFuture<Optional<String>> rollbackRequest = rollbackChoice == IfBusyChoice.TAKE_BACK
                ? requestRollback(release, rollbackSpec)
                : CompletableFuture.completedFuture(Optional.empty());
        rollbackRequest
                .exceptionally(failure -> Optional.of(Causes.describe(failure)))
                .thenAccept(reason -> reason.ifPresentOrElse(before::refuse, () -> before.start(rollbackChoice)));
        before.result()
                .thenAccept(end -> serial.execute(() -> {
                    other = null;
                    if (closed) {
                        return;
                    }
                    if (pendingCommands.stopped()) {
                        callback.refuse("stopped by " + pendingCommands.by() + " before the release started");
                    } else if (end.outcome() == Outcome.ROLLED_BACK
                            || end.outcome() == Outcome.REFUSED && before.gone()) {
                        open(nextChoice);
                    } else {
                        callback.refuse("cannot roll back release " + release + ": " + end.reason());
                    }
                }));
    }
}
