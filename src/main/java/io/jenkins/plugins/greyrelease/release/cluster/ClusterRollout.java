package io.jenkins.plugins.greyrelease.release.cluster;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.release.Configuration;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.snapshot.AppInformers;
import io.jenkins.plugins.greyrelease.release.snapshot.PodCounts;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ConfigReferences;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Backoff;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One cluster of a release. Acquires the Lease when there is work to do, and then runs a {@link RolloutReconciler}.
 *
 * <p>Confined to the release's executor.
 */
public final class ClusterRollout {
    /**
     * How many times this process polls another holder's Lease before it logs a warning. The Lease is polled once per
     * lease duration. A dead holder therefore causes no warning, because its Lease is taken over sooner.
     */
    private static final int POLLS_BEFORE_WARNING = 3;

    private volatile RolloutContext context;
    private final ReleaseSpec spec;
    private final String release;
    private final String plan;
    private final ProcessContext process;
    private final Executor serial;
    private final RolloutListener listener;
    private final ClusterReachability reachability;
    private final Backoff backoff;
    private final DeferredPreflight deferredPreflight;
    private final RolloutReconciler.Lockout lockout = new LeaseLockout();
    private final BooleanSupplier holdsAnyLease;
    private final CommandRunner commands;
    private final ReleaseFreezes freezes;
    private LeaseWait waits;
    private volatile RolloutAction reported;
    private volatile LeaseKeeper lease;
    private volatile RolloutReconciler reconciler;
    private volatile RolloutGoal goal = new RolloutGoal.Hold();
    private boolean revert;
    private boolean hasReverted;
    private volatile boolean closed;
    private boolean acquired;
    private boolean hasWritten;
    private boolean lockedOut;
    private int blockedPolls;

    /** Completes when {@link #lease} has been released. Null until {@link #releaseLease} is called. */
    private CompletableFuture<Void> leaseReleased;

    private volatile int epoch;
    /** Gives up the prefetched informers. They are started in advance, while the Lease is still being acquired. */
    private Runnable releasePrefetch = () -> {};

    /** @param plan value of {@link ReleaseLabels#PLAN} */
    public ClusterRollout(
            RolloutContext context,
            ReleaseSpec spec,
            String release,
            String plan,
            ProcessContext process,
            Inbox inbox) {
        this.context = context;
        this.spec = spec;
        this.release = release;
        this.plan = plan;
        this.process = process;
        this.serial = inbox.serial();
        this.listener = inbox.listeners().apply(context.name());
        this.reachability = new ClusterReachability(process.scheduler(), serial, listener);
        this.backoff = new Backoff(process.ids(), Duration.ofMillis(200), Duration.ofSeconds(30));
        this.deferredPreflight =
                new DeferredPreflight(context, spec, release, process, serial, new DeferredPreflightListener());
        this.waits = new LeaseWait(context, spec, release, process, serial, listener);
        this.holdsAnyLease = inbox.holdsAnyLease();
        this.freezes = inbox.freezes();
        ToolCalls calls = new ToolCalls(
                process.deployer(),
                context.cluster(),
                () -> process.imageSources().in(context.member().spec(), spec).change(),
                this::isOwner);
        this.commands = new CommandRunner(
                calls,
                process.scheduler(),
                serial,
                () -> Optional.ofNullable(reconciler).ifPresent(RolloutReconciler::onToolEnded),
                inbox.runsAnyTool(),
                text -> listener.log(ReleaseEvent.Kind.WARNING, text));
    }

    /**
     * The destination of a cluster's events.
     *
     * @param listeners returns the listener for a cluster name
     * @param holdsAnyLease whether the release holds the Lease in one of its clusters
     * @param runsAnyTool whether a deploy command is running for one of its clusters
     */
    public record Inbox(
            Executor serial,
            Function<String, RolloutListener> listeners,
            BooleanSupplier holdsAnyLease,
            BooleanSupplier runsAnyTool,
            ReleaseFreezes freezes) {}

    public RolloutContext context() {
        return context;
    }

    public RolloutGoal goal() {
        return goal;
    }

