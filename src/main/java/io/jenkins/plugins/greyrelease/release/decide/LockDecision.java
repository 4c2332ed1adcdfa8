package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides the next action while the workload does not have this release's lock label. The label is missing if the
 * release has not started in the cluster, if it has already ended in the cluster, or if a user removed the label.
 */
public final class LockDecision {
    private LockDecision() {}

    /** The next action of a release that does not hold the lock. */
    static RolloutAction next(WorkloadDecision pods) {
        RolloutView view = pods.view();
        String holder = view.stableLabel(ReleaseLabels.RELEASE);
        if (!holder.isEmpty()) {
            return whenLockedByOther(view, holder);
        }
        return pods.withoutLock().orElseGet(() -> whenUnlocked(view));
    }

    private static RolloutAction whenUnlocked(RolloutView view) {
        if (view.goal() instanceof RolloutGoal.Hold) {
            return new Wait(Message.of("status.turn", "the release to reach this cluster"), Duration.ZERO);
        }
        Optional<RolloutAction> ended = ended(view);
        if (ended.isPresent()) {
            return ended.get();
        }
        Optional<RolloutAction> changed = changed(view);
        if (changed.isPresent()) {
            return changed.get();
        }
        WorkloadEdit lock = labelled(view, ReleasePhase.FORWARD);
        if (view.goal() instanceof RolloutGoal.Pause pause) {
            lock.label(ReleaseLabels.PAUSED, pause.label());
        }
        return lock.write("locking " + view.settings().title() + " for release "
                + view.settings().release());
    }

    /** Returns the next action if this release has already run in the cluster, and otherwise empty. */
    private static Optional<RolloutAction> ended(RolloutView view) {
        if (hasTargetTemplate(view)) {
            return Optional.of(new Reached(
                    End.NEW,
                    view.settings().revert()
                            ? Message.of(
                                    "event.runs-old-again",
                                    "{0} is running the old version again",
                                    view.settings().app())
                            : Message.of(
                                    "event.runs-new",
                                    "{0} is running the new version",
                                    view.settings().app())));
        }
        if (!(view.goal() instanceof RolloutGoal.Back)) {
            return Optional.empty();
        }
        return Optional.of(
                AutoscalerDecision.frozen(view)
                        ? labelled(view, ReleasePhase.BACK)
                                .write("locking " + view.settings().title()
                                        + " again, because its autoscaler is still frozen")
                        : new Reached(
                                End.OLD,
                                view.settings().revert()
                                        ? Message.of(
                                                "event.runs-new",
                                                "{0} is running the new version",
                                                view.settings().app())
                                        : Message.of(
                                                "event.runs-old",
                                                "{0} is running the old version",
                                                view.settings().app())));
    }

    /** Whether the workload has the release's target template. */
    public static boolean hasTargetTemplate(RolloutView view) {
        return TemplateHash.same(
                WorkloadFields.template(view.stable()), view.settings().template());
    }

    /**
     * Stops the release if another client has changed the pod template since the preflight checks. Continuing would
     * overwrite that change.
     */
    private static Optional<RolloutAction> changed(RolloutView view) {
        String expectedHash = view.settings().expectedHash();
        if (expectedHash.isEmpty() || expectedHash.equals(TemplateHash.of(WorkloadFields.template(view.stable())))) {
            return Optional.empty();
        }
        String workload = view.kind().named(view.settings().app());
        return Optional.of(
                view.settings().revert()
                        ? new Stop(
                                "changed-after",
                                "cannot roll back " + workload
                                        + ", because its pod template was modified after the release finished in this"
                                        + " cluster. Restore the template that the release deployed (kubectl rollout undo) so that the"
                                        + " rollback can continue, or apply the old template manually")
                        : new Stop(
                                "changed-before",
                                "the pod template of " + workload
                                        + " was modified after preflight, and the release would overwrite that"
                                        + " change. Restore the template to resume the release, or roll back. After a"
                                        + " rollback, the next release starts from the modified template"));
    }

