package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeCalendar;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeDecision;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeMessages;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeStore;
import io.jenkins.plugins.greyrelease.release.freeze.WaitLabel;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps a {@link RolloutReconciler} from starting anything in a frozen cluster. The freezes are read before the first
 * write of each batch, and are polled while the release waits.
 *
 * <p>Confined to the release's executor.
 */
final class FreezeGate {
    /** How old the freezes may be when a batch starts. */
    static final Duration VALIDITY = Duration.ofSeconds(5);

    static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final int NOTHING = 0;
    private static final int PROMOTION = Integer.MAX_VALUE;

    private final RolloutContext context;
    private final RolloutSettings settings;
    private final ReleaseFreezes shared;
    private final RolloutListener listener;
    private final Scheduler scheduler;
    private final Runnable onChange;
    private final Runnable unsubscribe;
    private final Set<Message> warnings = new HashSet<>();

    /** The batch that the goal is about to start, {@link #PROMOTION} or {@link #NOTHING}. */
    private int pending = NOTHING;

    private int reached = NOTHING;
    private Optional<Reading> reading = Optional.empty();
    private boolean isFresh;

    /** The freeze that the release has reported waiting for. */
    private Optional<Message> freeze = Optional.empty();

    /** @param calendar empty if the read has failed */
    private record Reading(Duration at, Optional<FreezeCalendar> calendar) {}

    /** @param onChange queues a reconciliation */
    FreezeGate(
            RolloutContext context,
            RolloutSettings settings,
            RolloutReconciler.Dependencies dependencies,
            Runnable onChange) {
        this.context = context;
        this.settings = settings;
        this.shared = dependencies.freezes();
        this.listener = dependencies.listener();
        this.scheduler = dependencies.process().scheduler();
        this.onChange = onChange;
        this.unsubscribe = shared.waits().listen(onChange);
    }

    /**
     * Returns the goal to work towards instead of {@code goal}, which is usually that goal itself.
     *
     * @param requestedAt when the objects were requested. Measuring the age of the freezes up to the response would
     *     keep a slow cluster from ever starting a batch
     */
    RolloutGoal admit(RolloutGoal goal, AppObjects app, Supplier<List<AppObjects>> followers, Duration requestedAt) {
        FreezeDecision decision = new FreezeDecision(app, settings);
        int starting = shared.isRollingBack() || !decision.starts(goal, followers)
                ? NOTHING
                : goal instanceof RolloutGoal.Grow grow ? grow.batch() : PROMOTION;
        if (starting != pending) {
            pending = starting;
            reading = Optional.empty();
        }
        if (pending == NOTHING) {
            setFreeze(Optional.empty(), goal);
            return goal instanceof RolloutGoal.Grow grow
                            && grow.batch() == reached
                            && shared.holdsWave()
                            && !settings.revert()
                    ? new RolloutGoal.Grow(grow.batch(), 0, false, grow.check(), true)
                    : goal;
        }
        isFresh = reading.filter(each -> requestedAt.minus(each.at()).compareTo(VALIDITY) <= 0)
                .isPresent();
        reading.filter(each -> isFresh).flatMap(Reading::calendar).ifPresent(calendar -> evaluate(calendar, goal));
        return isHolding() ? decision.hold(freeze.isPresent()) : goal;
    }

    private void evaluate(FreezeCalendar calendar, RolloutGoal goal) {
        Instant now = scheduler.now();
        if (calendar.isForbidden()) {
            warn(Message.of(
                    "freeze.forbidden",
                    "freezes are not enforced, because the account cannot list ConfigMaps in namespace {0}. Apply examples/rbac/freezes.yaml to the cluster",
                    FreezeStore.NAMESPACE));
        }
        calendar.frozen(now).ifPresent(reason -> calendar.override(shared.spec(), now)
                .ifPresent(override -> warn(Message.of(
                        "freeze.ignored",
                        "releasing in a frozen cluster: {0}. The freeze is {1}",
                        reason,
                        override.describe()))));
        setFreeze(calendar.blocks(shared.spec(), now), goal);
    }

