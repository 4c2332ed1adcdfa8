package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleasePhase;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.Optional;

/** Rolls back a Deployment that {@link RecreateDecision} releases, and that has not finished. */
record RecreateRollback(DeploymentView view) {

    RolloutAction next() {
        ReleasePhase phase = view.rollbackPhase(view.goal());
        if (!view.phaseIs(phase)) {
            return view.edit()
                    .label(ReleaseLabels.PHASE, phase.label())
                    .without(ReleaseLabels.PAUSED)
                    .write("rolling back release " + view.settings().release() + " of "
                            + view.settings().app());
        }
        return (RecreateDecision.hasStarted(view) ? pods() : Optional.<RolloutAction>empty())
                .or(new RecreateHistory(view)::discard)
                .orElseGet(this::unlock);
    }

    private PodTemplateSpec template() {
        return view.stable().getSpec().getTemplate();
    }

    private boolean hasTemplateOf(String label) {
        return TemplateHash.matches(view.stableLabel(label), template());
    }

    private boolean isHeld() {
        return view.isHeld() && Workloads.paused(view.stable());
    }

    /** Whether another client's template is in effect. Under a hold, the template does not decide what runs. */
    private boolean isForeign() {
        return !isHeld() && !hasTemplateOf(ReleaseLabels.ORIGIN) && !hasTemplateOf(ReleaseLabels.TARGET);
    }

    private Optional<RolloutAction> pods() {
        Replacement replacement = new Replacement(view);
        boolean isReturning =
                replacement.isInProgress() && hasTemplateOf(ReleaseLabels.ORIGIN) && !Workloads.paused(view.stable());
        if (isForeign() && stillHasNewImages()) {
            return Optional.of(
                    new Stop(
                            "edited",
                            "cannot roll back " + Workloads.named(view.stable())
                                    + ", because another client has modified its new pod template. Undo that change (kubectl rollout undo) so that the rollback can continue, or apply the old template"));
        }
        if (isReturning || isForeign()) {
            return replacement.isInProgress() ? Optional.of(awaitTermination(replacement)) : Optional.empty();
        }
        boolean runsOld = !replacement.isInProgress()
                && (isHeld() || hasTemplateOf(ReleaseLabels.ORIGIN))
                && !replacement.runsOtherThan(view.stableLabel(ReleaseLabels.ORIGIN));
        return runsOld ? awaitOldPods() : Optional.of(replace(replacement));
    }

    /** After {@code kubectl rollout restart}, for example, keeping the other template would keep the bad version. */
    private boolean stillHasNewImages() {
        return new Replacement(view)
                .sets(view.stableLabel(ReleaseLabels.TARGET)).stream()
                        .anyMatch(set -> PodImages.same(set.getSpec().getTemplate(), template()));
    }

    private RolloutAction replace(Replacement replacement) {
        // Kubernetes could otherwise start the old pods before it notices new pods that it has just requested.
        if (!replacement.isObserved() && view.untilDeadline().compareTo(Duration.ZERO) > 0) {
            return new Wait(
                    "Kubernetes to observe the latest change to " + Workloads.named(view.stable()),
                    view.untilDeadline());
        }
        return Optional.of(template())
                .filter(any -> hasTemplateOf(ReleaseLabels.ORIGIN))
                .or(() -> DeploymentHold.origin(view)
                        .map(set -> TemplateHash.withoutHash(set.getSpec().getTemplate())))
                .<RolloutAction>map(old -> replacement.start(old).writeLive(RecreateDecision.downtime(view, false)))
                .orElseGet(
                        () -> new Stop(
                                "no-template",
                                "cannot roll back " + Workloads.named(view.stable())
                                        + ", because the ReplicaSet of its old version was deleted. Apply the old pod template so that the rollback can continue"));
    }

    private RolloutAction awaitTermination(Replacement replacement) {
        return view.untilDeadline().compareTo(Duration.ZERO) > 0
                ? new Wait(replacement.awaited(), view.untilDeadline())
                : new Stop(
                        "stuck",
                        "the rollback is still waiting for " + replacement.awaited()
                                + ". No other pod can start before that. Check the nodes of the terminating pods. The rollback resumes when those pods are gone");
    }

    /** After the progress deadline, the release can do nothing more to make the old pods available. */
    private Optional<RolloutAction> awaitOldPods() {
        int serving = view.oldPods().available();
        return serving >= view.desired() || view.untilDeadline().compareTo(Duration.ZERO) <= 0
                ? Optional.empty()
                : Optional.of(new Wait(RecreateDecision.toServe(view, serving), view.untilDeadline()));
    }

    private RolloutAction unlock() {
        RolloutAction action = CleanupDecision.before(view)
                .orElseGet(() -> isForeign()
                        ? view.edit()
                                .clean()
                                .eventKind(ReleaseEvent.Kind.WARNING)
                                .writeLive(Workloads.named(view.stable())
                                        + " keeps the pod template that another client gave it")
                        : CleanupDecision.next(view));
        return view.isHeld() ? new HeldDecision(view).lifting(action) : action;
    }
}
