package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import java.util.Optional;

/**
 * The decisions about pods, which depend on the kind of workload, for one {@link #view}. {@link RolloutDecision} asks
 * for them after it has dealt with the lock, commands and pauses, and moves traffic before it carries them out. All
 * methods are pure.
 */
public interface WorkloadDecision {
    RolloutView view();

    /**
     * What to do about objects of this release while no release has the lock, because it has ended here or a user has
     * removed its labels; empty if there are none.
     */
    Optional<RolloutAction> withoutLock();

    /** The next action of a final phase that neither commands nor pauses interrupt; empty before that phase. */
    Optional<RolloutAction> finish();

    /** The reaction to a change by another client; empty if there is none. */
    Optional<RolloutAction> externalEdit();

    /** The write that gives the app all its desired pods again; empty if it has them. */
    Optional<RolloutAction> restoreCapacity();

    /** When a failed release is resumed, the write that accepts its failures so far; empty if none is due. */
    Optional<RolloutAction> acceptFailures();

    /** The highest batch that has started; 0 if none has. */
    int startedBatch();

    RolloutAction grow(RolloutGoal.Grow goal);

    RolloutAction promote();

    RolloutAction rollBack();
}
