package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Write;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state machine of a {@link RolloutReconciler}. Pure.
 *
 * @param changePending whether the cluster has changed during a call, so that another decision is due after it
 * @param reported the outcome of the current goal that was last reported to the release
 * @param provenUntil see {@link #LIVE_READ_VALIDITY}
 * @param holderAsked whether the Lease was renewed to find out which process has taken the release over
 */
record ReconcilerState(
        Phase phase,
        boolean changePending,
        Optional<RolloutAction> reported,
        Duration provenUntil,
        boolean holderAsked) {
    static final ReconcilerState INITIAL =
            new ReconcilerState(Phase.IDLE, false, Optional.empty(), Duration.ZERO, false);

    /**
     * A batch needs no live read if it is reached this soon after the write that scales stable down. That write was
     * based on a live read, and caches that show the stable pods terminating are newer than that read.
     */
    static final Duration LIVE_READ_VALIDITY = Duration.ofSeconds(2);

    /** At most one call is in flight. A write that fails leads to {@code READING}, because it may have succeeded. */
    enum Phase {
        IDLE,
        /** A live read is in flight or waiting for its backoff. */
        READING,
        WRITING,
        /** The terminal state. */
        CLOSED
    }

    /**
     * An action, with the facts about the snapshot on which it was decided.
     *
     * @param live whether the snapshot was read from the API server, not from caches
     * @param lockedByOther whether another release has locked the app
     */
    record Decision(RolloutAction action, boolean live, boolean lockedByOther) {}

    /** The reconciler's response to a decision. */
    enum Step {
        /** Reporting the snapshot has changed the goal, and a nested reconciliation has already acted on it. */
        NOTHING,
        /** The caches show that another release has taken or released the lock; a live read must confirm that. */
        CONFIRM_LOCK,
        START_LOCKOUT,
        END_LOCKOUT,
        /** The API server has rejected this write before. */
        REPORT_REJECTION,
        /** The write must be confirmed by a live read. */
        CONFIRM_WRITE,
        WRITE,
        WAIT,
        /** Renewing the Lease shows which process holds it. */
        ASK_HOLDER,
        REPORT
    }

    /**
     * @param lockedOut whether this process has released its Lease because of another release's lock
     * @param rejected tests whether the API server has rejected a write before
     */
    Step step(Decision decision, boolean lockedOut, Predicate<Write> rejected) {
        if (phase != Phase.IDLE) {
            return Step.NOTHING;
        }
        if (decision.lockedByOther() != lockedOut) {
            Step confirmed = lockedOut ? Step.END_LOCKOUT : Step.START_LOCKOUT;
            return decision.live() ? confirmed : Step.CONFIRM_LOCK;
        }
        if (decision.action() instanceof Write write) {
            Step allowed = write.needsLiveRead() && !decision.live() ? Step.CONFIRM_WRITE : Step.WRITE;
            return rejected.test(write) ? Step.REPORT_REJECTION : allowed;
        }
        if (decision.action() instanceof RolloutAction.Wait) {
            return Step.WAIT;
        }
        return decision.action() instanceof RolloutAction.Stop stop && stop.takenOver() && !holderAsked
                ? Step.ASK_HOLDER
                : Step.REPORT;
    }

    /** Whether an outcome that was decided from caches needs a live read before it is reported. */
    boolean needsConfirmation(RolloutAction outcome, Duration now) {
        boolean proven =
                outcome instanceof Reached reached && reached.end() == End.BATCH && now.compareTo(provenUntil) < 0;
        return !hasReported(outcome) && !proven;
    }

    boolean hasReported(RolloutAction outcome) {
        return reported.filter(outcome::equals).isPresent();
    }

    boolean isStopped() {
        return reported.filter(RolloutAction.Stop.class::isInstance).isPresent();
    }

    /** Whether only a change in the cluster can lead to another decision. */
    boolean isAtRest() {
        return !holderAsked && reported.filter(Reached.class::isInstance).isPresent();
    }

    boolean isClosed() {
        return phase == Phase.CLOSED;
    }

    ReconcilerState in(Phase next) {
        return isClosed() ? this : new ReconcilerState(next, changePending, reported, provenUntil, holderAsked);
    }

    /** Returns the state after a cache event. The event is handled immediately unless a call is in flight. */
    ReconcilerState changed() {
        return new ReconcilerState(phase, phase != Phase.IDLE, reported, provenUntil, holderAsked);
    }

    /** @param live whether all writes that have succeeded were decided on a live read */
    ReconcilerState written(boolean live, Duration now) {
        Duration until = live ? now.plus(LIVE_READ_VALIDITY) : Duration.ZERO;
        return new ReconcilerState(phase, changePending, reported, until, holderAsked).in(Phase.IDLE);
    }

    ReconcilerState settled(RolloutAction outcome) {
        return new ReconcilerState(phase, changePending, Optional.of(outcome), provenUntil, holderAsked);
    }

    ReconcilerState unsettled() {
        return new ReconcilerState(phase, changePending, Optional.empty(), provenUntil, holderAsked);
    }

    ReconcilerState askedHolder() {
        return new ReconcilerState(phase, changePending, reported, provenUntil, true);
    }
}
