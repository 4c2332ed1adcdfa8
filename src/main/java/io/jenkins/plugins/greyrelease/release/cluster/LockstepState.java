package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.held.HeldRelease;
import io.jenkins.plugins.greyrelease.release.lockstep.LockstepDecision;
import io.jenkins.plugins.greyrelease.release.lockstep.ObjectsSnapshot;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Follower;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.snapshot.AppInformers;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.ObjectsStage;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps what a {@link RolloutReconciler} needs for a {@link LockstepDecision}: the journal, the other objects, and the
 * caches of the other workloads. It does nothing for a release that changes only the app's pod template.
 *
 * <p>Confined to the release's executor.
 */
final class LockstepState {
    /** The delay before a decision that had to wait for a follower's caches. */
    private static final Duration SYNC_DELAY = Duration.ofMillis(100);

    private final RolloutContext context;
    private final RolloutSettings settings;
    private final ProcessContext process;
    private final Runnable onChange;
    private final CommandRunner commands;
    private final Consumer<Journal> onCaptured;
    private final Map<String, Member> followers = new TreeMap<>();
    private ObjectsSnapshot objects = ObjectsSnapshot.EMPTY;
    private boolean active;
    private boolean stale = true;
    private boolean polls;
    private Duration readAt = Duration.ZERO;

    private record Member(AppInformers informers, ProgressClock progress) {}

    /**
     * The result of reading from the API server.
     *
     * @param objects empty if the objects did not need to be read
     */
    record Live(Optional<ObjectsSnapshot> objects, Map<String, AppObjects> followers) {
        static final Live NOTHING = new Live(Optional.empty(), Map.of());
    }

    LockstepState(
            RolloutContext context,
            RolloutSettings settings,
            RolloutReconciler.Dependencies dependencies,
            Runnable onChange) {
        this.context = context;
        this.settings = settings;
        this.process = dependencies.process();
        this.commands = dependencies.commands();
        this.onCaptured = dependencies.onCaptured();
        this.onChange = onChange;
        this.active = context.journal().isPresent();
        // Held workloads must be rolled back even if the stored journal cannot be read.
        context.journal().filter(journal -> journal.delegated().isPresent()).ifPresent(journal -> journal.followers()
                .forEach(this::watch));
    }

    /** Whether the release has a journal in this cluster. */
    boolean isActive() {
        return active;
    }

    /**
     * Detects a journal from the app's workload. A process that only rolls back a release knows nothing else about
     * it.
     */
    void note(AppObjects app) {
        active |= app.stable()
                .filter(stable -> AppliedBy.isBy(settings.release(), stable)
                        || Workloads.label(stable, ReleaseLabels.RELEASE).equals(settings.release())
                                && !Workloads.label(stable, ReleaseLabels.OBJECTS)
                                        .isEmpty())
                .isPresent();
    }

    /** Returns the cached state of the other workloads, as far as it is known. */
    List<AppObjects> followers() {
        return followers.values().stream()
                .map(Member::informers)
                .filter(AppInformers::synced)
                .map(AppInformers::cached)
                .toList();
    }

    /** Whether the objects must be read before the next decision. */
    boolean needsRead() {
        return active && (stale || polls && now().minus(readAt).compareTo(ObjectsSnapshot.POLL_INTERVAL) >= 0);
    }

