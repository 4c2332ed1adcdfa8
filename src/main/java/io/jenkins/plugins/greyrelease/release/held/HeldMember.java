package io.jenkins.plugins.greyrelease.release.held;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.decide.LockDecision;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.HoldState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadHold;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import java.util.Optional;

/**
 * One existing workload of a release that another tool applies.
 *
 * @param settings the settings for the current direction of the release
 * @param fields records which release had applied the workload before
 */
record HeldMember(
        WorkloadStrategy strategy,
        AppSnapshot snapshot,
        RolloutSettings settings,
        PodTemplateSpec oldTemplate,
        PodTemplateSpec newTemplate,
        ObjectChange fields) {

    HasMetadata workload() {
        return snapshot.stable().orElseThrow();
    }

    String named() {
        return Workloads.named(workload());
    }

    PodTemplateSpec template() {
        return WorkloadFields.template(workload());
    }

    boolean has(PodTemplateSpec template) {
        return TemplateHash.same(template(), template);
    }

    boolean changes() {
        return !TemplateHash.same(oldTemplate, newTemplate);
    }

    String label(String key) {
        return Workloads.label(workload(), key);
    }

    boolean isLocked() {
        return label(ReleaseLabels.RELEASE).equals(settings.release());
    }

    boolean isFree() {
        return label(ReleaseLabels.RELEASE).isEmpty();
    }

    boolean is(HoldState state) {
        return isLocked() && HoldState.of(workload()) == state;
    }

    WorkloadHold hold() {
        return strategy.hold();
    }

    RolloutView view() {
        return strategy.decide(snapshot, new RolloutGoal.Hold(), settings).view();
    }

    Optional<String> breach() {
        return hold().breach(view()).map(reason -> named() + " " + reason);
    }

    /** Returns the action that the workload's pods need. */
    RolloutAction next(RolloutGoal goal) {
        return strategy.next(snapshot, goal, settings);
    }

    boolean unlocks(RolloutAction action) {
        return view().stableUpdate(action)
                .filter(update ->
                        Workloads.label(update.object(), ReleaseLabels.RELEASE).isEmpty())
                .isPresent();
    }

    WorkloadEdit edit() {
        return new WorkloadEdit(strategy.kind(), workload());
    }

    /** Returns the labels that lock the workload for the given app. */
    WorkloadEdit lock(String app, ReleasePhase phase) {
        int desired = snapshot.canary()
                .map(canary -> Workloads.number(canary, ReleaseLabels.DESIRED, 0))
                .orElse(0);
        WorkloadEdit edit = LockDecision.lock(edit(), view(), phase, Math.max(desired, Workloads.replicas(workload())))
                .label(ReleaseLabels.ORIGIN, TemplateHash.of(settings.revert() ? newTemplate : oldTemplate))
                .label(ReleaseLabels.HOLD, HoldState.OPEN.label());
        return app.equals(settings.app()) ? edit : edit.label(ReleaseLabels.LEADER, app);
    }

    RolloutAction write(HasMetadata wanted, String reason) {
        return new RolloutAction.Update<>(strategy.kind(), workload(), wanted, reason, true);
    }
}
