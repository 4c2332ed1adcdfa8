package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Write;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.cluster.ReconcilerState.Decision;
import io.jenkins.plugins.greyrelease.release.cluster.ReconcilerState.Phase;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.snapshot.AppInformers;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.RolloutTerms;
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
import java.util.concurrent.Executor;
import java.util.logging.Level;

/**
 * Brings one cluster to its goal in a loop: reads the state, decides, and sends one write. {@link ReconcilerState}
 * holds the state machine and chooses each step; this class performs the side effects.
 *
 * <p>Confined to the release's executor.
 */
final class RolloutReconciler {
    private static final Duration REFUSED_AGAIN = Duration.ofSeconds(60);

    private static final AdminLog LOG = new AdminLog(RolloutReconciler.class);

    private final Cluster cluster;
    private final WorkloadStrategy strategy;
    private final RolloutTerms terms;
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
    private final Lockout lockout;
    private RolloutGoal goal = new RolloutGoal.Hold();
    private ReconcilerState state = ReconcilerState.INITIAL;
    private volatile Message doing = Message.plain("reading");
    private boolean hasWritten;
    private String answered = "";
    private Scheduler.Timer timer;

    /**
     * The dependencies that the release provides to the reconciler.
     *
     * @param config the ConfigMap that the new version reads, if this release includes one
     */
    record Setting(
            ProcessContext engine,
            Executor serial,
            RolloutListener listener,
            Optional<ConfigMap> config,
            Lockout lockout) {}

    /**
     * The period in which another release has locked the app. This process then only watches, without the Lease:
     * otherwise no process could resume or roll back that release, and the lock would never be removed.
     */
    interface Lockout {
        boolean isActive();

        /** Releases the Lease. */
        void start();

        /** Closes the reconciler. A new one is started after the Lease has been acquired again. */
        void end();
    }

    RolloutReconciler(RolloutContext context, LeaseKeeper lease, RolloutTerms terms, Setting setting) {
        ProcessContext engine = setting.engine();
        this.cluster = context.cluster();
        this.strategy = engine.strategy();
        this.terms = terms;
        this.scheduler = engine.scheduler();
        this.serial = setting.serial();
        this.lease = lease;
        this.listener = setting.listener();
        this.config = new NewConfigMap(strategy, setting.config());
        this.lockout = setting.lockout();
        this.backoff = new Backoff(engine.ids(), Duration.ofMillis(200), Duration.ofSeconds(30));
        this.reachability = new ClusterReachability(scheduler, serial, listener);
        this.observer = new RolloutObserver(strategy, terms, listener);
        this.gateways = new GatewayProbes(cluster, scheduler, serial, this::look);
        progress.begin(scheduler.elapsed());
        this.changes = new Debouncer(scheduler, serial, this::changed);
        this.informers = new AppInformers(
                new AppInformers.Shared(strategy, engine.informers(), engine.traffic()),
                cluster,
                terms,
                context.selector(),
                changes);
        serial.execute(this::look);
    }

    void goal(RolloutGoal wanted) {
        if (!wanted.equals(goal)) {
            if (wanted instanceof RolloutGoal.Back && !(goal instanceof RolloutGoal.Back)) {
                // A rollback sends different writes to the same objects.
                rejected.clear();
                repeated.clear();
            }
            goal = wanted;
            changes.always(wanted instanceof RolloutGoal.Promote);
            state = state.unsettled();
            progress.begin(scheduler.elapsed());
            look();
        }
    }

    /** Called when the command in the cluster's label was executed or rejected. */
    void answered(String label) {
        answered = label;
        look();
    }

    /**
     * Called when the Lease was renewed or lost. Once the goal is reached, only cluster changes trigger a
     * reconciliation, so a release that waits days for a user does not reconcile every ten seconds.
     */
    void renewed() {
        if (lease.lost() || !state.isAtRest()) {
            look();
        }
    }

