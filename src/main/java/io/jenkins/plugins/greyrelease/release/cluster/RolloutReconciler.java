package io.jenkins.plugins.greyrelease.release.cluster;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Write;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.cluster.ReconcilerState.Decision;
import io.jenkins.plugins.greyrelease.release.cluster.ReconcilerState.Phase;
import io.jenkins.plugins.greyrelease.release.cluster.ReconcilerState.Step;
import io.jenkins.plugins.greyrelease.release.freeze.WaitLabel;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.snapshot.AppInformers;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.runtime.AdminLog;
import io.jenkins.plugins.greyrelease.runtime.Backoff;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.logging.Level;

/**
 * Brings one cluster to its target state. Each iteration of the loop reads the cluster, chooses an action, and sends
 * one write. {@link ReconcilerState} holds the state machine and chooses each step; this class performs the side
 * effects.
 *
 * <p>Confined to the release's executor.
 */
final class RolloutReconciler {
    private static final Duration REJECTED_RETRY_INTERVAL = Duration.ofSeconds(60);

    private static final AdminLog LOG = new AdminLog(RolloutReconciler.class);

    private final Cluster cluster;

    private final RolloutSettings settings;
    private final Scheduler scheduler;
    private final Executor serial;
    private final LeaseKeeper lease;
    private final RolloutListener listener;
    private final Debouncer changes;
    private final AppInformers informers;
    private final Backoff backoff;
    private final ClusterReachability reachability;
    private final ProgressClock progress = new ProgressClock();
    private final RejectedWrites rejected = new RejectedWrites();
    private final RepeatedWrites repeated = new RepeatedWrites();
    private final RouteClock routes = new RouteClock();
    private final GatewayProbes gateways;
    private final RolloutObserver observer;
    private final NewConfigMap config;
    private final LockstepState lockstep;
    private final Lockout lockout;
    private final WorkloadStrategy strategy;
    private final FreezeGate freezes;
    private RolloutGoal goal = new RolloutGoal.Hold();
    private ReconcilerState state = ReconcilerState.INITIAL;
    private volatile Message status = Message.plain("reading the state of the app");
    private boolean hasWritten;
    private String handledCommand = "";
    private Scheduler.Timer timer;
    private Duration liveReadAt = Duration.ZERO;

    /**
     * The dependencies that the release provides to the reconciler.
     *
     * @param config the ConfigMap that the new version reads, if this release includes one
     * @param onCaptured called when another tool has applied the new pod templates; replaces this reconciler
     */
    record Dependencies(
            ProcessContext process,
            Executor serial,
            RolloutListener listener,
            Optional<ConfigMap> config,
            Lockout lockout,
            CommandRunner commands,
            ReleaseFreezes freezes,
            Consumer<Journal> onCaptured) {}

    /**
     * Handles the time during which the app is locked by another release. During that time, this process gives up its
     * Lease and only watches the cluster. If it kept the Lease, no process could resume or roll back the other release,
     * and the lock would never be removed.
     */
    interface Lockout {
        boolean isActive();

        /** Gives up the Lease. */
        void start();

        /** Closes the reconciler. A new one is started after the Lease has been acquired again. */
        void end();
    }

    RolloutReconciler(RolloutContext context, LeaseKeeper lease, RolloutSettings settings, Dependencies dependencies) {
        ProcessContext process = dependencies.process();
        this.cluster = context.cluster();
        this.strategy = process.strategy(settings);
        this.settings = settings;
        this.scheduler = process.scheduler();
        this.serial = dependencies.serial();
        this.lease = lease;
        this.listener = dependencies.listener();
        this.config = new NewConfigMap(strategy, dependencies.config());
        this.lockout = dependencies.lockout();
        this.backoff = new Backoff(process.ids(), Duration.ofMillis(200), Duration.ofSeconds(30));
        this.reachability = new ClusterReachability(scheduler, serial, listener);
        this.observer = new RolloutObserver(strategy, settings, listener, cluster, serial);
        this.gateways = new GatewayProbes(cluster, scheduler, serial, this::reconcile);
        progress.reset(scheduler.elapsed());
        this.changes = new Debouncer(scheduler, serial, this::changed);
        this.lockstep = new LockstepState(context, settings, dependencies, changes);
        this.freezes = new FreezeGate(context, settings, dependencies, () -> serial.execute(this::reconcile));
        this.informers = new AppInformers(
                new AppInformers.Shared(strategy, process.informers(), process.traffic()),
                cluster,
                settings,
                context.selector(),
                changes);
        serial.execute(this::reconcile);
    }

