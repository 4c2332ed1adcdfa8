package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions.Propagation;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Rolls back one cluster: restores the stable Deployment's capacity, scales the canary down, and removes the release's
 * objects and labels.
 */
final class RollbackDecision {
    /** How long to wait for the garbage collector before the release deletes the ReplicaSet itself. */
    static final Duration GC_TIMEOUT = Duration.ofSeconds(60);

    /** How long a rollback waits for missing stable pods before it removes unready canary pods to free resources. */
    static final Duration UNREADY_CANARY_TIMEOUT = Duration.ofSeconds(30);

    private RollbackDecision() {}

    /** Returns the next action that is needed to restore the old template. */
    static RolloutAction next(DeploymentView view) {
        Optional<RolloutAction> started = start(view, view.rollbackPhase(view.goal()));
        if (started.isPresent()) {
            return started.get();
        }
        return exchange(view)
                .or(() -> leftovers(view))
                .or(() -> awaitStable(view))
                .orElseGet(() -> CleanupDecision.next(view));
    }

    private static Optional<RolloutAction> start(DeploymentView view, ReleasePhase phase) {
        int up = stableUp(view);
        boolean marked = view.phaseIs(phase);
        if (marked && up == 0) {
            return Optional.empty();
        }
        DeploymentEdit edit = DeploymentEdit.of(view.stable())
                .label(ReleaseLabels.PHASE, phase.label())
                .without(ReleaseLabels.PAUSED);
        String back = "rolling back";
        if (up == 0) {
            return Optional.of(edit.write(back + " release " + view.settings().release() + " of "
                    + view.settings().app()));
        }
        int now = view.stableSpec() + up;
        return Optional.of(edit.replicas(now)
                .write(back + ": scaling stable Deployment " + view.settings().app() + " from " + view.stableSpec()
                        + " to " + now + " of " + CountText.of(view.desired(), "replica")));
    }

    /**
     * Returns the number of pods to add to the stable Deployment. If the app has too few available pods or the canary
     * is gone, all missing pods are added at once. Otherwise, maxSurge limits the number.
     */
    private static int stableUp(DeploymentView view) {
        int missing = Math.max(0, view.desired() - view.stableSpec());
        boolean isShort = view.oldPods().available() + view.newPods().available() < view.floor();
        return isShort || !view.hasLiveCanary()
                ? missing
                : ScaleSteps.up(view.stableSpec(), view.desired(), view.canarySpec(), view.ceiling());
    }

    /**
     * Scales the canary down as stable pods become available, and deletes the canary once its last pod is gone. Returns
     * empty if there is no canary.
     */
    static Optional<RolloutAction> exchange(DeploymentView view) {
        if (view.canary().isEmpty()) {
            return Optional.empty();
        }
        Deployment canary = view.canary().get();
        if (!view.hasLiveCanary()) {
            return Optional.of(
                    new Wait("canary Deployment " + view.settings().canaryName() + " to be deleted", Duration.ZERO));
        }
        if (view.canarySpec() > 0) {
            return Optional.of(shrink(view, canary, 0));
        }
        if (!view.newPods().gone()) {
            return Optional.of(new Wait(
                    "the last " + CountText.of(view.newPods().active(), "pod") + " of canary Deployment "
                            + view.settings().canaryName() + " to terminate",
                    Duration.ZERO));
        }
        DeleteOptions options = DeleteOptions.of(
                        Propagation.BACKGROUND, canary.getMetadata().getUid())
                .at(canary.getMetadata().getResourceVersion());
        return Optional.of(new RolloutAction.Delete<>(
                Kind.DEPLOYMENT,
                view.settings().namespace(),
                view.settings().canaryName(),
                options,
                "deleting canary Deployment " + view.settings().canaryName() + ", which has no pods left",
                true));
    }

