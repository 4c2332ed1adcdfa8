package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.CheckProgressDecision;
import io.jenkins.plugins.greyrelease.release.decide.LockDecision;
import io.jenkins.plugins.greyrelease.release.decide.WorkloadDecision;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.time.Duration;
import java.util.Optional;

/**
 * Installs an app for the first time. There is no old version, so the app's own Deployment is scaled up batch by batch,
 * without a canary.
 *
 * <p>A rollback scales the Deployment to zero but does not delete it. The Deployment keeps the annotation
 * {@link ReleaseLabels#INCOMPLETE}, so that the next release does not mistake it for an installed app.
 */
record InstallDecision(DeploymentView view) implements WorkloadDecision {
    /** Whether this decision applies to the Deployment. */
    static boolean applies(DeploymentView view) {
        return Workloads.isBeingInstalled(view.stable())
                || view.settings().revert()
                        && Workloads.annotation(view.stable(), ReleaseLabels.INSTALLED_BY)
                                .filter(view.settings().release()::equals)
                                .isPresent();
    }

    @Override
    public Optional<RolloutAction> withoutLock() {
        String app = view.settings().app();
        if (view.goal() instanceof RolloutGoal.Hold) {
            return Optional.empty();
        }
        if (view.settings().revert()) {
            return Optional.of(new Reached(
                    End.NEW, app + " stays installed, because a rollback never deletes a first installation"));
        }
        if (view.goal() instanceof RolloutGoal.Back) {
            return Optional.of(
                    new Reached(End.OLD, app + " is not installed. Its Deployment has no pods, and was not deleted"));
        }
        return Optional.of(LockDecision.lock(view.edit(), view, ReleasePhase.FORWARD, 0)
                .label(ReleaseLabels.MODE, ReleaseLabels.MODE_INSTALL)
                .write("locking Deployment " + app + " for its installation by release "
                        + view.settings().release()));
    }

    @Override
    public Optional<RolloutAction> finish() {
        if (view.step() != FinishStep.DONE) {
            return Optional.empty();
        }
        return Optional.of(CleanupDecision.before(view).orElseGet(() -> {
            RolloutAction.Update<HasMetadata> unlock = view.edit()
                    .clean()
                    .writeLive(
                            "removing the labels of release " + view.settings().release() + " from Deployment "
                                    + view.settings().app() + ": the app is now installed");
            Deployment installed = ((Deployment) unlock.object())
                    .edit()
                    .editMetadata()
                    .addToAnnotations(
                            ReleaseLabels.INSTALLED_BY, view.settings().release())
                    .endMetadata()
                    .build();
            return new RolloutAction.Update<>(Kind.DEPLOYMENT, view.stable(), installed, unlock.reason(), true);
        }));
    }

    @Override
    public Optional<RolloutAction> externalEdit() {
        boolean rollsBack = view.goal() instanceof RolloutGoal.Back || view.rollsBack();
        return !rollsBack && ExternalEditDecision.templateEdited(view)
                ? Optional.of(ExternalEditDecision.edited(view))
                : Optional.empty();
    }

    @Override
    public Optional<RolloutAction> restoreCapacity() {
        return Optional.empty();
    }

    @Override
    public Optional<RolloutAction> acceptFailures() {
        return Optional.empty();
    }

    @Override
    public int startedBatch() {
        return Workloads.number(view.stable(), ReleaseLabels.BATCH, 0);
    }

    @Override
    public RolloutAction grow(RolloutGoal.Grow goal) {
        return CheckProgressDecision.store(view, goal.check())
                .or(() -> towards(goal.canary(), goal.batch()))
                .orElseGet(() -> new Reached(
                        End.BATCH,
                        "batch " + goal.batch() + " is ready: "
                                + view.settings().app() + " has "
                                + CountText.of(view.oldPods().available(), "pod") + " serving"));
    }

    @Override
    public RolloutAction promote() {
        return towards(view.desired(), startedBatch()).orElseGet(() -> view.edit()
                .label(ReleaseLabels.PHASE, ReleasePhase.PROMOTE.label())
                .label(ReleaseLabels.STEP, FinishStep.DONE.label())
                .writeLive("completing the installation of " + view.settings().app()));
    }

    /** Returns the next action until this number of pods is serving. An autoscaler is free to add more. */
    private Optional<RolloutAction> towards(int pods, int batch) {
        String app = view.settings().app();
        if (!view.hasNewTemplate()) {
            return Optional.of(DeploymentEdit.of(view.stable())
                    .template(
                            view.settings().template(),
                            view.stable().getMetadata().getGeneration())
                    .writeLive(
                            "replacing the pod template of Deployment " + app + ", whose earlier installation failed"));
        }
        // The count that the release wrote also counts, so that it does not fight an autoscaler that scales down.
        int wanted = Math.min(
                pods, Workloads.number(view.stable(), ReleaseLabels.WROTE, 0) >= pods ? view.stableSpec() : pods);
        if (view.stableSpec() < wanted || batch > startedBatch()) {
            return Optional.of(DeploymentEdit.of(view.stable())
                    .label(ReleaseLabels.BATCH, batch)
                    .replicas(Math.max(wanted, view.stableSpec()))
                    .write("scaling Deployment " + app + " to "
                            + CountText.of(Math.max(wanted, view.stableSpec()), "replica") + " (batch " + batch + ")"));
        }
        int serving = view.oldPods().available();
        if (serving >= wanted && (serving > 0 || pods == 0)) {
            return Optional.empty();
        }
        String ready = " (" + serving + " of " + Math.max(1, wanted) + ")";
        return Optional.of(
                view.untilDeadline().compareTo(Duration.ZERO) > 0
                        ? new RolloutAction.Wait(
                                "the pods of " + app + " to become ready" + ready, view.untilDeadline())
                        : new RolloutAction.Failed("the pods of " + app + " did not become ready within "
                                + Durations.brief(view.settings().progressDeadline()) + ready + ": "
                                + CanaryHealth.reason(view.oldPods())
                                        .orElse("the pods and ReplicaSets report no reason")));
    }

    @Override
    public RolloutAction rollBack() {
        ReleasePhase phase = view.rollbackPhase(view.goal());
        if (view.stableSpec() > 0 || !view.phaseIs(phase)) {
            return DeploymentEdit.of(view.stable())
                    .label(ReleaseLabels.PHASE, phase.label())
                    .without(ReleaseLabels.PAUSED)
                    .replicas(0)
                    .writeLive("rolling back the installation: scaling Deployment "
                            + view.settings().app() + " to 0 replicas");
        }
        if (!view.oldPods().gone()) {
            return new RolloutAction.Wait("the pods of " + view.settings().app() + " to terminate", Duration.ZERO);
        }
        return CleanupDecision.before(view).orElseGet(() -> view.edit()
                .clean()
                .write("removing the labels of release " + view.settings().release() + " from Deployment "
                        + view.settings().app()));
    }
}
