package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Write;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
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
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.logging.Level;

/**
 * Brings one cluster to its goal: reads its state, decides, sends one write, and starts again. Only one call is under
 * way at a time; events that come meanwhile lead to one more reconciliation.
 *
 * <p>Threads: everything happens on the release's own executor.
 */
final class RolloutReconciler {
    private static final Duration REFUSED_AGAIN = Duration.ofSeconds(60);

    /**
     * A batch needs no live read if it is reached so soon after a write that was decided on one, the write that scales
     * stable down: the caches that show its pods going are newer than that read.
     */
    private static final Duration PROVEN = Duration.ofSeconds(2);

    private static final AdminLog LOG = new AdminLog(RolloutReconciler.class);

    private final Cluster cluster;
    private final WorkloadStrategy strategy;
    private final RolloutTerms terms;
    private final Scheduler scheduler;
    private final Executor serial;
    private final LeaseKeeper lease;
    private final Consumer<RolloutEvent> listener;
    private final Debouncer news;
    private final AppInformers eyes;
    private final Backoff backoff;
    private final ClusterReachability contact;
    private final ProgressClock progress = new ProgressClock();
    private final RejectedWrites refused = new RejectedWrites();
    private final RepeatedWrites repeated = new RepeatedWrites();
    private final RouteClock routes = new RouteClock();
    private final GatewayProbes gateways;
    private final RolloutObserver reporter;
    private final NewConfigMap config;
    private final Lockout lockout;
    private RolloutGoal goal = new RolloutGoal.Hold();
    private RolloutAction settled;
    private volatile String doing = "reading";
    private boolean busy;
    private boolean marked;
    /** See {@link #PROVEN}. */
    private Duration provenUntil = Duration.ZERO;

    /** Whether another release had locked the app in the state that the last decision was based on. */
    private boolean lockedByOther;

    private boolean hasWritten;
    private boolean closed;
    private boolean asked;
    private String answered = "";
    private Scheduler.Timer timer;

