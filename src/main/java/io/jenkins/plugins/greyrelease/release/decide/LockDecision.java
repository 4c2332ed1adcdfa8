package io.jenkins.plugins.greyrelease.release.decide;

import io.jenkins.plugins.greyrelease.release.action.DeploymentEdit;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.EvictablePods;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.RolloutTerms;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Optional;

/**
 * What to do while the stable Deployment does not carry this release's label: because the release has not begun here,
 * has ended here, or somebody removed the label.
 */
final class LockDecision {
    private LockDecision() {}

    /** The next action of a release that does not hold the lock. */
    static RolloutAction next(RolloutView view) {
        String holder = view.stableLabel(ReleaseLabels.RELEASE);
        if (view.canaryLives() || !holder.isEmpty()) {
            return taken(view, holder);
        }
        if (view.goal() instanceof RolloutGoal.Hold) {
            return new Wait("its turn", Duration.ZERO);
        }
        Optional<RolloutAction> ended = ended(view);
        if (ended.isPresent()) {
            return ended.get();
        }
        Optional<RolloutAction> changed = changed(view);
        if (changed.isPresent()) {
            return changed.get();
        }
        DeploymentEdit lock = labelled(view, ReleasePhase.FORWARD, view.stableSpec());
        if (view.goal() instanceof RolloutGoal.Pause pause) {
            lock.label(ReleaseLabels.PAUSED, pause.label());
        }
        return lock.write("take the lock on " + view.terms().app() + " for release "
                + view.terms().release());
    }

    /** The next action where this release has been before; empty if it has not. */
    private static Optional<RolloutAction> ended(RolloutView view) {
        boolean isNew = TemplateHash.same(
                view.stable().getSpec().getTemplate(), view.terms().template());
        if (halfway(view, isNew)) {
            return Optional.of(labelled(view, ReleasePhase.PROMOTE, view.stableSpec())
                    .label(ReleaseLabels.STEP, FinishStep.HANDOVER.label())
                    .writeLive("take the lock on " + view.terms().app() + " again: its hand-over is not finished"));
        }
        if (isNew) {
            return Optional.of(new Reached(
                    End.NEW,
                    view.terms().revert()
                            ? Message.plain(view.terms().app() + " runs the old version again")
                            : Message.of(
                                    "event.runs-new",
                                    "{0} runs the new version",
                                    view.terms().app())));
        }
        if (view.fresh().sets().stream().anyMatch(set -> Workloads.owns(view.stable(), set))) {
            return Optional.of(new Reached(
                    End.NEW, view.terms().app() + " was released; somebody changed its pod template since then"));
        }
        if (!(view.goal() instanceof RolloutGoal.Back)) {
            return Optional.empty();
        }
        return Optional.of(
                AutoscalerDecision.frozen(view)
                        ? labelled(view, ReleasePhase.BACK, view.stableSpec())
                                .write("take the lock on " + view.terms().app()
                                        + " again: its autoscaler is still frozen")
                        : new Reached(
                                End.OLD,
                                view.terms().app() + " runs the " + view.terms().version(false) + " version"));
    }

    /**
     * Whether somebody removed the lock in the middle of the hand-over, whatever template was written in that edit:
     * only we can finish the hand-over.
     */
    private static boolean halfway(RolloutView view, boolean isNew) {
        boolean parked = view.old().sets().stream().anyMatch(Workloads::isParked);
        boolean handed = isNew || view.fresh().sets().stream().anyMatch(set -> Workloads.owns(view.stable(), set));
        return parked || handed && (Workloads.paused(view.stable()) || AutoscalerDecision.frozen(view));
    }

    /** Stops if somebody changed the template since preflight: the release would undo that change. */
    private static Optional<RolloutAction> changed(RolloutView view) {
        String expects = view.terms().expects();
        if (expects.isEmpty()
                || expects.equals(TemplateHash.of(view.stable().getSpec().getTemplate()))) {
            return Optional.empty();
        }
        String deployment = "deployment/" + view.terms().app();
        return Optional.of(
                view.terms().revert()
                        ? new Stop(
                                "changed-after",
                                "somebody changed the pod template of " + deployment + " after it was released here, so"
                                        + " it is not rolled back. Put the released template back (kubectl rollout undo)"
                                        + " to let the release roll it back, or write the old one yourself")
                        : new Stop(
                                "changed-before",
                                "somebody changed the pod template of " + deployment + " after this release was"
                                        + " checked and before its turn;"
                                        + " the release would undo that."
                                        + " Put the template back to go"
                                        + " on, or roll back: the next"
                                        + " release is built on the"
                                        + " changed one"));
    }

    private static RolloutAction taken(RolloutView view, String holder) {
        if (!holder.isEmpty()) {
            if (view.goal() instanceof RolloutGoal.Back && !view.canaryLives()) {
                return new Reached(End.OLD, view.terms().app() + " was not touched by this release");
            }
            return view.goal() instanceof RolloutGoal.Hold
                    ? new Wait("its turn", Duration.ZERO)
                    : new Stop(
                            Stop.LOCKED,
                            "deployment/" + view.terms().app() + " is in release " + holder
                                    + ", which was interrupted. Run that release again to finish it, or roll it back"
                                    + " (grey rollback --app " + view.terms().namespace() + "/"
                                    + view.terms().app()
                                    + ", or on the page of its run)");
        }
        if (view.goal() instanceof RolloutGoal.Back) {
            int noted = Workloads.number(view.canary().orElseThrow(), ReleaseLabels.DESIRED, view.stableSpec());
            int desired = view.terms().surge() ? Math.max(noted, view.stableSpec()) : noted;
            // The canary's label says that the hand-over had begun: then we paused stable.
            DeploymentEdit lock = labelled(view, ReleasePhase.BACK, desired);
            return (Workloads.handingOver(view.canary().orElseThrow()) ? lock.paused(false) : lock)
                    .writeLive("take the lock on " + view.terms().app() + " again, to roll back");
        }
        return new Stop(
                "unlocked",
                "the labels of release " + view.terms().release() + " were taken off deployment/"
                        + view.terms().app() + ", as GitOps does when it writes the old spec back, while canary "
                        + view.terms().canaryName()
                        + " is still there. Stop whatever wrote that, then put the labels back or roll back");
    }

    private static DeploymentEdit labelled(RolloutView view, ReleasePhase phase, int desired) {
        RolloutTerms terms = view.terms();
        String template = TemplateHash.of(view.stable().getSpec().getTemplate());
        DeploymentEdit edit = DeploymentEdit.of(view.stable());
        // A user who removed an earlier lock by hand may have left these, and they would skip a check of this release.
        ReleaseLabels.OF_CHECKS.forEach(edit::without);
        return edit.label(ReleaseLabels.RELEASE, terms.release())
                .label(ReleaseLabels.TRACK, "stable")
                .label(ReleaseLabels.PHASE, phase.label())
                .label(ReleaseLabels.EPOCH, terms.epoch())
                .label(ReleaseLabels.MODE, terms.revert() ? "revert" : "release")
                .label(ReleaseLabels.PLAN, terms.planHash())
                .label(ReleaseLabels.TARGET, view.target())
                .label(ReleaseLabels.TEMPLATE, template)
                .label(ReleaseLabels.ORIGIN, template)
                .label(ReleaseLabels.CAPACITY, terms.capacity())
                .label(
                        ReleaseLabels.UNAVAILABLE,
                        EvictablePods.label(terms.surgeLimits().maxUnavailable()))
                .label(ReleaseLabels.DESIRED, desired)
                .label(ReleaseLabels.WROTE, view.stableSpec());
    }
}
