package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions.Propagation;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides the actions in the first half of the hand-over. The hand-over moves the canary's ReplicaSet and its pods to
 * the stable Deployment. The first half ends with the deletion of the canary Deployment. Every step is decided from the
 * cluster's state alone, so another process can resume after a crash at any point.
 *
 * <p>The procedure relies on how the deployment controller treats a paused Deployment (sync.go: {@code sync},
 * {@code scale}; deployment_util.go: {@code FindActiveOrLatest}). The controller creates no ReplicaSet for a paused
 * Deployment, but does scale that Deployment's only active ReplicaSet to {@code spec.replicas}. The stable Deployment
 * must therefore own no ReplicaSet when the release writes {@code replicas}.
 *
 * <p>The controller must observe the new replica count before the release writes the template. The count is then
 * correct even if the controller's cache is one write behind.
 */
final class HandOverDecision {
    private HandOverDecision() {}

    /**
     * Returns the next action. Once the hand-over of the ReplicaSet has started, it is completed even if the release is
     * paused or rolled back. Only an external edit or a shortage of canary pods can interrupt it.
     */
    static RolloutAction next(DeploymentView view) {
        if (!view.hasLiveCanary()) {
            return AdoptionDecision.next(view);
        }
        Deployment canary = view.canary().orElseThrow();
        return ExternalEditDecision.absorbScale(view)
                .or(() -> edited(view))
                .or(() -> ExternalEditDecision.canaryEdited(view, canary))
                .or(() -> disturbed(view))
                .or(() -> prepare(view, canary))
                .or(() -> ready(view, canary))
                .or(() -> park(view, set -> true))
                .or(() -> writeReplicas(view))
                .or(() -> writeTemplate(view))
                .orElseGet(() -> deleteCanary(view, canary));
    }

    /**
     * Handles an unexpected pod template on the stable Deployment. Either an admission controller mutated the release's
     * write, or another client edited the template.
     */
    private static Optional<RolloutAction> edited(DeploymentView view) {
        if (!ExternalEditDecision.templateEdited(view)) {
            return Optional.empty();
        }
        boolean ours = view.hasNewTemplate()
                && view.stableLabel(ReleaseLabels.GENERATION)
                        .equals(String.valueOf(view.stable().getMetadata().getGeneration()));
        if (!ours && view.goal() instanceof RolloutGoal.Back) {
            return Optional.of(
                    abandon(view, "its pod template was modified outside the release. The modified template is kept"));
        }
        return Optional.of(
                ours
                        ? undo(
                                view,
                                FinishStep.ROLL,
                                "admission control modified its pod template, which no longer matches the canary's ReplicaSet")
                        : ExternalEditDecision.edited(view));
    }

    /**
     * Abandons the hand-over of the canary's ReplicaSet during a rollback. The stable Deployment creates its own pods
     * from its current template, and the canary is removed.
     */
    private static RolloutAction abandon(DeploymentView view, String reason) {
        return DeploymentEdit.of(view.stable())
                .label(ReleaseLabels.STEP, "")
                .label(ReleaseLabels.PHASE, view.rollbackPhase(view.goal()).label())
                .paused(false)
                .replicas(view.desired())
                .eventKind(ReleaseEvent.Kind.HANDOVER)
                .writeLive("abandoning the hand-over of the new pods to Deployment "
                        + view.settings().app() + ": " + reason);
    }

    /**
     * Waits for canary pods after the app was scaled up or pods were lost. The progress deadline applies, because the
     * pods may never become ready. If a rollback is requested and the stable Deployment still has the old template, the
     * hand-over is abandoned instead.
     */
    private static RolloutAction untilServing(DeploymentView view, String how) {
        String serving = view.newPods().available() + " of " + view.desired();
        if (view.goal() instanceof RolloutGoal.Back && !view.hasNewTemplate()) {
            return abandon(view, "only " + serving + " canary pods are serving");
        }
        String description = "the pods of canary " + view.settings().canaryName() + " to " + how + " (" + serving + ")";
        Message rollout = Message.of(
                "status.pods-late",
                "the rollout ({0} of {1} pods serving)",
                view.newPods().available(),
                view.desired());
        return view.goal() instanceof RolloutGoal.Promote
                ? CanaryHealth.late(view, rollout).orElseGet(() -> new Wait(description, view.untilDeadline()))
                : new Wait(description, Duration.ZERO);
    }

    /** Handles a stable Deployment that is creating its own pods because another client has unpaused or scaled it. */
    private static Optional<RolloutAction> disturbed(DeploymentView view) {
        boolean isResumed = !Workloads.paused(view.stable());
        boolean makesPods = view.oldPods().spec() > 0 || view.oldPods().active() > 0;
        if (view.stableSpec() > 0 && (isResumed || makesPods)) {
            return growCanaryFirst(view)
                    .or(() -> Optional.of(
                            undo(view, FinishStep.HANDOVER, "it was unpaused or scaled outside the release")));
        }
        if (isResumed) {
            return Optional.of(DeploymentEdit.of(view.stable())
                    .paused(true)
                    .writeLive(Message.of(
                            "status.hand-over-again",
                            "pausing Deployment {0} again for the hand-over of the canary's pods",
                            view.settings().app())));
        }
        return makesPods
                ? Optional.of(new Wait(
                        "the last " + CountText.of(view.oldPods().active(), "pod") + " of stable Deployment "
                                + view.settings().app() + " to terminate",
                        Duration.ZERO))
                : Optional.empty();
    }