    /**
     * What the reconciler gets from the release.
     *
     * @param config that the new version reads, if it comes with this release
     */
    record Setting(
            ProcessContext engine,
            Executor serial,
            Consumer<RolloutEvent> listener,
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

    RolloutReconciler(RolloutContext place, LeaseKeeper lease, RolloutTerms terms, Setting setting) {
        ProcessContext engine = setting.engine();
        this.cluster = place.cluster();
        this.strategy = engine.strategy();
        this.terms = terms;
        this.scheduler = engine.scheduler();
        this.serial = setting.serial();
        this.lease = lease;
        this.listener = setting.listener();
        this.config = new NewConfigMap(strategy, setting.config());
        this.lockout = setting.lockout();
        this.backoff = new Backoff(engine.ids(), Duration.ofMillis(200), Duration.ofSeconds(30));
        this.contact = new ClusterReachability(scheduler, serial, listener);
        this.reporter = new RolloutObserver(strategy, terms, listener);
        this.gateways = new GatewayProbes(cluster, scheduler, serial, this::look);
        progress.begin(scheduler.elapsed());
        this.news = new Debouncer(scheduler, serial, this::changed);
        this.eyes = new AppInformers(
                strategy, cluster, engine.informers(), engine.traffic(), terms, place.selector(), news);
        serial.execute(this::look);
    }

    /** Sets the goal. */
    void goal(RolloutGoal wanted) {
        if (!wanted.equals(goal)) {
            if (wanted instanceof RolloutGoal.Back && !(goal instanceof RolloutGoal.Back)) {
                // a rollback sends other writes to the same objects
                refused.clear();
                repeated.clear();
            }
            goal = wanted;
            news.always(wanted instanceof RolloutGoal.Promote);
            settled = null;
            progress.begin(scheduler.elapsed());
            look();
        }
    }

    /** Called when the command in the cluster's label was carried out or refused. */
    void answered(String label) {
        answered = label;
        look();
    }

    /**
     * Called when the Lease was renewed or lost. A release that waits for a person for days decides nothing anew
     * every ten seconds: once a goal is reached, changes in the cluster tell when there is something to do.
     */
    void renewed() {
        if (lease.lost() || asked || !(settled instanceof Reached)) {
            look();
        }
    }

    /** Called when the Lease could not be renewed. Without it nothing is written. */
    void leaseFailed(KubeException cause) {
        contact.stopped(cause);
    }

    /** Forgets failures and rejected writes, because a person said to try again. */
    void retry() {
        settled = null;
        refused.clear();
        repeated.clear();
        progress.begin(scheduler.elapsed());
        look();
    }

    /** See {@link AppInformers#selector(Track)}. */
    String selector(Track track) {
        return eyes.selector(track);
    }

    /** See {@link ClusterRollout#preview}. */
    String preview() {
        return eyes.preview();
    }

    /** What happens now, in words. Thread-safe. */
    String status() {
        return contact.lost() ? "unreachable" : doing;
    }

    /** Pods as last seen; empty if nothing was read yet. Thread-safe. */
    Optional<PodCounts> pods() {
        return reporter.pods();
    }

    /** See {@link AppRoutes#share}. Thread-safe. */
    Double routed() {
        return reporter.routed();
    }

    /** Whether a write was sent, whatever its result. */
    boolean hasWritten() {
        return hasWritten;
    }

    /** Stops reading and writing. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        cancel();
        contact.close();
        gateways.close();
        eyes.close();
    }

    /** Whether there was something to decide from. */
    private boolean changed() {
        look();
        return eyes.synced();
    }

    /** Decides again from the caches. Called on every change. */
    void look() {
        if (closed) {
            return;
        }
        contact.watch(eyes.unreachableSince(), eyes.problem());
        if (busy) {
            marked = true;
            if (eyes.synced()) { // a write may take a minute: what people ask for meanwhile is heard
                reporter.note(eyes.seen(eyes.cached(), frame(false)));
            }
            return;
        }
        marked = false;
        if (!eyes.synced()) {
            return;
        }
        if (lease.lost() && !lockout.isActive()) {
            settle(RolloutAction.Stop.takenOver(terms.app(), cluster.name(), lease.other()), true);
            return;
        }
        act(decide(eyes.cached(), false), false);
    }

    private RolloutAction decide(AppObjects objects, boolean live) {
        AppSnapshot seen = eyes.seen(objects, frame(live));
        lockedByOther = seen.stable()
                .filter(stable -> Workloads.isLockedByOther(stable, terms.release()))
                .isPresent();
        gateways.note(seen.routes().probes());
        progress.note(seen, scheduler.elapsed());
        reporter.note(seen);
        AppSnapshot timed = seen.timed(progress.at(), routes.note(seen.routes(), scheduler.elapsed()));
        RolloutAction next = config.before(strategy.next(timed, goal, terms));
        return next instanceof Write write ? repeated.stop(write).orElse(write) : next;
    }

    private AppSnapshot.Frame frame(boolean live) {
        Set<String> futile = new TreeSet<>(refused.targets());
        if (goal instanceof RolloutGoal.Back) {
            // a rollback continues without a write that it can do without
            futile.addAll(repeated.targets());
        }
        return new AppSnapshot.Frame(futile, scheduler.elapsed(), progress.at(), gateways.heard(), live, answered);
    }

    private void act(RolloutAction move, boolean live) {
        if (busy || closed) {
            // Reporting the snapshot has changed the goal, and a nested reconciliation has already acted on it.
            return;
        }
        if (lockedByOther == lockout.isActive()) {
            carryOut(move, live);
        } else if (!live) {
            lookLive(Duration.ZERO);
        } else if (lockedByOther) {
            lockout.start();
            carryOut(move, true);
        } else {
            resumed();
            lockout.end();
        }
    }

    private void carryOut(RolloutAction move, boolean live) {
        if (move instanceof Write write && refused.contains(write)) {
            contact.written();
            settle(refused.move(write, goal), live);
            return;
        }
        cancel();
        if (move instanceof Write write) {
            contact.wants(write.why());
            if (!RejectedWrites.isOne(settled)) {
                resumed();
            }
            doing = write.why();
            if (!live && write.needsLiveRead()) {
                lookLive(Duration.ZERO);
            } else if (lease.fresh()) {
                write(write);
            } else {
                lease.renew();
                doing = "renewing its lease";
            }
            return;
        }
        contact.written();
        if (move instanceof RolloutAction.Wait wait) {
            resumed();
            doing = "waiting for " + wait.what();
            if (!wait.atMost().isZero()) {
                timer = scheduler.after(wait.atMost(), () -> serial.execute(this::look));
            }
        } else if (move instanceof RolloutAction.Stop stop && stop.takenOver() && !asked) {
            // renewing the Lease shows which process holds it
            asked = true;
            doing = "asking who drives the release";
            lease.renew();
        } else {
            settle(move, live);
        }
    }

    private void resumed() {
        if (settled instanceof RolloutAction.Stop) {
            listener.accept(new RolloutEvent.Resumed());
        }
        settled = null;
    }

    private void settle(RolloutAction move, boolean live) {
        boolean same = move.equals(settled);
        if (!same && !live && !proven(move)) {
            lookLive(Duration.ZERO);
            return;
        }
        if (timer == null && move instanceof RolloutAction.Stop) {
            timer = scheduler.after(REFUSED_AGAIN, () -> serial.execute(this::tryRefused));
        }
        if (same) {
            return;
        } else if (!(move instanceof RolloutAction.Stop)) {
            resumed();
        }
        settled = move;
        doing = ActionWriter.words(move);
        listener.accept(new RolloutEvent.Settled(goal, move));
    }

    private boolean proven(RolloutAction move) {
        return move instanceof Reached reached
                && reached.end() == End.BATCH
                && scheduler.elapsed().compareTo(provenUntil) < 0;
    }

    /** Tries rejected writes again: rights can be given back without any event. */
    private void tryRefused() {
        timer = null;
        if (!refused.targets().isEmpty()) {
            refused.clear();
            look();
        }
    }

    private void lookLive(Duration delay) {
        busy = true;
        if (delay.isZero()) {
            readLive();
        } else {
            scheduler.after(delay, () -> serial.execute(this::readLive));
        }
    }

    private void readLive() {
        if (closed) {
            return;
        }
        eyes.live()
                .whenComplete((objects, failure) -> serial.execute(() -> {
                    if (closed) {
                        return;
                    }
                    if (failure != null) {
                        KubeException cause = KubeCalls.cause(cluster.name(), "read " + terms.app(), failure);
                        contact.failed(cause.getMessage());
                        again(cause);
                        return;
                    }
                    contact.answered();
                    busy = false;
                    act(decide(objects, true), true);
                    if (marked && !busy) {
                        look();
                    }
                }));
    }

    private void write(Write write) {
        busy = true;
        hasWritten = true;
        ActionWriter.send(cluster, write)
                .thenAccept(answers -> serial.execute(() -> {
                    if (!closed) {
                        written(answers);
                    }
                }));
    }

    private void written(List<ActionWriter.Answer> answers) {
        List<ActionWriter.Answer> failures =
                answers.stream().filter(each -> each.failure().isPresent()).toList();
        if (failures.isEmpty()) {
            contact.written();
            backoff.reset();
            resumed();
        }
        for (ActionWriter.Answer done : answers) {
            if (done.failure().isEmpty()) {
                done.object().ifPresent(eyes::written);
                config.wrote(done.write());
                repeated.note(done.write(), scheduler.elapsed());
                progress.begin(scheduler.elapsed());
                listener.accept(
                        new RolloutEvent.Wrote(done.write().says(), done.write().why()));
            }
        }
        if (failures.isEmpty()) {
            busy = false;
            boolean live = answers.stream().allMatch(each -> each.write().needsLiveRead());
            provenUntil = live ? scheduler.elapsed().plus(PROVEN) : Duration.ZERO;
            look();
            return;
        }
        KubeException passing = null;
        for (ActionWriter.Answer failed : failures) {
            KubeException cause = failed.failure().orElseThrow();
            passing = refused.note(ActionWriter.target(failed.write()), cause) ? passing : cause;
        }
        if (passing == null) {
            contact.written();
        } else {
            contact.stopped(passing);
        }
        again(passing == null ? failures.get(0).failure().orElseThrow() : passing);
    }

    /** After a failed call, reads the cluster live before anything else: the write may have succeeded. */
    private void again(KubeException cause) {
        doing = "trying again after: " + cause.getMessage();
        LOG.line(
                Level.FINE,
                () -> AdminLog.place(cluster.name(), terms.namespace(), terms.app(), terms.release()) + doing);
        boolean overtaken = cause.reason() == KubeException.Reason.CONFLICT && backoff.failures() == 0;
        Duration wait = backoff.next(cause.retryAfter());
        // a controller has written the status meanwhile, which happens all the time: the new one is there already
        lookLive(overtaken ? Duration.ZERO : wait);
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
