package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.AutoscalerDecision;
import io.jenkins.plugins.greyrelease.release.decide.CheckProgressDecision;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * Scales the canary up in steps. The stable Deployment is scaled down by the number of pods that the canary replaces.
 */
final class BatchDecision {
    private BatchDecision() {}

    /** Returns the next action that is needed to complete a batch. */
    static RolloutAction next(DeploymentView view, RolloutGoal.Grow goal) {
        if (!view.hasLiveCanary()) {
            return createCanary(view, goal.first());
        }
        Optional<RolloutAction> step = CheckProgressDecision.store(view, goal.check())
                .or(() -> isLentToAutoscaler(view)
                        ? lendToAutoscaler(view)
                        : freezeAutoscaler(view, wasLentToAutoscaler(view)))
                .or(() -> towards(view, goal.canary(), goal.batch()));
        if (step.isPresent()) {
            return step.get();
        }
        int serving = view.newPods().available();
        Message message = serving == 1
                ? Message.of(
                        "status.pod-serves",
                        "batch {0} is ready: {1} pod of canary {2} is serving",
                        goal.batch(),
                        serving,
                        view.settings().canaryName())
                : Message.of(
                        "status.pods-serve",
                        "batch {0} is ready: {1} pods of canary {2} are serving",
                        goal.batch(),
                        serving,
                        view.settings().canaryName());
        return Workloads.number(view.stable(), ReleaseLabels.REACHED, 0) < goal.batch()
                ? reached(DeploymentEdit.of(view.stable()), view, goal.batch())
                        .write("recording on Deployment " + view.settings().app() + " that " + message)
                : new Reached(End.BATCH, message);
    }

    static DeploymentEdit reached(DeploymentEdit edit, DeploymentView view, int batch) {
        return edit.label(ReleaseLabels.REACHED, batch)
                .label(ReleaseLabels.SETTLED, view.newPods().active())
                .label(ReleaseLabels.RESTARTS, view.newPods().restarts());
    }

    /**
     * Pauses the autoscaler for the whole release, unless the release runs in surge mode. Outside surge mode, each
     * batch scales the stable Deployment down, and a running autoscaler would scale it up again.
     */
    private static Optional<RolloutAction> freezeAutoscaler(DeploymentView view, boolean settle) {
        return view.settings().surge() ? Optional.empty() : AutoscalerDecision.freeze(view, settle);
    }

    /** Whether the release waits for a freeze, and lets an autoscaler work that it would otherwise keep paused. */
    private static boolean isLentToAutoscaler(DeploymentView view) {
        return view.goal() instanceof RolloutGoal.Grow grow
                && grow.waits()
                && !view.settings().surge()
                && AutoscalerDecision.exists(view);
    }

    /**
     * Scales the stable Deployment back to the desired count, and then resumes the autoscaler. An autoscaler writes the
     * app's whole pod count to the stable Deployment, so the canary pods must be extra pods, as in surge mode.
     */
    private static Optional<RolloutAction> lendToAutoscaler(DeploymentView view) {
        return raiseStable(view, view.desired()).or(() -> AutoscalerDecision.thaw(view));
    }

    /** Whether a completed batch still has all old pods, as {@link #lendToAutoscaler} leaves it. */
    private static boolean wasLentToAutoscaler(DeploymentView view) {
        return view.stableSpec() >= Math.max(view.desired(), view.isHeld() ? 2 : 1)
                && view.canarySpec() > 0
                && view.canarySpec() <= Workloads.number(view.stable(), ReleaseLabels.SETTLED, 0)
                && Workloads.number(view.stable(), ReleaseLabels.REACHED, 0)
                        >= Workloads.batch(view.stable(), view.canary());
    }

    /** Pauses the autoscaler again after a freeze, before the stable Deployment is scaled down. */
    static Optional<RolloutAction> reclaimFromAutoscaler(DeploymentView view) {
        return wasLentToAutoscaler(view) ? freezeAutoscaler(view, true) : Optional.empty();
    }

