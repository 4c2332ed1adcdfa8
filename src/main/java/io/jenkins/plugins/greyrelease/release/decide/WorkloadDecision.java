package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import java.util.Optional;

/**
 * The workload-specific decisions about pods for one {@link #view}. {@link RolloutDecision} calls them after handling
 * the lock, commands and pauses, and moves traffic before executing them. All methods are pure.
 */
public interface WorkloadDecision {
    RolloutView view();

    /**
     * Returns the action for this release's leftover objects while no release holds the lock, because the release has
     * ended in the cluster or a user has removed its labels. Returns empty if there are none.
     */
    Optional<RolloutAction> withoutLock();

    /** The next action of a final phase that neither commands nor pauses interrupt; empty before that phase. */
    Optional<RolloutAction> finish();

    /** The reaction to a change by another client; empty if there is none. */
    Optional<RolloutAction> externalEdit();

    /** Returns the write that restores the app's desired pod count, or empty if it is already met. */
    Optional<RolloutAction> restoreCapacity();

    /**
     * Returns the write that accepts the existing failures when a failed release is resumed, or empty if none is
     * needed.
     */
    Optional<RolloutAction> acceptFailures();

    /** The highest batch that has started; 0 if none has. */
    int startedBatch();

    RolloutAction grow(RolloutGoal.Grow goal);

    RolloutAction promote();

    RolloutAction rollBack();
}