    void goal(RolloutGoal wanted) {
        if (!wanted.equals(goal)) {
            if (wanted instanceof RolloutGoal.Back && !(goal instanceof RolloutGoal.Back)) {
                // Forget earlier write failures, because a rollback sends different writes to the same objects.
                rejected.clear();
                repeated.clear();
            }
            goal = wanted;
            lockstep.invalidate();
            changes.setImmediate(wanted instanceof RolloutGoal.Promote);
            state = state.unsettled();
            progress.reset(scheduler.elapsed());
            reconcile();
        }
    }

    /** Called after a command that was sent through a label in this cluster has been executed or rejected. */
    void onCommandHandled(String label) {
        handledCommand = label;
        reconcile();
    }

    /**
     * Called when the Lease was renewed or lost. A renewal triggers no reconciliation once the cluster has reached its
     * target state. Otherwise, a release that waits days for a user would reconcile every ten seconds.
     */
    void renewed() {
        if (lease.lost() || !state.isAtRest()) {
            reconcile();
        }
    }

    /** Called when a command of the deploy tool has ended. */
    void onToolEnded() {
        lockstep.invalidate();
        reconcile();
    }

    /** Called when the Lease could not be renewed. Nothing is written without the Lease. */
    void leaseFailed(KubeException cause) {
        reachability.onWriteFailure(cause);
    }

    /** Clears failures and rejected writes, because a user requested a retry. */
    void retry() {
        state = state.unsettled();
        rejected.clear();
        repeated.clear();
        lockstep.invalidate();
        progress.reset(scheduler.elapsed());
        reconcile();
    }

    /** See {@link AppInformers#selector(Track)}. */
    String selector(Track track) {
        return informers.selector(track);
    }

    /** See {@link ClusterRollout#preview}. */
    String preview() {
        return informers.preview();
    }

    /** Returns the human-readable status. Thread-safe. */
    Message status() {
        return reachability.isUnreachable() ? Message.plain("unreachable") : status;
    }

    /** Returns the last observed pod counts, or empty if nothing was read yet. Thread-safe. */
    Optional<PodCounts> pods() {
        return observer.pods();
    }

    /** See {@link AppRoutes#share}. Thread-safe. */
    Double routed() {
        return observer.routed();
    }

    /** See {@link RolloutObserver#switched}. */
    @CheckForNull
    Double switched() {
        return observer.switched();
    }

    /** Whether the release has a journal in this cluster. */
    boolean hasJournal() {
        return lockstep.isActive();
    }

    /** Whether a write was sent, whatever its result. */
    boolean hasWritten() {
        return hasWritten;
    }

    /** Stops reading and writing. */
    void close() {
        if (state.isClosed()) {
            return;
        }
        state = state.in(Phase.CLOSED);
        cancel();
        reachability.close();
        gateways.close();
        freezes.close();
        lockstep.close();
        informers.close();
    }

    /** Reconciles, and returns whether the caches had synced. */
    private boolean changed() {
        reconcile();
        return informers.synced();
    }

    /** Reconciles from the caches. Called on every change. */
    void reconcile() {
        if (state.isClosed()) {
            return;
        }
        reachability.watch(informers.unreachableSince(), informers.problem());
        state = state.changed();
        if (state.changePending()) {
            if (informers
                    .synced()) { // Read the snapshot anyway, so that commands are received even during a slow write.
                observer.note(informers.snapshot(informers.cached(), frame(false)));
            }
            return;
        }
        if (!informers.synced()) {
            return;
        }
        if (lease.lost() && !lockout.isActive()) {
            settle(RolloutAction.Stop.takenOver(settings.app(), cluster.name(), lease.otherHolder()), true);
            return;
        }
        AppObjects cached = informers.cached();
        lockstep.note(cached);
        if (lockstep.needsRead()) {
            reconcileLive(Duration.ZERO);
        } else {
            act(decide(cached, Optional.empty()));
        }
    }