    /**
     * Creates the canary Deployment, or stops the release if another client has deleted the canary.
     *
     * <p>The canary is created with zero replicas as a precaution. A create request has no resourceVersion
     * precondition, so a delayed request from a crashed process can still succeed after the release has been rolled
     * back.
     */
    static RolloutAction createCanary(DeploymentView view, boolean first) {
        if (view.canary().isPresent()) {
            return CapacityDecision.restoreFully(view)
                    .orElse(new Wait(
                            "canary Deployment " + view.settings().canaryName()
                                    + " to finish terminating (it was deleted outside the release)",
                            Duration.ZERO));
        }
        boolean existedBefore = !first
                || view.step() != FinishStep.NONE
                || !view.stableIsDesired() && view.stableSpec() < view.desired()
                || !view.newPods().sets().isEmpty();
        if (!existedBefore) {
            return freezeAutoscaler(view, true)
                    .orElseGet(() -> new RolloutAction.Create<>(
                            Kind.DEPLOYMENT,
                            CanaryDeployment.build(view),
                            "creating canary Deployment " + view.settings().canaryName() + " with 0 replicas",
                            false));
        }
        return CapacityDecision.restoreFully(view)
                .orElse(new Stop(
                        "canary-gone",
                        "canary Deployment " + view.settings().canaryName()
                                + " was deleted during the release. Stable Deployment "
                                + view.settings().app() + " is back at " + CountText.of(view.stableSpec(), "replica")
                                + ". Roll back to end this release, then start a new one"));
    }

    /**
     * Returns the next action that is needed to scale the canary to the given size. Returns empty once all canary pods
     * are serving and the stable Deployment is scaled down as far as allowed.
     *
     * @param batch the current batch, or 0 if there is none
     */
    static Optional<RolloutAction> towards(DeploymentView view, int wanted, int batch) {
        Optional<RolloutAction> capacity = CapacityDecision.restore(view).or(() -> CanaryHealth.failing(view));
        if (capacity.isPresent()) {
            return capacity;
        }
        int target = Math.max(wanted, view.canarySpec());
        int stableTarget = view.stableIsDesired() || view.settings().surge() || isLentToAutoscaler(view)
                ? view.stableSpec()
                : Math.max(view.isHeld() ? Math.min(1, view.desired()) : 0, view.desired() - target);
        return raiseStable(view, stableTarget)
                .or(() -> awaitObserved(view))
                .or(() -> growCanary(view, target, batch))
                .or(() -> shrinkStable(view, target, stableTarget, batch))
                .or(() -> await(view, target, stableTarget));
    }

    private static Optional<RolloutAction> raiseStable(DeploymentView view, int stableTarget) {
        if (view.stableSpec() >= stableTarget) {
            return Optional.empty();
        }
        return Optional.of(DeploymentEdit.of(view.stable())
                .replicas(stableTarget)
                .write("scaling stable Deployment " + view.settings().app() + " from " + view.stableSpec() + " to "
                        + stableTarget + " replicas (" + view.desired() + " desired in total)"));
    }

    /**
     * Waits until the deployment controller has observed a newly created canary. The controller updates every new
     * Deployment immediately. If the release wrote to the canary without waiting, the two writes would conflict.
     */
    private static Optional<RolloutAction> awaitObserved(DeploymentView view) {
        boolean seen = view.canarySpec() > 0
                || view.canary()
                        .filter(canary -> !WorkloadFields.isObserved(canary))
                        .isEmpty();
        return seen
                ? Optional.empty()
                : CanaryHealth.late(view, "the Deployment controller")
                        .or(() -> Optional.of(new Wait(
                                "the Deployment controller to observe canary Deployment "
                                        + view.settings().canaryName(),
                                view.untilDeadline())));
    }

