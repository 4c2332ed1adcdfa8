package io.jenkins.plugins.greyrelease.release.lockstep;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Recognises and extends the writes that lock and unlock one Deployment. */
public record MemberWrites(RolloutView view, AppliedBy mark) {
    boolean locks(RolloutAction action) {
        return !view.holdsLock()
                && view.stableUpdate(action).filter(this::isLocked).isPresent();
    }

    boolean unlocks(RolloutAction action) {
        return view.holdsLock()
                && view.stableUpdate(action).filter(update -> !isLocked(update)).isPresent();
    }

    private boolean isLocked(RolloutAction.Update<?> update) {
        return Workloads.label(update.object(), ReleaseLabels.RELEASE).equals(mark.release());
    }

    /** Whether the Deployment is in the final steps, which end with the target template even in a rollback. */
    boolean isFinishing() {
        return view.step() == FinishStep.HANDOVER || view.step() == FinishStep.ROLL || view.step() == FinishStep.DONE;
    }

    RolloutAction withLabel(RolloutAction action, String key, String value) {
        return with(action, object -> new WorkloadEdit(view.kind(), object)
                .label(key, value)
                .edited());
    }

    /**
     * Adds the Deployment's other fields, such as its replica count and strategy, to the write that unlocks it. They
     * cannot disturb the batches then, and a crash cannot separate them from the end of the release.
     *
     * @param rollsBack whether the Deployment will be rolled back next. It is then only marked as finished
     */
    public RolloutAction withFields(RolloutAction action, Optional<ObjectChange> fields, boolean rollsBack) {
        if (!unlocks(action) || !isFinishing()) {
            return action;
        }
        if (view.settings().revert()) {
            return with(
                    action, object -> fields.map(each -> each.restored(object)).orElse(object));
        }
        return with(action, object -> fields.filter(each -> !rollsBack)
                .map(each -> each.applied(object, mark))
                .orElseGet(() -> ObjectChange.marked(object, mark)));
    }

    private RolloutAction with(RolloutAction action, UnaryOperator<HasMetadata> change) {
        RolloutAction.Update<?> update = view.stableUpdate(action).orElseThrow();
        return new RolloutAction.Update<>(
                view.kind(),
                update.observed(),
                change.apply(update.object()),
                update.message(),
                update.needsLiveRead(),
                update.eventKind(),
                update.last());
    }
}
