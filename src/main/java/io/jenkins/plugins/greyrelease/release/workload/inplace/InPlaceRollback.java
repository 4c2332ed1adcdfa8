package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.decide.LockDecision;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Optional;

/** Rolls back a workload that has not finished: first its pod template, then its pods, and then its update strategy. */
record InPlaceRollback(InPlaceRollout rollout) {

    private InPlaceView view() {
        return rollout.view();
    }

    RolloutAction next() {
        InPlaceView view = view();
        ReleasePhase phase = view.rollbackPhase(view.goal());
        if (!view.phaseIs(phase)) {
            return view.edit()
                    .label(ReleaseLabels.PHASE, phase.label())
                    .without(ReleaseLabels.PAUSED)
                    .write("rolling back release " + view.settings().release() + " of "
                            + view.settings().app());
        }
        boolean hasMovedPods =
                view.hasStarted() || !view.stableLabel(ReleaseLabels.SETTLED).isEmpty();
        if (!hasMovedPods && !view.isDelegated()) {
            return unlock();
        }
        boolean isOld = view.hasTemplate(ReleaseLabels.ORIGIN);
        if (!isOld && !view.hasTemplate(ReleaseLabels.TARGET)) {
            return otherTemplate();
        }
        if (view.hasStarted() || !isOld && view.hasLeftOrigin()) {
            return restoreTemplate();
        }
        // While no pod has moved, the deploy tool restores the template.
        Optional<RolloutAction> pods =
                isOld && (hasMovedPods || view.hasLeftOrigin()) ? rollout.complete() : Optional.empty();
        return pods.or(this::prepareUndo).or(() -> LockDecision.keep(view)).orElseGet(rollout::lift);
    }

    private RolloutAction unlock() {
        return LockDecision.keep(view()).orElseGet(() -> view().edit()
                .clean()
                .write("removing the labels of release " + view().settings().release() + " from "
                        + view().settings().title()));
    }

    private RolloutAction restoreTemplate() {
        InPlaceView view = view();
        Optional<PodTemplateSpec> origin = view.hasTemplate(ReleaseLabels.ORIGIN)
                ? Optional.of(WorkloadFields.template(view.stable()))
                : view.revisions().origin();
        if (origin.isEmpty()) {
            return new RolloutAction.Stop(
                    "no-template",
                    "the old version of " + view.settings().title()
                            + " is no longer in its revision history. Apply the old pod template, and the rollback continues");
        }
        HasMetadata restored = WorkloadFields.withTemplate(rollout.hold().forDeletion(view.stable()), origin.get());
        return view.write(
                new WorkloadEdit(view.kind(), restored)
                        .label(ReleaseLabels.TEMPLATE, view.stableLabel(ReleaseLabels.ORIGIN))
                        .label(
                                ReleaseLabels.SETTLED,
                                view.running(view.revisions()::isOrigin).ready())
                        .edited(),
                "restoring the old pod template of " + view.settings().title() + ", with the update strategy OnDelete");
    }

    /** Helm 4 would report a conflict if the chart names the strategy that {@code OnDelete} has replaced. */
    private Optional<RolloutAction> prepareUndo() {
        HasMetadata held = rollout.hold().set(view().stable(), true);
        return view().isDelegated()
                        && UpdateStrategyHold.isOnDelete(view().stable())
                        && !UpdateStrategyHold.isOnDelete(held)
                ? Optional.of(view().write(held, "holding " + view().settings().title() + " with a partition again"))
                : Optional.empty();
    }

    /** Any deleted pod would come back with the other client's template, and overwriting it would lose that change. */
    private RolloutAction otherTemplate() {
        InPlaceView view = view();
        if (view.isDelegated() || !rollout.hold().isSet(view.stable())) {
            // The release of a deploy tool discards this write until the old template is back.
            return LockDecision.keep(view).orElseGet(rollout::lift);
        }
        return new RolloutAction.Stop(
                "held",
                "another client has changed the pod template of "
                        + view.settings().title() + ", so it stays held. "
                        + view.revisions().owned().stream()
                                .filter(each -> view.revisions().isOrigin(each.template()))
                                .findFirst()
                                .map(each -> "To continue the rollback, run 'kubectl rollout undo "
                                        + Workloads.named(view.stable()) + " --namespace "
                                        + view.settings().namespace() + " --to-revision " + each.number() + "'. ")
                                .orElse("")
                        + "To roll out that template without batches, "
                        + rollout.hold().describeLift(view.stable()) + " instead");
    }
}
