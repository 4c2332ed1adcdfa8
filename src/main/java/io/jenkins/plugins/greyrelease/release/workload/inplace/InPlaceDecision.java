package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.decide.CheckProgressDecision;
import io.jenkins.plugins.greyrelease.release.decide.LockDecision;
import io.jenkins.plugins.greyrelease.release.decide.WorkloadDecision;
import io.jenkins.plugins.greyrelease.release.snapshot.PodHealth;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.LastApplied;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Updates a StatefulSet or DaemonSet. One write sets the hold together with the new pod template, and one write lifts
 * the hold together with the lock. If the process dies in between, the hold stays.
 */
record InPlaceDecision(InPlaceView view, UpdateStrategyHold hold, PodReplacement pods) implements WorkloadDecision {

    private InPlaceRollout rollout() {
        return new InPlaceRollout(view, hold, pods);
    }

    private String title() {
        return view.settings().title();
    }

    @Override
    public Optional<RolloutAction> withoutLock() {
        boolean isHalfDone = LockDecision.hasTargetTemplate(view)
                && hold.restriction(view.stable()).isPresent()
                && view.hasOutdated();
        if (!isHalfDone || view.goal() instanceof RolloutGoal.Hold) {
            return Optional.empty();
        }
        if (view.goal() instanceof RolloutGoal.Back
                && !view.settings().expectedHash().isEmpty()) {
            return Optional.of(LockDecision.lock(view.edit(), view, ReleasePhase.BACK, view.desired())
                    .label(ReleaseLabels.ORIGIN, view.settings().expectedHash())
                    .writeLive("locking " + title() + " again for the rollback"));
        }
        return Optional.of(new RolloutAction.Stop(
                "unlocked",
                "the labels of release " + view.settings().release() + " were removed from " + title()
                        + " while it is still held. Restore the labels, or roll back"));
    }

    @Override
    public Optional<RolloutAction> finish() {
        if (view.step() == FinishStep.DONE) {
            return Optional.of(LockDecision.keep(view).orElseGet(rollout()::lift));
        }
        return HoldState.of(view.stable()) == HoldState.COMMITTED ? Optional.of(done()) : Optional.empty();
    }

    private RolloutAction done() {
        return view.edit()
                .label(ReleaseLabels.STEP, FinishStep.DONE.label())
                .writeLive("recording on " + title() + " that its pods are updated");
    }

    @Override
    public Optional<RolloutAction> externalEdit() {
        if (view.goal() instanceof RolloutGoal.Back
                || view.rollsBack()
                || HoldState.of(view.stable()) == HoldState.OPEN) {
            return Optional.empty();
        }
        if (!view.hasTemplate(ReleaseLabels.TEMPLATE)) {
            return Optional.of(new RolloutAction.Stop(
                    "edited",
                    "another client has changed the pod template of " + title()
                            + " during the release. Undo that change to resume the release, or roll back"));
        }
        if ((view.hasStarted() || view.isDelegated()) && !hold.isSet(view.stable())) {
            return Optional.of(new RolloutAction.Update<>(
                    view.kind(),
                    view.stable(),
                    held(view.stable()),
                    "another client has changed the update strategy of " + title()
                            + ", so pods might have been replaced without a check. Holding it again",
                    true,
                    ReleaseEvent.Kind.WARNING));
        }
        return Optional.empty();
    }

    private HasMetadata held(HasMetadata workload) {
        return view.restores() ? hold.forDeletion(workload) : hold.set(workload, true);
    }

    /** The controller replaces missing pods by itself. A pause only must not keep a node drain waiting. */
    @Override
    public Optional<RolloutAction> restoreCapacity() {
        return pods.cancel(view);
    }

    private PodHealth health() {
        return new PodHealth(view.stable(), view.updated(), view.nodes());
    }

    @Override
    public Optional<RolloutAction> acceptFailures() {
        if (hasLostBatch()) {
            return Optional.of(view.edit()
                    .without(ReleaseLabels.REACHED)
                    .without(ReleaseLabels.SETTLED)
                    .write("repeating the batch of " + title() + ", because a user resumed the release"));
        }
        int restarts = health().restarts();
        return restarts <= Workloads.number(view.stable(), ReleaseLabels.RESTARTS, 0)
                ? Optional.empty()
                : Optional.of(view.edit()
                        .label(ReleaseLabels.RESTARTS, restarts)
                        .write("accepting " + CountText.of(restarts, "pod restart") + " of " + title()
                                + ", because a user resumed the release"));
    }