    /**
     * Scales the canary up before the stable Deployment is scaled back down to zero. If another client has scaled the
     * stable Deployment up, the app might need that extra capacity.
     */
    private static Optional<RolloutAction> growCanaryFirst(DeploymentView view) {
        boolean needed =
                ScaleSteps.down(view.stableSpec(), 0, view.newCertain(), view.podsToKeep()) < view.stableSpec();
        if (!needed || !view.hasLiveCanary() || view.oldPods().available() == 0) {
            return Optional.empty();
        }
        Deployment canary = view.canary().orElseThrow();
        return Optional.of(
                view.canarySpec() < view.desired()
                        ? scaleCanary(view, canary)
                        : untilServing(view, "become ready and replace the stable pods"));
    }

    private static RolloutAction scaleCanary(DeploymentView view, Deployment canary) {
        return DeploymentEdit.of(canary)
                .label(ReleaseLabels.ALLOWED, view.desired())
                .label(ReleaseLabels.DESIRED, view.desired())
                .replicas(view.desired())
                .writeLive("scaling canary Deployment " + view.settings().canaryName() + " from " + view.canarySpec()
                        + " to " + CountText.of(view.desired(), "replica") + ": the desired size has changed");
    }

    /**
     * Undoes the hand-over's changes to the stable Deployment. The Deployment is paused and scaled to zero again, and
     * its old template is restored if that template is still known.
     */
    private static RolloutAction undo(DeploymentView view, FinishStep step, String reason) {
        DeploymentEdit edit = DeploymentEdit.of(view.stable())
                .label(ReleaseLabels.STEP, step.label())
                .paused(true)
                .replicas(0);
        origin(view)
                .filter(old -> !TemplateHash.matches(view.stableLabel(ReleaseLabels.TEMPLATE), old))
                .ifPresent(old -> edit.template(old, view.stable().getMetadata().getGeneration()));
        return edit.eventKind(ReleaseEvent.Kind.HANDOVER)
                .writeLive("restoring Deployment " + view.settings().app()
                        + " to its state before the hand-over of the canary's pods: " + reason);
    }

    private static Optional<PodTemplateSpec> origin(DeploymentView view) {
        return view.oldPods().sets().stream()
                .map(rs -> TemplateHash.withoutHash(rs.getSpec().getTemplate()))
                .filter(template -> TemplateHash.matches(view.stableLabel(ReleaseLabels.ORIGIN), template))
                .findFirst();
    }

    /** Pauses the canary and scales it to the current desired count. */
    static Optional<RolloutAction> prepare(DeploymentView view, Deployment canary) {
        if (canaryReplicaSet(view).isEmpty()) {
            // The canary's ReplicaSet was deleted. Unpause the canary, because a paused Deployment does not recreate
            // its ReplicaSet.
            return Optional.of(
                    Workloads.paused(canary)
                            ? DeploymentEdit.of(canary)
                                    .paused(false)
                                    .writeLive("unpausing canary Deployment "
                                            + view.settings().canaryName()
                                            + ": its ReplicaSet was deleted outside the release")
                            : new Wait(
                                    "canary Deployment " + view.settings().canaryName() + " to create its ReplicaSet",
                                    Duration.ZERO));
        }
        if (!Workloads.paused(canary)) {
            return Optional.of(DeploymentEdit.of(canary)
                    .paused(true)
                    .writeLive(Message.of(
                            "status.hand-over-canary",
                            "pausing canary Deployment {0} for the hand-over of its pods to the stable Deployment",
                            view.settings().canaryName())));
        }
        if (view.canarySpec() != view.desired()) {
            return Optional.of(scaleCanary(view, canary));
        }
        return Optional.empty();
    }

    /**
     * Waits until the deployment controller has observed that both Deployments are paused, and until the canary has the
     * desired number of pods.
     */
    static Optional<RolloutAction> ready(DeploymentView view, Deployment canary) {
        if (!WorkloadFields.isObserved(view.stable()) || !WorkloadFields.isObserved(canary)) {
            return Optional.of(new Wait("the Deployment controller to observe the latest changes", Duration.ZERO));
        }
        ReplicaSet handed = canaryReplicaSet(view).orElseThrow();
        if (Workloads.replicas(handed) != view.desired() || view.newPods().spec() != view.desired()) {
            return Optional.of(new Wait(
                    "canary Deployment " + view.settings().canaryName() + " to have a single ReplicaSet with "
                            + CountText.of(view.desired(), "replica"),
                    Duration.ZERO));
        }
        if (view.stableSpec() == 0 && view.newPods().available() < view.floor()) {
            return Optional.of(untilServing(view, "become ready"));
        }
        return Optional.empty();
    }

