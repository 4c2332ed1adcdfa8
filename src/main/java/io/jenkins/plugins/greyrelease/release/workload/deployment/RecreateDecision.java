package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.decide.CheckProgressDecision;
import io.jenkins.plugins.greyrelease.release.decide.LockDecision;
import io.jenkins.plugins.greyrelease.release.decide.WorkloadDecision;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * Releases a Deployment that cannot run two versions. There is no canary: a {@link Replacement} replaces all pods in
 * the cluster's first batch, and {@link RecreateRollback} replaces them again if the release fails. These invariants
 * hold:
 *
 * <ul>
 *   <li>Pods of two versions never exist at the same time. Terminating pods count.
 *   <li>Each pod is replaced at most once in each direction.
 *   <li>The replica count and the autoscaler are never written, and the strategy ends as its owner set it.
 *   <li>A rollback needs only the cluster, and does not wait for a new pod to become ready.
 *   <li>A held Deployment is unpaused only for the replacement, and only with the old or the new template.
 *   <li>The process can crash between any two writes.
 * </ul>
 */
record RecreateDecision(DeploymentView view) implements WorkloadDecision {

    /** Whether Kubernetes has been allowed to start the new version. The label is missing if a user has removed it. */
    static boolean hasStarted(DeploymentView view) {
        return view.settings().surgeLimits().recreates()
                && (!view.stableLabel(ReleaseLabels.RECREATED).isEmpty()
                        || view.newPods().spec() > 0);
    }

    /** Whether the action is the write that starts the target version. */
    static boolean starts(RolloutAction action) {
        return action instanceof RolloutAction.Update<?> update
                && Workloads.label(update.observed(), ReleaseLabels.RECREATED).isEmpty()
                && !Workloads.label(update.object(), ReleaseLabels.RECREATED).isEmpty();
    }

    private Replacement replacement() {
        return new Replacement(view);
    }

    private String app() {
        return view.settings().app();
    }

    /** Without a canary, nothing else distinguishes an unchecked replacement from a finished release. */
    @Override
    public Optional<RolloutAction> withoutLock() {
        return view.goal() instanceof RolloutGoal.Grow
                        && !view.settings().revert()
                        && LockDecision.hasTargetTemplate(view)
                ? Optional.of(
                        new Stop(
                                "unlocked",
                                Workloads.named(view.stable())
                                        + " has the new pod template, but not the labels of release "
                                        + view.settings().release()
                                        + ". Another client has changed the Deployment. Promote the release to keep the new version, or roll back"))
                : Optional.empty();
    }

    @Override
    public Optional<RolloutAction> finish() {
        if (view.step() == FinishStep.DONE) {
            return Optional.of(new RecreateHistory(view).keep().orElseGet(() -> CleanupDecision.next(view)));
        }
        return HoldState.of(view.stable()) == HoldState.COMMITTED
                ? Optional.of(complete(DeploymentEdit.of(view.stable()).paused(false)))
                : Optional.empty();
    }

    private RolloutAction complete(DeploymentEdit edit) {
        return edit.label(ReleaseLabels.PHASE, ReleasePhase.PROMOTE.label())
                .label(ReleaseLabels.STEP, FinishStep.DONE.label())
                .writeLive("completing the release of Deployment " + app());
    }

    /** A replacement ends whatever the goal is, so that a paused release holds its Deployments again. */
    @Override
    public Optional<RolloutAction> externalEdit() {
        boolean isExempt = view.goal() instanceof RolloutGoal.Back
                || view.rollsBack()
                || HoldState.of(view.stable()) == HoldState.OPEN
                || view.isHeld() && view.settings().revert();
        return replacement().end().or(() -> isExempt ? Optional.empty() : conflict());
    }

    private Optional<? extends RolloutAction> conflict() {
        if (!view.isHeld() || replacement().isInProgress()) {
            return ExternalEditDecision.stableEdited(view);
        }
        if (!Workloads.paused(view.stable())) {
            return Optional.of(new Stop(
                    "hold-lifted",
                    Workloads.named(view.stable())
                            + " was unpaused outside the release. Pause it again to continue, or roll back"));
        }
        return ExternalEditDecision.templateEdited(view)
                ? Optional.of(ExternalEditDecision.edited(view))
                : Optional.empty();
    }

    @Override
    public Optional<RolloutAction> restoreCapacity() {
        return Optional.empty();
    }