    public boolean reverts() {
        return revert;
    }

    /** Whether the release had finished in this cluster when its rollback started. */
    public boolean hasReverted() {
        return hasReverted;
    }

    /**
     * Sets the state to reach in this cluster.
     *
     * @param toOld whether the cluster should end up with the old pod template
     */
    public void setGoal(RolloutGoal wanted, boolean toOld) {
        boolean directionChanged = toOld != revert;
        if (wanted.equals(goal) && !directionChanged) {
            return;
        }
        goal = wanted;
        revert = toOld;
        hasReverted |= toOld;
        if (context.isUnreachable()) {
            // The release reruns preflight and resumes when the cluster is reachable again.
            return;
        }
        if (!context.refusal().isEmpty()) {
            reported = null;
            deferredPreflight.setGoal(wanted);
        } else {
            applyGoal(directionChanged);
        }
    }

    private void applyGoal(boolean directionChanged) {
        if (directionChanged) {
            closeReconciler();
        }
        if (reconciler != null) {
            reconciler.goal(goal);
        } else if (lease == null && !(goal instanceof RolloutGoal.Hold)) {
            lease = new LeaseKeeper(context.cluster(), spec, process.holder() + "/" + release, process, serial);
            reachability.onWriteAttempt("acquiring the Lease of " + spec.app());
            releasePrefetch = AppInformers.prefetch(
                    process.strategy(spec), context.cluster(), process.informers(), spec.namespace());
            lease.acquire(this::leaseChanged, this::leaseFailed).thenRun(this::acquired);
        } else if (epoch > 0) {
            startReconciler();
        } else {
            skipNeedlessRollback();
        }
    }

    /** The settings of a reconciler are fixed, so the actual pod templates need a new reconciler. */
    private void captured(Journal journal) {
        if (!closed && context.journal().filter(Journal::hasCaptured).isEmpty()) {
            context = context.withJournal(Optional.of(journal));
            closeReconciler();
            startReconciler();
            listener.templatesCaptured();
        }
    }

    /** Whether no other process can have taken over the release. Thread-safe. */
    private boolean isOwner() {
        LeaseKeeper keeper = lease;
        return !closed && keeper != null && !keeper.lost();
    }

    public boolean runsTool() {
        return commands.isRunning();
    }

    /** Describes the command that a user must still run to complete a rollback, or returns an empty string. */
    public String stillNeeded() {
        return commands.stillNeeded();
    }

    private void closeReconciler() {
        if (reconciler != null) {
            hasWritten |= reconciler.hasWritten();
            reconciler.close();
            reconciler = null;
        }
    }

    /**
     * Skips the rollback in this cluster if this release has changed nothing here and another release holds the
     * cluster's Lease.
     *
     * <p>Waiting for that Lease could cause a deadlock. This release keeps its Leases in other clusters until its
     * rollback ends, and the other release might be waiting for one of those Leases.
     */
    private void skipNeedlessRollback() {
        boolean untouched = context.progress().stage() == Stage.UNTOUCHED && !hasWritten();
        String holder = lease == null || acquired ? "" : lease.otherHolder();
        if (goal instanceof RolloutGoal.Back && untouched && !holder.isEmpty() && !holder.endsWith("/" + release)) {
            releaseLease();
            RolloutAction done =
                    new RolloutAction.Reached(RolloutAction.End.OLD, spec.app() + " was not changed by this release");
            // Notify the listener asynchronously, because the caller might still be assigning goals to the other
            // clusters.
            serial.execute(() -> listener.settled(goal, done));
        }
    }

    /** Releases the Lease, or stops waiting for it. */
    private CompletableFuture<Void> releaseLease() {
        if (leaseReleased == null) {
            acquired = false;
            waits.close();
            leaseReleased = lease.giveUp();
        }
        return leaseReleased;
    }

    /** Gives up the Lease if another release has locked the app. The Lease is acquired again when that lock is gone. */
    private final class LeaseLockout implements RolloutReconciler.Lockout {
        @Override
        public boolean isActive() {
            return lockedOut;
        }