    /** Gives the canary's ReplicaSet a higher revision number than any ReplicaSet of the stable Deployment. */
    private static Optional<RolloutAction.Write> stamp(DeploymentView view) {
        long newest = view.oldPods().sets().stream()
                .mapToLong(Deployments::revision)
                .max()
                .orElse(0);
        return canaryReplicaSet(view)
                .filter(set -> Deployments.revision(set) <= newest)
                .map(set -> ReplicaSetWrites.stamp(set, newest + 1));
    }

    /** The canary's ReplicaSet for the new template. */
    static Optional<ReplicaSet> canaryReplicaSet(DeploymentView view) {
        return view.newPods().sets().stream()
                .filter(rs -> rs.getMetadata().getDeletionTimestamp() == null)
                .filter(rs -> TemplateHash.same(
                        rs.getSpec().getTemplate(), view.settings().template()))
                .findFirst();
    }

    /**
     * Temporarily detaches ("parks") the selected ReplicaSets of the stable Deployment. Also gives the canary's
     * ReplicaSet the highest revision number.
     */
    static Optional<RolloutAction> park(DeploymentView view, Predicate<ReplicaSet> selected) {
        List<ReplicaSet> owned = view.oldPods().sets().stream()
                .filter(selected)
                .filter(rs -> Workloads.owns(view.stable(), rs))
                .toList();
        List<ReplicaSet> parked =
                view.oldPods().sets().stream().filter(Workloads::isParked).toList();
        List<ReplicaSet> parking = new ArrayList<>();
        List<RolloutAction.Write> writes = new ArrayList<>(stamp(view).stream().toList());
        for (ReplicaSet set : owned) {
            if (Workloads.isParked(set) || set.getMetadata().getDeletionTimestamp() != null) {
                continue;
            }
            if (TemplateHash.same(set.getSpec().getTemplate(), view.settings().template())) {
                writes.add(
                        ReplicaSetWrites.delete(
                                set,
                                "the canary's ReplicaSet has the same pod template and replaces this one in the revision history"));
            } else if (hasDuplicate(parked, set)) {
                writes.add(ReplicaSetWrites.delete(
                        set, "it has no pods and duplicates a temporarily detached ReplicaSet"));
            } else if (!hasDuplicate(parking, set)) {
                // Detach only one ReplicaSet per template. A duplicate is deleted in the next reconciliation.
                writes.add(ReplicaSetWrites.park(set, view.stable().getSpec().getSelector()));
                parking.add(set);
            }
        }
        return RolloutAction.Together.of(writes).or(() -> owned.stream()
                .findFirst()
                .map(set -> new Wait("the Deployment controller to orphan " + Workloads.named(set), Duration.ZERO)));
    }

    /** Whether any of the other ReplicaSets has the same template. */
    static boolean hasDuplicate(List<ReplicaSet> others, ReplicaSet set) {
        return others.stream()
                .anyMatch(other -> TemplateHash.same(
                        other.getSpec().getTemplate(), set.getSpec().getTemplate()));
    }

    /**
     * Writes the replica count to the stable Deployment, before the template. The deployment controller must observe
     * each write before the next write is sent.
     */
    static Optional<RolloutAction> writeReplicas(DeploymentView view) {
        if (view.stableSpec() != view.desired()) {
            return Optional.of(DeploymentEdit.of(view.stable())
                    .replicas(view.desired())
                    .writeLive("setting the paused Deployment "
                            + view.settings().app() + " to " + CountText.of(view.desired(), "replica")));
        }
        return Optional.empty();
    }

    private static Optional<RolloutAction> writeTemplate(DeploymentView view) {
        if (!view.hasNewTemplate()) {
            return Optional.of(DeploymentEdit.of(view.stable())
                    .template(
                            view.settings().template(),
                            view.stable().getMetadata().getGeneration())
                    .writeLive("setting the new pod template on the paused Deployment "
                            + view.settings().app()));
        }
        boolean fits = canaryReplicaSet(view)
                .filter(rs -> TemplateHash.same(
                        rs.getSpec().getTemplate(), view.stable().getSpec().getTemplate()))
                .isPresent();
        return fits
                ? Optional.empty()
                : Optional.of(undo(view, FinishStep.ROLL, "its pod template does not match the canary's ReplicaSet"));
    }

    /**
     * Deletes the canary and orphans its ReplicaSet. Background propagation would delete the ReplicaSet and all its
     * pods.
     */
    static RolloutAction deleteCanary(DeploymentView view, Deployment canary) {
        DeleteOptions options = DeleteOptions.of(
                        Propagation.ORPHAN, canary.getMetadata().getUid())
                .at(canary.getMetadata().getResourceVersion());
        return new RolloutAction.Delete<>(
                Kind.DEPLOYMENT,
                view.settings().namespace(),
                view.settings().canaryName(),
                options,
                "deleting canary Deployment " + view.settings().canaryName() + " and keeping its ReplicaSet",
                true);
    }
}