    /** @param read the other objects of the release if everything was just read from the API server; otherwise empty */
    private Decision decide(AppObjects objects, Optional<LockstepState.Live> read) {
        boolean live = read.isPresent();
        AppSnapshot.Frame frame = frame(live);
        AppSnapshot snapshot = informers.snapshot(objects, frame);
        boolean lockedByOther = snapshot.stable()
                .filter(stable -> Workloads.isLockedByOther(stable, settings.release()))
                .isPresent();
        gateways.note(snapshot.routes().probes());
        progress.note(snapshot, scheduler.elapsed());
        observer.note(snapshot);
        boolean wasHolding = freezes.isHolding();
        RolloutGoal admitted =
                freezes.admit(goal, objects, lockstep::followers, live ? liveReadAt : scheduler.elapsed());
        if (wasHolding && !freezes.isHolding()) {
            // The wait is not a lack of progress, and the other objects may not have been read for days.
            progress.reset(scheduler.elapsed());
            lockstep.invalidate();
        }
        AppSnapshot timed = snapshot.timed(progress.at(), routes.note(snapshot.routes(), scheduler.elapsed()));
        RolloutAction wanted = config.before(lockstep.next(timed, admitted, frame, read, rejected::contains));
        if (freezes.isHolding() && wanted instanceof RolloutAction.Reached) {
            // A pod that is replaced days into a freeze gets the whole progress deadline.
            progress.reset(scheduler.elapsed());
            lockstep.reset();
        }
        RolloutAction filtered = freezes.filter(admitted, wanted, () -> strategy.decide(timed, admitted, settings)
                .view());
        RolloutAction next = freezes.label(
                filtered, WaitLabel.of(settings.release(), objects, lockstep.followers()), rejected::contains);
        return new Decision(
                next instanceof Write write ? repeated.stop(write).orElse(write) : next, live, lockedByOther);
    }

    private AppSnapshot.Frame frame(boolean live) {
        Set<String> futile = new TreeSet<>(rejected.targets());
        if (goal instanceof RolloutGoal.Back) {
            // If another client keeps undoing a write, mark that write. The rollback can then skip the write if the
            // write is optional.
            futile.addAll(repeated.targets());
        }
        return new AppSnapshot.Frame(
                futile, scheduler.elapsed(), progress.at(), gateways.responses(), live, handledCommand);
    }

    private void act(Decision decision) {
        RolloutAction action = decision.action();
        Step step = state.step(decision, lockout.isActive(), rejected::contains);
        if (step != Step.NOTHING && freezes.needsRead(step == Step.WRITE || step == Step.CONFIRM_WRITE)) {
            readFreezes(decision.live());
            return;
        }
        switch (step) {
            case NOTHING -> {}
            case CONFIRM_LOCK -> reconcileLive(Duration.ZERO);
            case START_LOCKOUT -> {
                lockout.start();
                act(decision);
            }
            case END_LOCKOUT -> {
                resumed();
                lockout.end();
            }
            case REPORT_REJECTION -> {
                reachability.onWriteSuccess();
                settle(rejected.actionFor((Write) action, goal), decision.live());
            }
            case CONFIRM_WRITE -> {
                announce((Write) action);
                reconcileLive(Duration.ZERO);
            }
            case WRITE -> {
                announce((Write) action);
                write((Write) action);
            }
            case WAIT -> await((RolloutAction.Wait) action);
            case ASK_HOLDER -> {
                nothingToWrite();
                state = state.askedHolder();
                status = Message.plain("checking which process owns the release");
                lease.renew();
            }
            case REPORT -> {
                nothingToWrite();
                settle(action, decision.live());
            }
        }
    }

    private void announce(Write write) {
        cancel();
        reachability.onWriteAttempt(write.reason());
        if (state.reported().filter(RejectedWrites::isRejection).isEmpty()) {
            resumed();
        }
        status = write.message();
    }

    private void nothingToWrite() {
        cancel();
        reachability.onWriteSuccess();
    }

    private void await(RolloutAction.Wait wait) {
        nothingToWrite();
        resumed();
        status = Message.of("status.waiting-for", "waiting for {0}", wait.message());
        if (!wait.atMost().isZero()) {
            timer = scheduler.after(wait.atMost(), () -> serial.execute(this::reconcile));
        }
    }

    private void resumed() {
        if (state.isStopped()) {
            listener.resumed();
        }
        state = state.unsettled();
    }

    private void settle(RolloutAction outcome, boolean live) {
        if (!live && state.needsConfirmation(outcome, scheduler.elapsed())) {
            reconcileLive(Duration.ZERO);
            return;
        }
        if (timer == null && outcome instanceof RolloutAction.Stop) {
            timer = scheduler.after(REJECTED_RETRY_INTERVAL, () -> serial.execute(this::retryRejected));
        }
        if (state.hasReported(outcome)) {
            return;
        } else if (!(outcome instanceof RolloutAction.Stop)) {
            resumed();
        }
        state = state.settled(outcome);
        status = ActionWriter.describe(outcome);
        listener.settled(goal, outcome);
    }

    /** Retries rejected writes on a timer, because no watch event signals that a permission was restored. */
    private void retryRejected() {
        timer = null;
        if (!rejected.targets().isEmpty()) {
            rejected.clear();
            reconcile();
        }
    }