        @Override
        public void start() {
            lockedOut = true;
            releaseLease();
        }

        @Override
        public void end() {
            closeReconciler();
            lockedOut = false;
            epoch = 0;
            // Wait until the old Lease is deleted. Otherwise, a retry of the deletion would delete the new Lease, which
            // has the same holder.
            releaseLease().thenRunAsync(this::restart, serial);
        }

        private void restart() {
            if (!closed) {
                lease = null;
                leaseReleased = null;
                waits = new LeaseWait(context, spec, release, process, serial, listener);
                applyGoal(false);
            }
        }
    }

    /** Receives the results of the repeated preflight checks, for a cluster that failed those checks at first. */
    private final class DeferredPreflightListener implements DeferredPreflight.Listener {
        @Override
        public void opened(RolloutContext now) {
            if (closed) {
                return;
            }
            context = now;
            boolean wasStopped = reported instanceof RolloutAction.Stop;
            reported = null;
            if (wasStopped) {
                listener.resumed();
            }
            if (now.alreadyReleased()) {
                listener.settled(
                        goal, new RolloutAction.Reached(RolloutAction.End.NEW, "the new version was already running"));
                return;
            }
            warn();
            listener.desiredPodsChanged(now.progress().desired());
            if (lease == null) {
                applyGoal(false);
            }
        }

        @Override
        public void settled(RolloutAction action) {
            if (!closed && !action.equals(reported)) {
                reported = action;
                listener.settled(goal, action);
            }
        }
    }

    /** Publishes warnings about what preflight could not check. */
    public void warn() {
        context.unproven().forEach(text -> listener.log(ReleaseEvent.Kind.WARNING, text));
    }

    /** Called after a command that was sent through a label in this cluster has been executed or rejected. */
    public void onCommandHandled(String label) {
        if (reconciler != null) {
            reconciler.onCommandHandled(label);
        }
    }

    /** Retries after a failure, at a user's request. */
    public void retry() {
        if (reconciler != null) {
            reconciler.retry();
        }
    }

    /** Returns a label selector for the pods of one version. The selector matches nothing until those pods exist. */
    public String selector(Track track) {
        return reconciler == null ? emptySelector() : reconciler.selector(track);
    }

    /** Returns the selector for a version that has no pods. */
    public String emptySelector() {
        return AppInformers.selector(process.strategy(spec), context.selector(), "");
    }

    /** Returns the address of a Service that selects only the canary pods, or an empty string if there is none. */
    public String preview() {
        return reconciler == null ? "" : reconciler.preview();
    }

    /** Returns the last observed pod counts, or empty if this process has not read the cluster yet. Thread-safe. */
    public Optional<PodCounts> pods() {
        RolloutReconciler current = reconciler;
        return current == null ? Optional.empty() : current.pods();
    }

    /**
     * Returns the share of requests, 0 to 1, that routes send to the new version, or null if the routes specify no
     * share. Thread-safe.
     */
    public Double routed() {
        RolloutReconciler current = reconciler;
        return current == null ? null : current.routed();
    }

    /** Like {@link #routed}, for a Service whose selector a blue-green release switches. Thread-safe. */
    @CheckForNull
    public Double switched() {
        RolloutReconciler current = reconciler;
        return current == null ? null : current.switched();
    }

    /** Returns the human-readable status. Thread-safe. */
    public Message status() {
        RolloutReconciler current = reconciler;
        if (current != null) {
            return current.status();
        }
        if (reported instanceof RolloutAction.Stop stop) {
            return Message.plain(stop.explanation());
        }
        if (context.isUnreachable()) {
            return Message.plain("unreachable: " + context.refusal().get(0));
        }
        LeaseKeeper keeper = lease;
        String other = keeper == null ? "" : keeper.otherHolder();
        if (!other.isEmpty() && epoch == 0) {
            return Message.plain("waiting for the Lease held by " + other + " to be released or to expire");
        }
        return goal instanceof RolloutGoal.Hold
                ? Message.of("status.not-started", "not started yet")
                : Message.plain("acquiring the Lease");
    }