    private Optional<RolloutAction> failure() {
        return rollout().isReturning()
                ? Optional.empty()
                : health().fatal()
                        .or(health()::sinceReached)
                        .or(() -> Optional.of(
                                        "all its new pods were removed by a scale-down or with their nodes, so the check proves nothing")
                                .filter(reason -> hasLostBatch()))
                        .map(reason -> new RolloutAction.Failed(title() + ": " + reason));
    }

    /** Whether a scale-down or the loss of nodes has removed all new pods, so that the check tests nothing. */
    private boolean hasLostBatch() {
        return !view.restores()
                && view.goal() instanceof RolloutGoal.Grow grow
                && !grow.waits()
                && grow.batch() <= Workloads.number(view.stable(), ReleaseLabels.REACHED, 0)
                && view.isSynced()
                && Workloads.number(view.stable(), ReleaseLabels.SETTLED, 0) > 0
                && view.hasOutdated()
                && view.included().stream().allMatch(Place::isOutdated);
    }

    @Override
    public int startedBatch() {
        return Workloads.number(view.stable(), ReleaseLabels.BATCH, 0);
    }

    /** Returns the write that gives the workload its new template, unless a deploy tool does that. */
    private Optional<RolloutAction> start() {
        if (view.hasStarted() || view.isDelegated()) {
            return Optional.empty();
        }
        HasMetadata updated =
                WorkloadFields.withTemplate(held(view.stable()), view.settings().template());
        // The controller copies annotations to the new revision, where the next release finds this one.
        HasMetadata annotated = LastApplied.note(
                        view.settings().applied(),
                        view.stable(),
                        view.revisions().owned())
                .map(note -> Workloads.annotated(updated, ReleaseLabels.APPLIED, note))
                .orElse(updated);
        return Optional.of(view.write(
                new WorkloadEdit(view.kind(), annotated)
                        .label(ReleaseLabels.TEMPLATE, view.stableLabel(ReleaseLabels.TARGET))
                        .edited(),
                "updating the pod template of " + title() + ", and holding its pods"));
    }

    @Override
    public RolloutAction grow(RolloutGoal.Grow goal) {
        return start().or(() -> CheckProgressDecision.store(view, goal.check()))
                .or(this::failure)
                .orElseGet(() -> batch(goal));
    }

    private RolloutAction batch(RolloutGoal.Grow goal) {
        if (startedBatch() < goal.batch()) {
            return view.edit()
                    .label(ReleaseLabels.BATCH, goal.batch())
                    .write("recording on " + title() + " that batch " + goal.batch() + " has started");
        }
        int reached = Workloads.number(view.stable(), ReleaseLabels.REACHED, 0);
        int size = goal.canary() >= view.desired() ? Integer.MAX_VALUE : goal.canary();
        // A completed batch keeps its size. A pod that is evicted during its check is awaited by the next batch.
        if (reached >= goal.batch()) {
            return pods.cancel(view).orElseGet(() -> new RolloutAction.Reached(RolloutAction.End.BATCH, ready(goal)));
        }
        boolean isFirst = reached == 0 && size < view.desired() && !view.restores();
        List<Place> scope = isFirst ? pods.firstBatch(view) : view.included();
        return rollout().towards(scope, size).orElseGet(() -> view.edit()
                .label(ReleaseLabels.REACHED, goal.batch())
                .label(ReleaseLabels.SETTLED, view.updated().size())
                .label(
                        ReleaseLabels.RESTARTS,
                        view.updated().stream().mapToInt(view.nodes()::failures).sum())
                .writeLive("recording on " + title() + " that batch " + goal.batch() + " is ready"));
    }

    private Message ready(RolloutGoal.Grow goal) {
        int updated = view.updated().size();
        Message message = Message.of(
                "status.pods-updated",
                "batch {0} is ready: {1} of {2} pods of {3} are updated",
                goal.batch(),
                updated,
                view.places().size(),
                title());
        String remarks = Stream.of(
                        updated > goal.canary() && goal.canary() < view.desired()
                                ? CountText.of(updated - goal.canary(), "pod")
                                        + " more than planned, which Kubernetes has started by itself"
                                : "",
                        Place.skipped(view.places()))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        return remarks.isEmpty() ? message : message.with(Message.plain(remarks));
    }

    @Override
    public RolloutAction promote() {
        if (!view.phaseIs(ReleasePhase.PROMOTE)) {
            return view.edit()
                    .label(ReleaseLabels.PHASE, ReleasePhase.PROMOTE.label())
                    .write("completing the update of " + title());
        }
        return start().or(this::failure)
                .or(rollout()::complete)
                .orElseGet(() -> view.isDelegated()
                        ? new RolloutAction.Reached(RolloutAction.End.BATCH, "all pods of " + title() + " are updated")
                        : done());
    }

    @Override
    public RolloutAction rollBack() {
        return new InPlaceRollback(rollout()).next();
    }
}