    private static RolloutAction whenLockedByOther(RolloutView view, String holder) {
        if (view.goal() instanceof RolloutGoal.Back && !view.hasLiveCanary()) {
            return new Reached(End.OLD, view.settings().app() + " was not changed by this release");
        }
        return view.goal() instanceof RolloutGoal.Hold
                ? new Wait(Message.of("status.turn", "the release to reach this cluster"), Duration.ZERO)
                : new Stop(
                        Stop.LOCKED,
                        view.kind().named(view.settings().app()) + " is locked by release " + holder
                                + ", which was interrupted. Run that release again to finish"
                                + " it, or roll it back (with 'grey rollback --app "
                                + view.settings().namespace() + "/"
                                + view.settings().app()
                                + "', or from the page of its Jenkins run)");
    }

    private static WorkloadEdit labelled(RolloutView view, ReleasePhase phase) {
        return lock(view.edit(), view, phase, view.requested().stable());
    }

    /** Adds the labels of the lock to an edit of the app's workload. */
    public static WorkloadEdit lock(WorkloadEdit edit, RolloutView view, ReleasePhase phase, int desired) {
        RolloutSettings settings = view.settings();
        String template = TemplateHash.of(WorkloadFields.template(view.stable()));
        // If a user removed the lock of an earlier release by hand, the labels that record the checks of that release
        // can still exist. Remove those labels, because they would make this release skip a check.
        ReleaseLabels.OF_CHECKS.forEach(edit::without);
        edit.without(ReleaseLabels.GROUP);
        settings.workload()
                .groupOf(settings.app())
                .ifPresent(group -> edit.label(ReleaseLabels.GROUP, group.groupId(settings.release(), settings.app())));
        return edit.label(ReleaseLabels.RELEASE, settings.release())
                .label(ReleaseLabels.TRACK, "stable")
                .label(ReleaseLabels.PHASE, phase.label())
                .label(ReleaseLabels.EPOCH, settings.epoch())
                .label(ReleaseLabels.MODE, settings.revert() ? ReleaseLabels.MODE_REVERT : "release")
                .label(ReleaseLabels.PLAN, settings.planHash())
                .label(ReleaseLabels.TARGET, TemplateHash.of(settings.template()))
                .label(ReleaseLabels.TEMPLATE, template)
                .label(ReleaseLabels.ORIGIN, template)
                .label(ReleaseLabels.CAPACITY, settings.capacity())
                .label(ReleaseLabels.UNAVAILABLE, settings.surgeLimits().unavailableLabel())
                .label(ReleaseLabels.DESIRED, desired)
                .label(ReleaseLabels.WROTE, view.requested().stable());
    }

    /** Returns the action for a finished workload that keeps its lock. See {@link RolloutGoal#keepsLock}. */
    public static Optional<RolloutAction> keep(RolloutView view) {
        // Check the labels instead of the cluster's target state. If a rollback is requested while the stable
        // Deployment is adopting the canary's pods, the cluster completes the update to the new version and then rolls
        // back.
        boolean rolledBack = view.rollsBack() || view.settings().revert();
        boolean isMember =
                view.settings().workload().groupOf(view.settings().app()).isPresent();
        boolean mayUnlock = view.goal() instanceof RolloutGoal.Promote || view.goal() instanceof RolloutGoal.Back;
        boolean keepsLock = view.goal().keepsLock() || isMember && !mayUnlock;
        if (keepsLock && !rolledBack && !(view.goal() instanceof RolloutGoal.Back)) {
            return Optional.of(
                    isMember
                            ? new Reached(
                                    End.KEPT,
                                    view.settings().app()
                                            + " is running the new version, and stays locked until its group ends")
                            : new Wait("the app to be locked in the next cluster", Duration.ZERO));
        }
        return keepsLock && rolledBack
                ? Optional.of(new Reached(
                        End.RETURNED,
                        view.settings().app() + " is running the old version again, and stays locked until the"
                                + " rollback is recorded in every cluster of the release"))
                : Optional.empty();
    }
}