    /** Whether this process has acquired the app's Lease in this cluster and has not released it. */
    public boolean holdsLease() {
        return acquired;
    }

    /** Whether this process has sent a write that might have changed the app in this cluster. */
    public boolean hasWritten() {
        return hasWritten || reconciler != null && reconciler.hasWritten();
    }

    /** Stops all activity in this cluster without a write or an event. */
    public void detach() {
        closed = true;
        releasePrefetchedInformers();
        waits.close();
        reachability.close();
        deferredPreflight.close();
        if (reconciler != null) {
            reconciler.close();
        }
        if (lease != null) {
            lease.detach();
        }
    }

    /** Gives up the Lease before the release has ended, provided that the cluster is reachable. */
    public CompletableFuture<Void> releaseLeaseEarly() {
        return lease == null ? CompletableFuture.completedFuture(null) : releaseLease();
    }

    /** Ends the release in this cluster and gives up the Lease. */
    public CompletableFuture<Void> end(Consumer<String> warn) {
        boolean hasJournal = acquired && !lease.lost() && reconciler != null && reconciler.hasJournal();
        boolean usesHelm = context.journal().flatMap(Journal::helmPlan).isPresent()
                || spec.clusters().contains(context.name())
                        && spec.change().in(context.name()) instanceof ReleaseSpec.Change.Delegated delegated
                        && delegated.tool() instanceof HelmChart;
        detach();
        return usesHelm && !context.isUnreachable()
                ? new KeptObjectSweep(process, context.cluster(), spec, release)
                        .run()
                        .thenComposeAsync(
                                warning -> {
                                    warning.ifPresent(warn);
                                    return sweepJournals(hasJournal);
                                },
                                serial)
                : sweepJournals(hasJournal);
    }

    private CompletableFuture<Void> sweepJournals(boolean hasJournal) {
        return hasJournal
                ? new JournalSweep(process.strategy(spec), context.cluster(), spec)
                        .run()
                        .thenComposeAsync(done -> sweepConfig(), serial)
                : sweepConfig();
    }

    private CompletableFuture<Void> sweepConfig() {
        return readsConfig() && context.refusal().isEmpty()
                ? new ConfigSweep(process.strategies(), context.cluster(), spec)
                        .run()
                        .thenComposeAsync(done -> free(), serial)
                : free();
    }

    /**
     * Whether there could be obsolete ConfigMaps. Even a release without configuration can make a ConfigMap obsolete,
     * because the last revision that uses the ConfigMap can drop out of the revision history.
     */
    private boolean readsConfig() {
        return spec.change().config().isPresent()
                || Stream.of(context.oldTemplate(), context.newTemplate())
                        .flatMap(Optional::stream)
                        .flatMap(template -> ConfigReferences.names(template).stream())
                        .anyMatch(name -> Configuration.isReleased(spec.app(), name));
    }

    private CompletableFuture<Void> free() {
        return lease == null
                ? new LeaseCleanup(context.cluster(), spec, process, serial)
                        .clear(holder -> holder.endsWith("/" + release))
                : releaseLease();
    }

    private void leaseChanged() {
        reachability.onReadSuccess();
        reachability.onWriteSuccess();
        if (reconciler != null) {
            reconciler.renewed();
        } else if (!acquired && !lease.otherHolder().isEmpty()) {
            waits.onOtherHolder(lease.otherHolder(), !holdsAnyLease.getAsBoolean());
            skipNeedlessRollback();
            warnOfMutualWait();
        }
    }

    /**
     * Warns of a possible deadlock. When a release has finished in a cluster, it removes the lock labels there but
     * keeps the Lease. Two releases can therefore wait for each other's Leases.
     */
    private void warnOfMutualWait() {
        boolean blocked = leaseReleased == null
                && !lease.otherHolder().endsWith("/" + release)
                && !lease.otherHolder().startsWith(LeaseKeeper.FAILOVER_HOLDER);
        if (blocked && holdsAnyLease.getAsBoolean() && ++blockedPolls == POLLS_BEFORE_WARNING) {
            listener.log(
                    ReleaseEvent.Kind.WARNING,
                    "still waiting for the Lease of " + spec.app() + ", which is held by " + lease.otherHolder()
                            + ". If the holder is itself waiting for a Lease that this release holds in another cluster, the two releases are deadlocked. In that case, roll back one of them");
        }
    }