    /** Scales the canary down. The number of serving stable pods determines how many canary pods can be removed. */
    static RolloutAction shrink(DeploymentView view, Deployment canary, int target) {
        int current = view.canarySpec();
        int down = Math.max(
                ScaleSteps.down(current, target, view.oldCertain(), view.podsToKeep()),
                blockingPods(view, current - target));
        if (down > 0) {
            return DeploymentEdit.of(canary)
                    .replicas(current - down)
                    .writeLive("scaling canary Deployment " + view.settings().canaryName() + " from " + current + " to "
                            + CountText.of(current - down, "replica"));
        }
        if (view.untilDeadline().compareTo(Duration.ZERO) <= 0) {
            return new Stop(
                    "stuck",
                    "cannot scale down canary Deployment " + view.settings().canaryName()
                            + ", because stable Deployment "
                            + view.settings().app() + " has only "
                            + view.oldPods().available() + " of "
                            + CountText.of(view.desired(), "pod") + " serving: "
                            + CanaryHealth.reason(view.oldPods()).orElse("its pods report no reason")
                            + ". Free up capacity for the stable pods. The release"
                            + " resumes automatically when they are ready");
        }
        Duration untilRemoval = UNREADY_CANARY_TIMEOUT.minus(view.idle());
        boolean sooner = view.newPods().idle(current) > 0 && !untilRemoval.isNegative() && !untilRemoval.isZero();
        return new Wait(
                toServe(view, DrainReservation.describe(view)),
                sooner && untilRemoval.compareTo(view.untilDeadline()) < 0 ? untilRemoval : view.untilDeadline());
    }

    /**
     * Returns the number of unready canary pods to remove. Such pods can use up quota or node capacity that the stable
     * pods need. If they were kept, the pods of both versions could stay unready forever. Pods are removed only after
     * the stable Deployment has lacked pods for a while. A canary pod that is already running may soon be ready, so it
     * is kept until the progress deadline.
     */
    private static int blockingPods(DeploymentView view, int atMost) {
        boolean stuck =
                view.oldPods().ready() < view.stableSpec() && view.idle().compareTo(UNREADY_CANARY_TIMEOUT) >= 0;
        boolean late = view.untilDeadline().compareTo(Duration.ZERO) <= 0;
        int starting = late
                ? 0
                : (int) view.newPods().pods().stream()
                        .filter(pod -> !PodState.ready(pod) && PodState.runs(pod))
                        .count();
        return stuck ? Math.max(0, Math.min(atMost, view.newPods().idle(view.canarySpec()) - starting)) : 0;
    }

    /**
     * Cleans up once the canary is gone. Reattaches the stable Deployment's temporarily detached ReplicaSets, and waits
     * until the garbage collector has deleted the canary's ReplicaSets.
     */
    private static Optional<RolloutAction> leftovers(DeploymentView view) {
        Optional<RolloutAction> parked = replaced(view).or(() -> AdoptionDecision.unpark(view));
        if (parked.isPresent()) {
            return parked;
        }
        Optional<ReplicaSet> left = view.newPods().sets().stream()
                .filter(rs -> rs.getMetadata().getDeletionTimestamp() == null)
                .filter(rs -> !Workloads.owns(view.stable(), rs))
                .findFirst();
        return left.map(set -> view.idle().compareTo(GC_TIMEOUT) < 0
                ? new Wait(Workloads.named(set) + " to be garbage-collected", GC_TIMEOUT.minus(view.idle()))
                : ReplicaSetWrites.delete(
                        set, "its Deployment was deleted, but the garbage collector has not removed it"));
    }

    /**
     * Deletes a temporarily detached ReplicaSet if the stable Deployment has since created another ReplicaSet with the
     * same template. If both were attached, the deployment controller would switch to the older ReplicaSet and replace
     * all running pods.
     */
    private static Optional<RolloutAction> replaced(DeploymentView view) {
        List<ReplicaSet> running = view.oldPods().sets().stream()
                .filter(set -> !Workloads.isParked(set) && Workloads.replicas(set) > 0)
                .toList();
        return view.oldPods().sets().stream()
                .filter(set -> Workloads.isParked(set) && Workloads.replicas(set) == 0)
                .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
                .filter(set -> HandOverDecision.hasDuplicate(running, set))
                .findFirst()
                .map(set -> ReplicaSetWrites.delete(
                        set, "the stable Deployment has created another ReplicaSet with the same pod template"));
    }

    private static Optional<RolloutAction> awaitStable(DeploymentView view) {
        boolean serves = view.oldPods().available() >= Math.min(view.floor(), view.stableSpec());
        if (serves || view.untilDeadline().compareTo(Duration.ZERO) <= 0) {
            // Stop waiting after the progress deadline. The stable Deployment already has its full replica count, and
            // the release can do nothing more to make its pods available.
            return Optional.empty();
        }
        return Optional.of(new Wait(toServe(view, ""), view.untilDeadline()));
    }

    private static Message toServe(DeploymentView view, String remark) {
        return Message.of(
                "status.stable-to-serve",
                "the pods of stable Deployment {0} to become ready ({1} of {2}){3}",
                view.settings().app(),
                view.oldPods().available(),
                view.desired(),
                remark);
    }
}
