package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.Optional;

/**
 * A snapshot of an app, interpreted for one release. It provides the pods of the old and the new version, and the
 * release's labels. Decisions about locks, commands, checks and traffic access a workload only through this view. The
 * workload must exist.
 */
public interface RolloutView {
    AppSnapshot snapshot();

    RolloutGoal goal();

    RolloutSettings settings();

    Kind<HasMetadata> kind();

    /** The app's own workload. Its labels hold the lock, the epoch, the pause and commands. */
    HasMetadata stable();

    /** A second workload of the same kind that runs the new version, if there is one. */
    Optional<? extends HasMetadata> canary();

    /** The pods of the version that is replaced. */
    RevisionPods oldPods();

    /** The pods of the target version, whose template is in {@link #settings}. */
    RevisionPods newPods();

    /**
     * Whether the controllers have processed every change of the old version's size. Until then, an old pod that is
     * serving might still be deleted because of an earlier scale-down.
     */
    default boolean areOldPodsSettled() {
        return true;
    }

    /** The app's desired pod count. */
    int desired();

    RequestedPods requested();

    /** Returns the value that {@link #requested} will have after the action is executed. */
    RequestedPods requestedAfter(RolloutAction action);

    /** The replica counts requested for the two versions. */
    record RequestedPods(int stable, int canary) {}

    /** Returns a builder for a write that changes the labels of {@link #stable}. */
    default WorkloadEdit edit() {
        return new WorkloadEdit(kind(), stable());
    }

    /** Whether the canary exists and is not being deleted. */
    default boolean hasLiveCanary() {
        return canary().filter(c -> c.getMetadata().getDeletionTimestamp() == null)
                .isPresent();
    }

    default String stableLabel(String key) {
        return Workloads.label(stable(), key);
    }

    /** Returns the action if it updates the stable workload. */
    default Optional<RolloutAction.Update<?>> stableUpdate(RolloutAction action) {
        return action instanceof RolloutAction.Update<?> update
                        && update.kind().equals(kind())
                        && update.object()
                                .getMetadata()
                                .getName()
                                .equals(settings().app())
                ? Optional.of(update)
                : Optional.empty();
    }

    /** Whether this release holds the workload's lock. */
    default boolean holdsLock() {
        return settings().release().equals(stableLabel(ReleaseLabels.RELEASE));
    }

    /** The current step in the final phase of the release. */
    default FinishStep step() {
        return FinishStep.of(stableLabel(ReleaseLabels.STEP));
    }

    default boolean phaseIs(ReleasePhase phase) {
        return phase.label().equals(stableLabel(ReleaseLabels.PHASE));
    }

    /**
     * Returns the phase that a rollback towards the goal records: {@code BACK_ALL} if the whole release rolls back, or
     * {@code BACK} if only this cluster does.
     */
    default ReleasePhase rollbackPhase(RolloutGoal wanted) {
        return wanted instanceof RolloutGoal.Back back && back.all() || phaseIs(ReleasePhase.BACK_ALL)
                ? ReleasePhase.BACK_ALL
                : ReleasePhase.BACK;
    }

    /** Whether the release is being rolled back in this cluster. */
    default boolean rollsBack() {
        return phaseIs(ReleasePhase.BACK) || phaseIs(ReleasePhase.BACK_ALL);
    }

    /**
     * Returns the number of pods that a node drain has reserved for eviction. The release treats these pods as already
     * gone. The stable and the canary workload carry the same reservation, so it is counted once.
     */
    default int claimed() {
        return Math.max(
                DrainReservation.on(stable()).map(DrainReservation::pods).orElse(0),
                canary().flatMap(DrainReservation::on)
                        .map(DrainReservation::pods)
                        .orElse(0));
    }

    /** Returns the name of the node maintenance that has reserved pods for eviction. */
    default String claimant() {
        return DrainReservation.on(stable())
                .or(() -> canary().flatMap(DrainReservation::on))
                .map(DrainReservation::by)
                .orElse("");
    }

    /** Time since the last progress. */
    default Duration idle() {
        return snapshot().now().minus(snapshot().progressedAt());
    }

    /** Time until the progress deadline; zero or less if it has passed. */
    default Duration untilDeadline() {
        Duration limit = settings().progressDeadline();
        // A batch must not time out while it waits for a node drain. Extend the deadline to the time at which the
        // drain's reservation would be removed as stale.
        return (claimed() > 0 && limit.compareTo(DrainReservation.STALE_AFTER) < 0
                        ? DrainReservation.STALE_AFTER
                        : limit)
                .minus(idle());
    }
}