    private void acquired() {
        acquired = true;
        waits.end(lease.otherHolder());
        readEpoch();
    }

    private void leaseFailed(KubeException cause) {
        reachability.onWriteFailure(cause);
        if (reconciler != null) {
            reconciler.leaseFailed(cause);
        }
        boolean disconnected = cause.reason() == Reason.UNREACHABLE || cause.reason() == Reason.UNTRUSTED;
        if (cause.reason() == Reason.FORBIDDEN || reconciler == null && disconnected) {
            reachability.onReadFailure(cause.message());
        }
    }

    /**
     * Reads the epoch, a counter in a label that increases with each new owner of the release. This process takes the
     * next number and stores it in the label with its first write.
     */
    private void readEpoch() {
        context.cluster()
                .get(process.strategy(spec).kind(), spec.namespace(), spec.app())
                .whenComplete((stable, failure) -> serial.execute(() -> {
                    if (closed || epoch > 0) {
                        return;
                    }
                    if (failure == null) {
                        reachability.onReadSuccess();
                        start(Optional.of(stable));
                        return;
                    }
                    KubeException cause = KubeCalls.cause(context.name(), "read " + spec.app(), failure);
                    if (cause.reason() == Reason.NOT_FOUND) {
                        start(Optional.empty());
                        return;
                    }
                    reachability.onReadFailure(cause.message());
                    process.scheduler().after(backoff.next(cause.retryAfter()), () -> serial.execute(this::readEpoch));
                }));
    }

    private void start(Optional<HasMetadata> stable) {
        if (stable.filter(each -> Workloads.isLockedByOther(each, release)).isPresent()) {
            // Do not call ownershipAcquired() here. That call opens the release record, and would overwrite the stored
            // request of the release that has locked the app. That request is needed to resume that release.
            lockout.start();
        } else {
            listener.ownershipAcquired();
            context.journal().filter(Journal::hasCaptured).ifPresent(journal -> listener.templatesCaptured());
        }
        epoch = nextEpoch(stable);
        startReconciler();
    }

    private int nextEpoch(Optional<HasMetadata> stable) {
        return stable.filter(s -> release.equals(Workloads.label(s, ReleaseLabels.RELEASE)))
                        .map(s -> Workloads.number(s, ReleaseLabels.EPOCH, 0))
                        .orElse(0)
                + 1;
    }

    private void startReconciler() {
        if (closed || reconciler != null) {
            return;
        }
        Optional<RolloutSettings> settings =
                context.settings(spec, plan, new RolloutSettings.Holder(release, epoch), revert);
        if (settings.isEmpty()) {
            listener.settled(
                    goal,
                    new RolloutAction.Stop(
                            "no-template",
                            "the " + (revert ? "old" : "new") + " version of " + spec.app() + " in " + context.name()
                                    + " is no longer in the "
                                    + process.strategy(spec).kind().kind()
                                    + "'s revision history. To deploy that version, start a release with its image"));
            return;
        }
        Optional<ConfigMap> config = spec.change()
                .config()
                .filter(each -> !revert)
                .map(each ->
                        each.toConfigMap(spec.namespace(), spec.app(), ReleaseLabels.ofConfig(spec.app(), release)));
        reconciler = new RolloutReconciler(
                context,
                lease,
                settings.get(),
                new RolloutReconciler.Dependencies(
                        process,
                        serial,
                        listener,
                        config,
                        lockout,
                        commands,
                        freezes,
                        journal -> serial.execute(() -> captured(journal))));
        reconciler.goal(goal);
        releasePrefetchedInformers();
    }

    private void releasePrefetchedInformers() {
        releasePrefetch.run();
        releasePrefetch = () -> {};
    }
}
