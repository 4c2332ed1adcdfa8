package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.AutoscalerDecision;
import io.jenkins.plugins.greyrelease.release.decide.WorkloadDecision;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Optional;

/**
 * Moves the pods of a held Deployment, which is paused and already has the new pod template.
 *
 * <p>Such a Deployment is never scaled to zero. If it were scaled up again, Kubernetes would start its newest
 * ReplicaSet, which can be a rejected version. {@link HeldHandOver} removes the last old pods instead.
 */
record HeldDecision(DeploymentView view) implements WorkloadDecision {

    private DeploymentDecision unheld() {
        return new DeploymentDecision(view);
    }

    private boolean isHandingOver() {
        return view.step() == FinishStep.HANDOVER;
    }

    @Override
    public Optional<RolloutAction> withoutLock() {
        return unheld().withoutLock();
    }

    @Override
    public Optional<RolloutAction> finish() {
        if (HoldState.of(view.stable()) != HoldState.COMMITTED) {
            return Optional.empty();
        }
        return isHandingOver() && view.hasLiveCanary()
                ? Optional.of(new HeldHandOver(view).complete())
                : unheld().finish();
    }

    @Override
    public Optional<RolloutAction> externalEdit() {
        if (view.goal() instanceof RolloutGoal.Back || view.rollsBack()) {
            return scaledInRollback();
        }
        Optional<RolloutAction> scaled = ExternalEditDecision.absorbScale(view);
        if (scaled.isPresent() || HoldState.of(view.stable()) == HoldState.OPEN) {
            return scaled;
        }
        Optional<String> breach = DeploymentHold.INSTANCE.breach(view);
        if (breach.isPresent() && view.settings().revert()) {
            return Optional.of(roll(breach.get()));
        }
        // A rollback starts the old pods without waiting for the deploy tool to restore the template.
        boolean isEdited = !view.settings().revert() && ExternalEditDecision.templateEdited(view);
        return breach.map(reason -> new RolloutAction.Stop(
                        "hold-lifted",
                        Workloads.named(view.stable()) + " " + reason + ". Roll back to restore the old version"))
                .or(() -> isEdited ? Optional.of(ExternalEditDecision.edited(view)) : Optional.empty())
                .or(() -> view.canary().flatMap(canary -> ExternalEditDecision.canaryEdited(view, canary)))
                .map(stop -> restoreCapacity().orElse(stop));
    }

    /** An undo command can unfreeze the autoscaler, whose minimum must not be mistaken for the app's desired size. */
    private Optional<RolloutAction> scaledInRollback() {
        return AutoscalerDecision.frozen(view) && view.stableSpec() < view.desired()
                ? Optional.empty()
                : ExternalEditDecision.absorbScale(view);
    }

    /** The rollback of a finished cluster cannot itself be rolled back, so it must finish without the hold. */
    private RolloutAction roll(String reason) {
        return view.edit()
                .label(ReleaseLabels.HOLD, HoldState.COMMITTED.label())
                .label(ReleaseLabels.STEP, FinishStep.ROLL.label())
                .label(
                        ReleaseLabels.TEMPLATE,
                        TemplateHash.of(view.stable().getSpec().getTemplate()))
                .label(ReleaseLabels.DESIRED, view.desired())
                .label(ReleaseLabels.WROTE, view.stableSpec())
                .eventKind(ReleaseEvent.Kind.HANDOVER)
                .writeLive("falling back to a rolling update: " + Workloads.named(view.stable()) + " " + reason);
    }

    @Override
    public Optional<RolloutAction> restoreCapacity() {
        return isHandingOver() ? new HeldHandOver(view).restoreCapacity() : unheld().restoreCapacity();
    }

    @Override
    public Optional<RolloutAction> acceptFailures() {
        return unheld().acceptFailures();
    }

    @Override
    public int startedBatch() {
        return unheld().startedBatch();
    }

    @Override
    public RolloutAction grow(RolloutGoal.Grow goal) {
        return unheld().grow(goal);
    }

    @Override
    public RolloutAction promote() {
        return isHandingOver() ? new HeldHandOver(view).prepare() : unheld().promote();
    }

    @Override
    public RolloutAction rollBack() {
        // The label of the hand-over is missing if another client has removed the labels.
        if (isHandingOver()
                || view.hasLiveCanary()
                        && DeploymentHold.origin(view)
                                .filter(Workloads::isParked)
                                .isPresent()) {
            return new HeldHandOver(view).abandon();
        }
        return lifting(unheld().rollBack());
    }

    /** Extends the write that ends a rollback, so that it also lifts the hold. Other actions are returned unchanged. */
    RolloutAction lifting(RolloutAction action) {
        boolean unlocks = view.stableUpdate(action)
                .filter(update -> HoldState.of(update.object()) == HoldState.NONE)
                .isPresent();
        if (!unlocks || !Workloads.paused(view.stable())) {
            return action;
        }
        return TemplateHash.matches(
                        view.stableLabel(ReleaseLabels.ORIGIN),
                        view.stable().getSpec().getTemplate())
                ? DeploymentEdit.of(view.stable())
                        .paused(false)
                        .clean()
                        .writeLive(
                                "unpausing Deployment " + view.settings().app() + " and removing the labels of release "
                                        + view.settings().release() + ": it runs the old version")
                : view.edit()
                        .clean()
                        .eventKind(ReleaseEvent.Kind.WARNING)
                        .writeLive(
                                Workloads.named(view.stable())
                                        + " runs its old pods, but stays paused because it has another pod template. Apply the old version, and then unpause it");
    }
}