    private static Optional<RolloutAction> growCanary(DeploymentView view, int target, int batch) {
        Deployment canary = view.canary().orElseThrow();
        int current = view.canarySpec();
        int up = view.settings().surge()
                ? ScaleSteps.extra(current, target, view.newPods().available(), view.maxSurge())
                : ScaleSteps.up(current, target, view.stableSpec(), view.ceiling());
        if (view.settings().surge() && up > 0) {
            int room = AutoscalerDecision.max(view) - view.stableSpec() - current;
            if (room <= 0) {
                return Optional.of(atMax(view));
            }
            up = Math.min(up, room);
        }
        boolean startsBatch = batch > Workloads.number(canary, ReleaseLabels.BATCH, 0);
        boolean allows = target != Workloads.number(canary, ReleaseLabels.ALLOWED, 0);
        if (up == 0 && !startsBatch && !allows) {
            return Optional.empty();
        }
        DeploymentEdit edit = DeploymentEdit.of(canary)
                .label(ReleaseLabels.ALLOWED, target)
                .label(ReleaseLabels.DESIRED, view.desired());
        if (startsBatch) {
            edit.label(ReleaseLabels.BATCH, batch);
        }
        String where = batch == 0 ? "" : " (batch " + batch + ")";
        return Optional.of(
                up == 0
                        ? edit.write("setting the target size of canary Deployment "
                                + view.settings().canaryName() + " to " + CountText.of(target, "replica") + where)
                        : edit.replicas(current + up)
                                .write("scaling canary Deployment "
                                        + view.settings().canaryName() + " from " + current + " to " + (current + up)
                                        + " of " + CountText.of(target, "replica") + where));
    }

    private static Stop atMax(DeploymentView view) {
        return new Stop(
                "at-max",
                "the autoscaler of " + view.settings().app() + " allows at most "
                        + CountText.of(AutoscalerDecision.max(view), "pod") + ", and the app already has "
                        + CountText.of(view.stableSpec(), "stable pod") + " and "
                        + CountText.of(view.canarySpec(), "canary pod")
                        + ". The release resumes when the stable Deployment scales down. Alternatively,"
                        + " raise maxReplicas, or roll back and release with 'capacity' set to 'replace'");
    }

    /**
     * Scales the stable Deployment down as canary pods start serving. Canary pods that start serving at about the same
     * time are handled in one write. The last write of a batch also sets the labels that mark the batch as complete.
     */
    private static Optional<RolloutAction> shrinkStable(DeploymentView view, int target, int stableTarget, int batch) {
        int current = view.stableSpec();
        int down = ScaleSteps.down(current, stableTarget, view.newCertain(), view.podsToKeep());
        if (down == 0) {
            return Optional.empty();
        }
        int serving = view.newPods().available();
        if (serving < view.canarySpec() && view.untilGathered().compareTo(Duration.ZERO) > 0) {
            return Optional.of(new Wait(toServe(view, serving, target), view.untilGathered()));
        }
        DeploymentEdit edit = DeploymentEdit.of(view.stable()).replicas(current - down);
        boolean last = batch > 0 && current - down == stableTarget && serving >= target && view.canarySpec() >= target;
        return Optional.of((last ? reached(edit, view, batch) : edit)
                .writeLive("scaling stable Deployment " + view.settings().app() + " from " + current + " to "
                        + CountText.of(current - down, "replica") + " (" + CountText.of(serving, "canary pod")
                        + " serving)"));
    }

    private static Optional<RolloutAction> await(DeploymentView view, int target, int stableTarget) {
        int serving = view.newPods().available();
        boolean grown = view.canarySpec() >= target && serving >= target;
        boolean shrunk = view.settings().surge()
                || view.stableSpec() <= stableTarget && view.oldPods().active() <= view.stableSpec();
        if (grown && shrunk) {
            return Optional.empty();
        }
        Message message = grown
                ? Message.plain("stable Deployment " + view.settings().app() + " to scale down to " + stableTarget
                        + " (currently " + CountText.of(view.oldPods().active(), "pod") + ")"
                        + DrainReservation.describe(view))
                : toServe(view, serving, target);
        return CanaryHealth.late(
                        view,
                        grown
                                ? "the scale-down of the stable Deployment"
                                : Message.of(
                                        "status.pods-late", "the rollout ({0} of {1} pods serving)", serving, target))
                .or(() -> Optional.of(new Wait(message, view.untilDeadline())));
    }

    private static Message toServe(DeploymentView view, int serving, int target) {
        return Message.of(
                "status.to-serve",
                "the pods of canary {0} to become ready ({1} of {2})",
                view.settings().canaryName(),
                serving,
                target);
    }
}