    /** Called when the Lease could not be renewed. Nothing is written without the Lease. */
    void leaseFailed(KubeException cause) {
        reachability.stopped(cause);
    }

    /** Clears failures and rejected writes, because a user requested a retry. */
    void retry() {
        state = state.unsettled();
        rejected.clear();
        repeated.clear();
        progress.begin(scheduler.elapsed());
        look();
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
        return reachability.lost() ? Message.plain("unreachable") : doing;
    }

    /** Returns the last observed pod counts, or empty if nothing was read yet. Thread-safe. */
    Optional<PodCounts> pods() {
        return observer.pods();
    }

    /** See {@link AppRoutes#share}. Thread-safe. */
    Double routed() {
        return observer.routed();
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
        informers.close();
    }

    /** Reconciles, and returns whether the caches had synced. */
    private boolean changed() {
        look();
        return informers.synced();
    }

    /** Reconciles from the caches. Called on every change. */
    void look() {
        if (state.isClosed()) {
            return;
        }
        reachability.watch(informers.unreachableSince(), informers.problem());
        state = state.changed();
        if (state.changePending()) {
            if (informers.synced()) { // receive commands even during a slow write
                observer.note(informers.seen(informers.cached(), frame(false)));
            }
            return;
        }
        if (!informers.synced()) {
            return;
        }
        if (lease.lost() && !lockout.isActive()) {
            settle(RolloutAction.Stop.takenOver(terms.app(), cluster.name(), lease.other()), true);
            return;
        }
        act(decide(informers.cached(), false));
    }

    private Decision decide(AppObjects objects, boolean live) {
        AppSnapshot seen = informers.seen(objects, frame(live));
        boolean lockedByOther = seen.stable()
                .filter(stable -> Workloads.isLockedByOther(stable, terms.release()))
                .isPresent();
        gateways.note(seen.routes().probes());
        progress.note(seen, scheduler.elapsed());
        observer.note(seen);
        AppSnapshot timed = seen.timed(progress.at(), routes.note(seen.routes(), scheduler.elapsed()));
        RolloutAction next = config.before(strategy.next(timed, goal, terms));
        return new Decision(
                next instanceof Write write ? repeated.stop(write).orElse(write) : next, live, lockedByOther);
    }

    private AppSnapshot.Frame frame(boolean live) {
        Set<String> futile = new TreeSet<>(rejected.targets());
        if (goal instanceof RolloutGoal.Back) {
            // A rollback skips a repeatedly undone write if that write is optional.
            futile.addAll(repeated.targets());
        }
        return new AppSnapshot.Frame(futile, scheduler.elapsed(), progress.at(), gateways.heard(), live, answered);
    }

