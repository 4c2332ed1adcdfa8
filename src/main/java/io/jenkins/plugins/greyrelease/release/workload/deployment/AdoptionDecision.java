package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides the actions in the second half of the hand-over, after the canary Deployment has been deleted. The stable
 * Deployment adopts the canary's ReplicaSet. The old ReplicaSets, which were temporarily detached, then return to the
 * stable Deployment's revision history.
 */
final class AdoptionDecision {
    private static final Duration CANARY_DELETION_WAIT = Duration.ofSeconds(2);

    private AdoptionDecision() {}

    /** The next action once the canary is deleted or being deleted. */
    static RolloutAction next(DeploymentView view) {
        Optional<ReplicaSet> handed = HandOverDecision.canaryReplicaSet(view);
        if (handed.isEmpty()) {
            return recoverLostCanary(view);
        }
        ReplicaSet set = handed.get();
        if (!Workloads.owns(view.stable(), set)) {
            return adopt(view, set);
        }
        return complete(view)
                .or(() -> unpark(view))
                .or(() -> deleteDuplicate(view))
                .orElseGet(() -> resumeStable(view));
    }

    /**
     * Handles the case in which another client deleted the canary and its pods. The stable Deployment must then create
     * replacement pods immediately, regardless of whether its template is the old or the new one.
     */
    private static RolloutAction recoverLostCanary(DeploymentView view) {
        if (view.canary().isPresent() && view.desired() > 0 && view.newPods().active() > 0) {
            return new Wait("canary Deployment " + view.settings().canaryName() + " to be deleted", Duration.ZERO);
        }
        boolean isNew = view.hasNewTemplate();
        DeploymentEdit edit = DeploymentEdit.of(view.stable()).paused(false).replicas(view.desired());
        if (isNew) {
            edit.label(ReleaseLabels.STEP, FinishStep.ROLL.label());
        } else {
            edit.label(ReleaseLabels.STEP, "").label(ReleaseLabels.PHASE, ReleasePhase.BACK.label());
        }
        return edit.write(
                "scaling Deployment " + view.settings().app() + " to " + CountText.of(view.desired(), "replica")
                        + " immediately: the canary and its pods were deleted outside the release");
    }

    /**
     * Waits for the garbage collector and the deployment controller to change the ReplicaSet's owner. After a timeout,
     * sets the owner directly.
     */
    private static RolloutAction adopt(DeploymentView view, ReplicaSet set) {
        Duration remaining = RollbackDecision.GC_TIMEOUT.minus(view.idle());
        boolean refused = view.snapshot().rejected().contains(Workloads.named(set));
        if (!remaining.isNegative() && !remaining.isZero() || refused && !canRoll(view)) {
            return new Wait(
                    "deployment/" + view.settings().app() + " to adopt " + Workloads.named(set),
                    remaining.isNegative() ? Duration.ZERO : remaining);
        }
        return refused ? roll(view) : ReplicaSetWrites.transfer(set, view.stable());
    }

    private static boolean canRoll(DeploymentView view) {
        return !ExternalEditDecision.templateEdited(view);
    }

    private static RolloutAction roll(DeploymentView view) {
        return DeploymentEdit.of(view.stable())
                .label(ReleaseLabels.STEP, FinishStep.ROLL.label())
                .paused(false)
                .eventKind(ReleaseEvent.Kind.HANDOVER)
                .writeLive("falling back to a rolling update of Deployment "
                        + view.settings().app() + ": the canary's ReplicaSet could not be adopted or transferred");
    }

    private static Optional<RolloutAction> complete(DeploymentView view) {
        Deployment stable = view.stable();
        int updated = Optional.ofNullable(stable.getStatus())
                .map(status -> status.getUpdatedReplicas())
                .orElse(0);
        // If another client changed the template, none of the pods is considered up to date, and the Deployment's own
        // rollout takes over.
        boolean templateChanged = !TemplateHash.same(
                stable.getSpec().getTemplate(), view.settings().template());
        boolean isComplete = templateChanged || updated == view.stableSpec();
        return WorkloadFields.isObserved(stable) && isComplete
                ? Optional.empty()
                : Optional.of(new Wait(
                        Message.of(
                                "status.to-count",
                                "deployment/{0} to report the adopted pods as updated ({1} of {2})",
                                view.settings().app(),
                                updated,
                                view.stableSpec()),
                        Duration.ZERO));
    }

    /**
     * Reattaches the old ReplicaSets that were temporarily detached from the stable Deployment. This must wait until
     * the canary is deleted, because the canary might otherwise adopt them.
     */
    static Optional<RolloutAction> unpark(DeploymentView view) {
        return RolloutAction.Together.of(view.oldPods().sets().stream()
                .filter(Workloads::isParked)
                .map(ReplicaSetWrites::unpark)
                .toList());
    }

    /**
     * Deletes a duplicate of the adopted ReplicaSet, provided that the duplicate has zero replicas. The stable
     * Deployment creates such a duplicate if a user unpauses it before it has adopted the canary's ReplicaSet.
     */
    private static Optional<RolloutAction> deleteDuplicate(DeploymentView view) {
        return view.oldPods().sets().stream()
                .filter(set -> Workloads.replicas(set) == 0 && VersionPods.emptied(set))
                .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
                .filter(set -> TemplateHash.same(
                        set.getSpec().getTemplate(), view.settings().template()))
                .findFirst()
                .map(set ->
                        ReplicaSetWrites.delete(set, "it is a duplicate of the adopted ReplicaSet and has no pods"));
    }

    /**
     * Unpauses the stable Deployment, after waiting briefly for the deleted canary Deployment to disappear. If nothing
     * else is left to do, the same write ends the release in this cluster.
     */
    static RolloutAction resumeStable(DeploymentView view) {
        Duration remaining = CANARY_DELETION_WAIT.minus(view.idle());
        if (view.canary().isPresent() && !remaining.isNegative() && !remaining.isZero()) {
            return new Wait("canary Deployment " + view.settings().canaryName() + " to be deleted", remaining);
        }
        DeploymentEdit edit = DeploymentEdit.of(view.stable()).paused(false).eventKind(ReleaseEvent.Kind.HANDOVER);
        return CleanupDecision.before(view).isPresent()
                ? edit.label(ReleaseLabels.STEP, FinishStep.DONE.label())
                        .writeLive("unpausing Deployment " + view.settings().app()
                                + ", which has adopted the canary's ReplicaSet")
                : edit.clean()
                        .writeLive(Message.of(
                                "status.adopted",
                                "unpausing Deployment {0} and removing the labels of release {1}: the app now runs the {2} version",
                                view.settings().app(),
                                view.settings().release(),
                                view.settings().version(true)));
    }
}