    private void reconcileLive(Duration delay) {
        state = state.in(Phase.READING);
        if (delay.isZero()) {
            readLive();
        } else {
            scheduler.after(delay, () -> serial.execute(this::readLive));
        }
    }

    private void readLive() {
        if (state.isClosed()) {
            return;
        }
        liveReadAt = scheduler.elapsed();
        CompletableFuture<LockstepState.Live> others = lockstep.read();
        informers
                .live()
                .thenCombine(others, (app, rest) -> app)
                .whenComplete((objects, failure) -> serial.execute(() -> {
                    if (state.isClosed()) {
                        return;
                    }
                    if (failure != null) {
                        KubeException cause = KubeCalls.cause(cluster.name(), "read " + settings.app(), failure);
                        reachability.onReadFailure(cause.message());
                        retryAfter(cause);
                        return;
                    }
                    reachability.onReadSuccess();
                    lockstep.note(objects);
                    lockstep.accept(others.join());
                    state = state.in(Phase.IDLE);
                    act(decide(objects, Optional.of(others.join())));
                    if (state.changePending() && state.phase() == Phase.IDLE) {
                        reconcile();
                    }
                }));
    }

    /** @param live whether the interrupted decision was based on an uncached read, because the caches were stale */
    private void readFreezes(boolean live) {
        state = state.in(Phase.READING);
        freezes.read()
                .whenComplete((calendar, failure) -> serial.execute(() -> {
                    if (state.isClosed()) {
                        return;
                    }
                    freezes.accept(Optional.ofNullable(calendar));
                    if (failure == null) {
                        reachability.onReadSuccess();
                    } else {
                        reachability.onReadFailure(KubeCalls.cause(cluster.name(), "read the freezes", failure)
                                .message());
                    }
                    if (live) {
                        reconcileLive(Duration.ZERO);
                    } else {
                        state = state.in(Phase.IDLE);
                        reconcile();
                    }
                }));
    }

    private void write(Write write) {
        if (!lease.isRecentlyRenewed()) {
            lease.renew();
            status = Message.plain("renewing the Lease");
            return;
        }
        state = state.in(Phase.WRITING);
        hasWritten = true;
        ActionWriter.send(cluster, write)
                .thenAccept(results -> serial.execute(() -> {
                    if (!state.isClosed()) {
                        written(results);
                    }
                }));
    }

    private void written(List<ActionWriter.CallResult> results) {
        List<ActionWriter.CallResult> failures =
                results.stream().filter(each -> each.failure().isPresent()).toList();
        if (failures.isEmpty()) {
            reachability.onWriteSuccess();
            backoff.reset();
            resumed();
        }
        for (ActionWriter.CallResult done : results) {
            if (done.failure().isEmpty()) {
                done.object().ifPresent(informers::written);
                config.wrote(done.write());
                repeated.note(done.write(), scheduler.elapsed());
                progress.reset(scheduler.elapsed());
                lockstep.reset();
                listener.log(done.write().eventKind(), done.write().message());
            }
        }
        if (failures.isEmpty()) {
            boolean live = results.stream().allMatch(each -> each.write().needsLiveRead());
            state = state.written(live, scheduler.elapsed());
            reconcile();
            return;
        }
        KubeException transientFailure = null;
        for (ActionWriter.CallResult failed : failures) {
            KubeException cause = failed.failure().orElseThrow();
            transientFailure = rejected.note(ActionWriter.target(failed.write()), cause) ? transientFailure : cause;
        }
        if (transientFailure == null) {
            reachability.onWriteSuccess();
        } else {
            reachability.onWriteFailure(transientFailure);
        }
        retryAfter(transientFailure == null ? failures.get(0).failure().orElseThrow() : transientFailure);
    }

    /**
     * Schedules an uncached read after a failed call. The read must come first, because a write that returned an error
     * might still have been applied.
     */
    private void retryAfter(KubeException cause) {
        status = Message.of("status.retrying", "retrying after an error: {0}", cause.message());
        LOG.line(
                Level.FINE,
                () -> AdminLog.prefix(cluster.name(), settings.namespace(), settings.app(), settings.release())
                        + status);
        boolean firstConflict = cause.reason() == KubeException.Reason.CONFLICT && backoff.failures() == 0;
        Duration wait = backoff.next(cause.retryAfter());
        // Status updates by controllers often cause conflicts. Retry the first conflict without delay, because the
        // updated object can already be read.
        reconcileLive(firstConflict ? Duration.ZERO : wait);
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