    /** Reads from the API server. Fails only if a follower cannot be read. */
    CompletableFuture<Live> read() {
        if (!active) {
            return CompletableFuture.completedFuture(Live.NOTHING);
        }
        CompletableFuture<Optional<ObjectsSnapshot>> read = stale || polls
                ? new ObjectsReader(context.member(), settings).read(objects).thenApply(Optional::of)
                : CompletableFuture.completedFuture(Optional.empty());
        return Futures.all(followers.entrySet().stream()
                        .filter(each -> each.getValue().informers().synced())
                        .map(each -> each.getValue().informers().live().thenApply(app -> Map.entry(each.getKey(), app)))
                        .toList())
                .thenCombine(
                        read,
                        (apps, all) -> new Live(
                                all, apps.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))));
    }

    /** Stores the objects that were read, and starts watching the journal's workloads. */
    void accept(Live live) {
        live.objects().ifPresent(read -> {
            objects = read;
            stale = false;
            readAt = now();
            read.journal().ifPresent(journal -> journal.followers().forEach(this::watch));
        });
    }

    private void watch(Follower follower) {
        followers.computeIfAbsent(follower.named(), name -> {
            ProgressClock progress = new ProgressClock();
            progress.reset(now());
            AppInformers.Shared shared = new AppInformers.Shared(
                    process.strategies().of(follower.kind()), process.informers(), process.traffic());
            return new Member(
                    new AppInformers(
                            shared,
                            context.cluster(),
                            follower.settings(settings, false),
                            follower.selector(),
                            onChange),
                    progress);
        });
    }

    /**
     * Returns the next action in the cluster.
     *
     * @param live empty if the decision is based on caches
     */
    RolloutAction next(
            AppSnapshot app,
            RolloutGoal goal,
            AppSnapshot.Frame frame,
            Optional<Live> live,
            Predicate<RolloutAction.Write> rejected) {
        if (!active) {
            return process.strategy(settings).next(app, goal, settings);
        }
        boolean isComplete = !stale
                && followers.entrySet().stream()
                        .allMatch(each -> each.getValue().informers().synced()
                                && live.map(read -> read.followers().containsKey(each.getKey()))
                                        .orElse(true));
        if (!isComplete) {
            return new RolloutAction.Wait("the other objects of the manifests to be read", SYNC_DELAY);
        }
        Map<String, AppSnapshot> snapshots = new HashMap<>();
        followers.forEach((name, member) -> {
            AppSnapshot snapshot = member.informers()
                    .snapshot(
                            live.map(read -> read.followers().get(name)).orElseGet(member.informers()::cached), frame);
            member.progress().note(snapshot, now());
            snapshots.put(name, snapshot.timed(member.progress().at(), snapshot.routes()));
        });
        RolloutAction next = decide(
                app,
                goal,
                new LockstepDecision.Input(
                        context.journal(), context.limits().desired(), objects, snapshots, rejected));
        boolean isIdle = next instanceof RolloutAction.Reached
                || goal instanceof RolloutGoal.Hold && !(next instanceof RolloutAction.Write);
        polls = !isIdle && !isRollingForward(app, goal);
        return next;
    }

    private RolloutAction decide(AppSnapshot app, RolloutGoal goal, LockstepDecision.Input input) {
        Optional<Journal> journal = app.stable()
                .filter(stable -> app.hasLiveStable())
                .flatMap(stable -> HeldRelease.journal(stable, settings.release(), input));
        if (journal.isEmpty()) {
            return LockstepDecision.next(process.strategies(), app, goal, settings, input);
        }
        if (journal.get().hasCaptured()
                && context.journal().filter(Journal::hasCaptured).isEmpty()) {
            onCaptured.accept(journal.get());
            return new RolloutAction.Wait("the new pod templates to be read", SYNC_DELAY);
        }
        RolloutView view =
                process.strategy(settings).decide(app, goal, settings).view();
        return HeldRelease.next(
                process.strategies(), view, journal.get(), input, commands.note(view, journal.get(), objects));
    }

    /** Whether the objects have been applied and only pods remain to be moved. */
    private boolean isRollingForward(AppSnapshot app, RolloutGoal goal) {
        return objects.journal().isPresent()
                && !settings.revert()
                && !(goal instanceof RolloutGoal.Back)
                && app.stable()
                        .filter(stable -> ObjectsStage.of(stable) == ObjectsStage.APPLIED)
                        .map(stable -> ReleasePhase.of(Workloads.label(stable, ReleaseLabels.PHASE)))
                        .filter(phase -> phase == ReleasePhase.FORWARD || phase == ReleasePhase.PROMOTE)
                        .isPresent();
    }

    /** Called after each write, which can have changed an object. */
    void reset() {
        stale |= polls;
        followers.values().forEach(each -> each.progress().reset(now()));
    }

    /** Called when the goal changes, because the objects may not have been read for hours. */
    void invalidate() {
        stale = true;
        reset();
    }

    void close() {
        followers.values().forEach(each -> each.informers().close());
    }

    private Duration now() {
        return process.scheduler().elapsed();
    }
}
