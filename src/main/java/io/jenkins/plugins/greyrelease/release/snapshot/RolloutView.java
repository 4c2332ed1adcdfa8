package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutTerms;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.Optional;

/**
 * A snapshot, interpreted as a release: the pods of the two versions, and the labels. This is all that decisions about
 * locks, commands, checks and traffic know of a workload. The workload must exist.
 */
public interface RolloutView {
    AppSnapshot seen();

    RolloutGoal goal();

    RolloutTerms terms();

    Kind<HasMetadata> kind();

    /** The app's own workload. Its labels hold the lock, the epoch, the pause and commands. */
    HasMetadata stable();

    /** A second workload of the same kind that runs the new version, if there is one. */
    Optional<? extends HasMetadata> canary();

    /** The pods of the version that is replaced. */
    RevisionPods old();

    /** The pods that have the template of {@link #terms}. */
    RevisionPods fresh();

    /** Pods the app wants. */
    int desired();

    RequestedPods requested();

    /** What {@link #requested} returns after the action has been carried out. */
    RequestedPods requestedAfter(RolloutAction action);

    /** How many pods of each version the controllers are asked to run. */
    record RequestedPods(int stable, int canary) {}

    /** Starts a write to the labels of {@link #stable}. */
    default WorkloadEdit edit() {
        return new WorkloadEdit(kind(), stable());
    }

    /** Whether the canary exists and is not being deleted. */
    default boolean canaryLives() {
        return canary().filter(c -> c.getMetadata().getDeletionTimestamp() == null)
                .isPresent();
    }

    default String stableLabel(String key) {
        return Workloads.label(stable(), key);
    }

    /** Whether this release holds the workload. */
    default boolean held() {
        return terms().release().equals(stableLabel(ReleaseLabels.RELEASE));
    }

    /** The last steps of the release. */
    default FinishStep step() {
        return FinishStep.of(stableLabel(ReleaseLabels.STEP));
    }

    default boolean phaseIs(ReleasePhase phase) {
        return phase.label().equals(stableLabel(ReleaseLabels.PHASE));
    }

    /** Whether this cluster rolls back. */
    default boolean goingBack() {
        return phaseIs(ReleasePhase.BACK) || phaseIs(ReleasePhase.BACK_ALL);
    }

    /** Pods that a drain has reserved and that count as gone. Stable and canary carry the same reservation. */
    default int claimed() {
        return Math.max(
                DrainReservation.on(stable()).map(DrainReservation::pods).orElse(0),
                canary().flatMap(DrainReservation::on)
                        .map(DrainReservation::pods)
                        .orElse(0));
    }

    /** Whose reservation it is. */
    default String claimant() {
        return DrainReservation.on(stable())
                .or(() -> canary().flatMap(DrainReservation::on))
                .map(DrainReservation::by)
                .orElse("");
    }

    /** Time since the last progress. */
    default Duration idle() {
        return seen().now().minus(seen().progressedAt());
    }

    /** Time until the progress deadline; zero or less if it has passed. */
    default Duration untilDeadline() {
        Duration limit = terms().progressDeadline();
        // a batch must not fail because it waits for a drain: by this time the reservation is removed or stale
        return (claimed() > 0 && limit.compareTo(DrainReservation.STALE) < 0 ? DrainReservation.STALE : limit)
                .minus(idle());
    }
}
