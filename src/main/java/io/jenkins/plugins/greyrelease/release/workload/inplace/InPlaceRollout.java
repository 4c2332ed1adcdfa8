package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.snapshot.PodHealth;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Moves the pods of a held workload to its current pod template, in either direction. */
record InPlaceRollout(InPlaceView view, UpdateStrategyHold hold, PodReplacement pods) {

    /** Returns the next action until all pods are updated and ready. */
    Optional<RolloutAction> complete() {
        return towards(view.included(), Integer.MAX_VALUE);
    }

    /**
     * Returns the next action until enough pods are updated and ready.
     *
     * @param scope the places that count
     * @param size the number of places to update, if there are that many
     */
    Optional<RolloutAction> towards(List<Place> scope, int size) {
        if (!view.isSynced()) {
            return Optional.of(untilDeadline(
                    view.await("the controller to observe " + view.settings().title())));
        }
        if (view.restores() && view.hasOutdated() && !UpdateStrategyHold.isOnDelete(view.stable())) {
            return Optional.of(view.write(
                    hold.forDeletion(view.stable()),
                    "setting the update strategy of " + view.settings().title() + " to OnDelete, to restore its pods"));
        }
        if (scope.isEmpty() && view.desired() > 0 && !isReturning()) {
            return Optional.of(untilDeadline(view.await(
                    "a ready node for the batch of " + view.settings().title())));
        }
        int wanted = Math.min(size, scope.size());
        boolean isDone = scope.stream().filter(Place::isUpdated).count() >= wanted
                && view.included().stream().allMatch(each -> each.isReady() || each.isOutdated());
        if (view.awaitsMaintenance() && (isDone || !view.lacksOnlyMaintainedNodes())) {
            // Like every write, this one restarts the progress deadline.
            return Optional.of(view.edit()
                    .without(ReleaseLabels.AWAITS_MAINTENANCE)
                    .write("recording on " + view.settings().title() + " that the wait for node maintenance is over"));
        }
        if (isDone) {
            return pods.cancel(view).or(view::awaitMinReady);
        }
        // A rollback has nothing left to do if pods of the old version stay unready.
        return isReturning() && !view.hasOutdated() && isLate()
                ? Optional.empty()
                : Optional.of(untilDeadline(pods.next(view, scope, wanted)));
    }

    /** Whether the release itself is being rolled back. Such a rollback cannot fail. */
    boolean isReturning() {
        return view.settings().revert() || view.rollsBack();
    }

    private boolean isLate() {
        return view.untilDeadline().compareTo(Duration.ZERO) <= 0;
    }

    private RolloutAction untilDeadline(RolloutAction action) {
        if (!(action instanceof RolloutAction.Wait wait) || !isLate()) {
            return action;
        }
        String reason = "no progress for " + Durations.brief(view.settings().progressDeadline()) + " while waiting for "
                + wait.what()
                + PodHealth.whyUnready(view.included().stream()
                                .flatMap(each -> each.pod().stream())
                                .toList())
                        .map(problem -> ": " + problem)
                        .orElse("");
        return isReturning()
                ? new RolloutAction.Stop(
                        "stalled", "the rollback has made " + reason + ". It continues when that is resolved")
                : new RolloutAction.Failed(reason);
    }

    /** Returns the write that lifts the hold and removes the release's labels. */
    RolloutAction lift() {
        List<Place> unready =
                view.included().stream().filter(each -> !each.isReady()).toList();
        String remarks = Stream.of(
                        Place.skipped(view.places()), unready.isEmpty() ? "" : "not ready: " + Place.names(unready))
                .filter(text -> !text.isEmpty())
                .map(text -> "; " + text)
                .collect(Collectors.joining());
        return new RolloutAction.Update<>(
                view.kind(),
                view.stable(),
                new WorkloadEdit(view.kind(), hold.set(view.stable(), false))
                        .clean()
                        .edited(),
                "restoring the update strategy of " + view.settings().title() + " and removing the labels of release "
                        + view.settings().release() + remarks,
                true,
                remarks.isEmpty() ? ReleaseEvent.Kind.WROTE : ReleaseEvent.Kind.WARNING);
    }
}