    @Override
    public Optional<RolloutAction> acceptFailures() {
        int restarts = CanaryHealth.restarts(view);
        return restarts <= Workloads.number(view.stable(), ReleaseLabels.RESTARTS, 0)
                ? Optional.empty()
                : Optional.of(view.edit()
                        .label(ReleaseLabels.RESTARTS, restarts)
                        .write("accepting " + CountText.of(restarts, "pod restart") + " of Deployment " + app()
                                + ", because a user resumed the release"));
    }

    @Override
    public int startedBatch() {
        return Workloads.number(view.stable(), ReleaseLabels.BATCH, 0);
    }

    @Override
    public RolloutAction grow(RolloutGoal.Grow goal) {
        return replace(goal.batch())
                .or(() -> goal.batch() > startedBatch()
                        ? Optional.of(view.edit()
                                .label(ReleaseLabels.BATCH, goal.batch())
                                .write("recording on Deployment " + app() + " that batch " + goal.batch()
                                        + " has started"))
                        : Optional.empty())
                .or(() -> CheckProgressDecision.store(view, goal.check()))
                .or(this::awaitPods)
                .orElseGet(() -> reached(goal.batch()));
    }

    private RolloutAction reached(int batch) {
        Message message = Message.of(
                "status.recreate-serves",
                "batch {0} is ready: Deployment {1} runs only the {2} version (serving pods: {3})",
                batch,
                app(),
                view.settings().version(true),
                view.newPods().available());
        return Workloads.number(view.stable(), ReleaseLabels.REACHED, 0) < batch
                ? BatchDecision.reached(DeploymentEdit.of(view.stable()), view, batch)
                        .write("recording on Deployment " + app() + " that " + message)
                : new Reached(End.BATCH, message);
    }

    @Override
    public RolloutAction promote() {
        if (!view.phaseIs(ReleasePhase.PROMOTE)) {
            return view.edit()
                    .label(ReleaseLabels.PHASE, ReleasePhase.PROMOTE.label())
                    .write("promoting Deployment " + app());
        }
        return replace(0)
                .or(this::awaitPods)
                .orElseGet(() -> view.isHeld()
                        ? new Reached(
                                End.BATCH,
                                app() + " runs only the " + view.settings().version(true) + " version")
                        : complete(DeploymentEdit.of(view.stable())));
    }

    private Optional<RolloutAction> replace(int batch) {
        if (!view.stableLabel(ReleaseLabels.RECREATED).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new RecreateHistory(view)
                .prepare(replacement().start(view.settings().template()))
                .label(ReleaseLabels.BATCH, batch)
                .writeLive(downtime(view, true)));
    }

    /** @param toTarget see {@code RolloutSettings.version} */
    static Message downtime(DeploymentView view, boolean toTarget) {
        return Message.of(
                "status.recreate",
                "stopping all pods of Deployment {0}, which is unavailable until the pods of the {1} version are ready",
                view.settings().app(),
                view.settings().version(toTarget));
    }

    private Optional<RolloutAction> awaitPods() {
        return CanaryHealth.failing(view).or(() -> {
            if (replacement().isInProgress()) {
                return Optional.of(await(replacement().awaited(), "the termination of the previous pods"));
            }
            int serving = view.newPods().available();
            return serving < view.desired()
                    ? Optional.of(await(
                            toServe(view, serving),
                            Message.of(
                                    "status.pods-late",
                                    "the rollout ({0} of {1} pods serving)",
                                    serving,
                                    view.desired())))
                    : awaitMinReady();
        });
    }

    static Message toServe(DeploymentView view, int serving) {
        return Message.of(
                "status.recreate-to-serve",
                "the pods of Deployment {0} to become ready ({1} of {2})",
                view.settings().app(),
                serving,
                view.desired());
    }

    private RolloutAction await(Message awaited, Object subject) {
        return CanaryHealth.late(view, subject).orElseGet(() -> new Wait(awaited, view.untilDeadline()));
    }

    /** The ReplicaSet's status applies only the Deployment's own {@code minReadySeconds}, and not that of the step. */
    private Optional<RolloutAction> awaitMinReady() {
        Duration left =
                view.settings().timing().minReady().orElse(Duration.ZERO).minus(view.idle());
        return view.stableLabel(ReleaseLabels.REACHED).isEmpty() && left.compareTo(Duration.ZERO) > 0
                ? Optional.of(
                        new Wait("the pods of Deployment " + app() + " to stay ready for 'minReadySeconds'", left))
                : Optional.empty();
    }

    @Override
    public RolloutAction rollBack() {
        return new RecreateRollback(view).next();
    }
}