    private void act(Decision decision) {
        RolloutAction action = decision.action();
        switch (state.step(decision, lockout.isActive(), rejected::contains)) {
            case NOTHING -> {}
            case CONFIRM_LOCK -> lookLive(Duration.ZERO);
            case START_LOCKOUT -> {
                lockout.start();
                act(decision);
            }
            case END_LOCKOUT -> {
                resumed();
                lockout.end();
            }
            case REPORT_REJECTION -> {
                reachability.written();
                settle(rejected.move((Write) action, goal), decision.live());
            }
            case CONFIRM_WRITE -> {
                announce((Write) action);
                lookLive(Duration.ZERO);
            }
            case WRITE -> {
                announce((Write) action);
                write((Write) action);
            }
            case WAIT -> await((RolloutAction.Wait) action);
            case ASK_HOLDER -> {
                nothingToWrite();
                state = state.askedHolder();
                doing = Message.plain("asking who drives the release");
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
        reachability.wants(write.why());
        if (state.reported().filter(RejectedWrites::isOne).isEmpty()) {
            resumed();
        }
        doing = write.message();
    }

    private void nothingToWrite() {
        cancel();
        reachability.written();
    }

    private void await(RolloutAction.Wait wait) {
        nothingToWrite();
        resumed();
        doing = Message.of("status.waiting-for", "waiting for {0}", wait.message());
        if (!wait.atMost().isZero()) {
            timer = scheduler.after(wait.atMost(), () -> serial.execute(this::look));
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
            lookLive(Duration.ZERO);
            return;
        }
        if (timer == null && outcome instanceof RolloutAction.Stop) {
            timer = scheduler.after(REFUSED_AGAIN, () -> serial.execute(this::tryRefused));
        }
        if (state.hasReported(outcome)) {
            return;
        } else if (!(outcome instanceof RolloutAction.Stop)) {
            resumed();
        }
        state = state.settled(outcome);
        doing = ActionWriter.words(outcome);
        listener.settled(goal, outcome);
    }

    /** Retries rejected writes, because restoring permissions triggers no event. */
    private void tryRefused() {
        timer = null;
        if (!rejected.targets().isEmpty()) {
            rejected.clear();
            look();
        }
    }

    private void lookLive(Duration delay) {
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
        informers
                .live()
                .whenComplete((objects, failure) -> serial.execute(() -> {
                    if (state.isClosed()) {
                        return;
                    }
                    if (failure != null) {
                        KubeException cause = KubeCalls.cause(cluster.name(), "read " + terms.app(), failure);
                        reachability.failed(cause.message());
                        again(cause);
                        return;
                    }
                    reachability.answered();
                    state = state.in(Phase.IDLE);
                    act(decide(objects, true));
                    if (state.changePending() && state.phase() == Phase.IDLE) {
                        look();
                    }
                }));
    }

    private void write(Write write) {
        if (!lease.fresh()) {
            lease.renew();
            doing = Message.plain("renewing its lease");
            return;
        }
        state = state.in(Phase.WRITING);
        hasWritten = true;
        ActionWriter.send(cluster, write)
                .thenAccept(answers -> serial.execute(() -> {
                    if (!state.isClosed()) {
                        written(answers);
                    }
                }));
    }

    private void written(List<ActionWriter.Answer> answers) {
        List<ActionWriter.Answer> failures =
                answers.stream().filter(each -> each.failure().isPresent()).toList();
        if (failures.isEmpty()) {
            reachability.written();
            backoff.reset();
            resumed();
        }
        for (ActionWriter.Answer done : answers) {
            if (done.failure().isEmpty()) {
                done.object().ifPresent(informers::written);
                config.wrote(done.write());
                repeated.note(done.write(), scheduler.elapsed());
                progress.begin(scheduler.elapsed());
                listener.log(done.write().says(), done.write().message());
            }
        }
        if (failures.isEmpty()) {
            boolean live = answers.stream().allMatch(each -> each.write().needsLiveRead());
            state = state.written(live, scheduler.elapsed());
            look();
            return;
        }
        KubeException passing = null;
        for (ActionWriter.Answer failed : failures) {
            KubeException cause = failed.failure().orElseThrow();
            passing = rejected.note(ActionWriter.target(failed.write()), cause) ? passing : cause;
        }
        if (passing == null) {
            reachability.written();
        } else {
            reachability.stopped(passing);
        }
        again(passing == null ? failures.get(0).failure().orElseThrow() : passing);
    }

    /** After a failed call, reads the cluster live before anything else: the write may have succeeded. */
    private void again(KubeException cause) {
        doing = Message.of("status.retrying", "trying again after: {0}", cause.message());
        LOG.line(
                Level.FINE,
                () -> AdminLog.place(cluster.name(), terms.namespace(), terms.app(), terms.release()) + doing);
        boolean overtaken = cause.reason() == KubeException.Reason.CONFLICT && backoff.failures() == 0;
        Duration wait = backoff.next(cause.retryAfter());
        // Status updates by controllers cause frequent conflicts. The new version is already readable, so retry at
        // once.
        lookLive(overtaken ? Duration.ZERO : wait);
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