    private void warn(Message warning) {
        if (warnings.add(warning)) {
            listener.log(ReleaseEvent.Kind.WARNING, warning);
        }
    }

    private void setFreeze(Optional<Message> next, RolloutGoal goal) {
        if (next.equals(freeze)) {
            return;
        }
        freeze = next;
        shared.waits().setWaiting(settings.app(), context.name(), next.isPresent());
        if (next.isPresent()) {
            listener.log(ReleaseEvent.Kind.PAUSED, FreezeMessages.waiting(next.get()));
        } else if (goal instanceof RolloutGoal.Grow || goal instanceof RolloutGoal.Promote) {
            listener.log(
                    ReleaseEvent.Kind.RESUMED,
                    Message.of("freeze.over", "resuming, because no freeze blocks the release any more"));
        }
    }

    /** Whether the goal is held back, because the cluster is frozen or its freezes cannot be read. */
    boolean isHolding() {
        return freeze.isPresent()
                || reading.filter(each -> each.calendar().isEmpty()).isPresent();
    }

    /**
     * Returns the action to execute. A held goal that has been reached must not be reported as the release's own goal.
     *
     * @param admitted the result of {@link #admit}
     * @param action the action for that goal
     */
    RolloutAction filter(RolloutGoal admitted, RolloutAction action, Supplier<RolloutView> view) {
        if (!(action instanceof RolloutAction.Reached end)) {
            return action;
        }
        if (isHolding()) {
            Message awaited = freeze.map(reason -> Message.of("freeze.awaited", "the end of a freeze: {0}", reason))
                    .orElseGet(() -> Message.of("freeze.unread", "the freezes of the cluster to be readable"));
            return Optional.of(admitted)
                    .filter(RolloutGoal.Reserve.class::isInstance)
                    .flatMap(reserve -> FreezeDecision.whileReserved(view.get()))
                    .orElseGet(() -> new RolloutAction.Wait(awaited, interval()));
        }
        if (end.end() == RolloutAction.End.BATCH
                && admitted instanceof RolloutGoal.Grow grow
                // The entry of a lane starts its first batch without pods, and must still get them.
                && grow.canary() > 0
                && grow.batch() != reached) {
            reached = grow.batch();
            if (shared.holdsWave()) {
                onChange.run();
            }
        }
        return action;
    }

    /** Returns the action to execute, so that the labels show whether the release waits for a freeze anywhere. */
    RolloutAction label(RolloutAction action, WaitLabel label, Predicate<RolloutAction.Write> rejected) {
        FreezeWaits waits = shared.waits();
        if (shared.isRollingBack() && label.isSet()) {
            waits.setInterruptedByRollback();
        }
        boolean isWanted = shared.isRollingBack()
                ? waits.isInterruptedByRollback()
                : waits.isWaiting() || label.isSet() && label.hasPendingCommand();
        return label.apply(isWanted, action, rejected);
    }

    /** Whether the freezes must be read before the reconciler acts. */
    boolean needsRead(boolean isAboutToWrite) {
        if (!isHolding()) {
            return pending != NOTHING && !isFresh && isAboutToWrite;
        }
        return reading.filter(each -> scheduler.elapsed().minus(each.at()).compareTo(interval()) < 0)
                .isEmpty();
    }

    private Duration interval() {
        return freeze.isPresent() ? POLL_INTERVAL : RETRY_INTERVAL;
    }

    CompletableFuture<FreezeCalendar> read() {
        return shared.reader().read(context);
    }

    /** @param calendar the result of {@link #read}; empty if it has failed */
    void accept(Optional<FreezeCalendar> calendar) {
        reading = Optional.of(new Reading(scheduler.elapsed(), calendar));
    }

    void close() {
        unsubscribe.run();
        shared.waits().setWaiting(settings.app(), context.name(), false);
    }
}
