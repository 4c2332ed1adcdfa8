package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.time.Duration;
import java.util.Optional;

/**
 * Hands the canary's ReplicaSet over to a held Deployment. A GitOps controller would revert any change to that
 * Deployment's replica count. The old ReplicaSet is therefore parked with its pods, and is scaled down directly.
 */
record HeldHandOver(DeploymentView view) {

    /** Returns the next action until only new pods run. Up to that point, the hand-over can be abandoned. */
    RolloutAction prepare() {
        if (!view.hasLiveCanary()) {
            return abandon();
        }
        return restoreCapacity()
                .or(() -> HandOverDecision.prepare(view, view.canary().orElseThrow()))
                .or(() -> HandOverDecision.ready(view, view.canary().orElseThrow()))
                .or(this::park)
                .or(this::drain)
                .orElseGet(() -> new RolloutAction.Reached(
                        RolloutAction.End.BATCH, view.settings().app() + " runs only the canary's pods"));
    }

    /** Returns the next action until the canary is deleted. {@link AdoptionDecision} does the rest. */
    RolloutAction complete() {
        Deployment canary = view.canary().orElseThrow();
        return ExternalEditDecision.absorbScale(view)
                .or(() -> HandOverDecision.prepare(view, canary))
                .or(() -> HandOverDecision.writeReplicas(view))
                .or(() -> HandOverDecision.ready(view, canary))
                .orElseGet(() -> HandOverDecision.deleteCanary(view, canary));
    }

    Optional<RolloutAction> restoreCapacity() {
        Optional<ReplicaSet> parked = DeploymentHold.origin(view).filter(Workloads::isParked);
        int needed = view.floor() - view.newPods().available();
        // If the app was scaled up, the canary provides the additional pods.
        int limit = Workloads.number(view.stable(), ReleaseLabels.SETTLED, view.desired())
                - view.newPods().available();
        int pods = Math.min(needed, limit);
        return parked.isEmpty()
                ? CapacityDecision.restore(view)
                : parked.filter(set -> isOrphan(set) && Workloads.replicas(set) < pods)
                        .map(set -> ReplicaSetWrites.scale(
                                set,
                                pods,
                                "the canary has only "
                                        + CountText.of(view.newPods().available(), "pod") + " serving"));
    }

    /** Parks the running ReplicaSet last. If another one remained, Kubernetes would scale that one up. */
    private Optional<RolloutAction> park() {
        return HandOverDecision.park(view, set -> Workloads.replicas(set) == 0)
                .or(() -> HandOverDecision.park(view, set -> true));
    }

    private Optional<RolloutAction> drain() {
        if (view.oldPods().gone() && view.newPods().available() >= view.floor()) {
            return Optional.empty();
        }
        int current = view.oldPods().spec();
        int slice = ScaleSteps.drain(current, view.maxSurge(), view.maxUnavailable());
        int down = view.oldPods().active() > current
                ? 0
                : ScaleSteps.down(current, current - slice, view.newCertain(), view.podsToKeep());
        String serving = "canary " + view.settings().canaryName() + " has "
                + CountText.of(view.newPods().available(), "pod") + " serving";
        return CanaryHealth.failing(view)
                .or(() -> DeploymentHold.origin(view)
                        .filter(set -> down > 0)
                        .map(set -> ReplicaSetWrites.scale(set, current - down, serving)))
                .or(() -> Optional.of(PromotionDecision.awaitLastPods(view)));
    }

    /** Gives the old ReplicaSet back to the Deployment. The other parked ReplicaSets follow when the canary is gone. */
    RolloutAction abandon() {
        Optional<ReplicaSet> parked = DeploymentHold.origin(view).filter(Workloads::isParked);
        if (parked.isEmpty()) {
            return view.edit()
                    .without(ReleaseLabels.STEP)
                    .eventKind(ReleaseEvent.Kind.HANDOVER)
                    .writeLive("abandoning the hand-over of the new pods to Deployment "
                            + view.settings().app());
        }
        ReplicaSet set = parked.get();
        int pods = Math.min(view.desired(), Workloads.replicas(set));
        if (view.stableSpec() < pods) {
            return DeploymentEdit.of(view.stable())
                    .replicas(pods)
                    .writeLive("setting Deployment " + view.settings().app() + " to the "
                            + CountText.of(pods, "replica") + " of its old ReplicaSet");
        }
        return isOrphan(set) && WorkloadFields.isObserved(view.stable())
                ? ReplicaSetWrites.reattach(set, view.stable())
                : new RolloutAction.Wait("the Deployment controller to observe the latest changes", Duration.ZERO);
    }

    private boolean isOrphan(ReplicaSet set) {
        return !Workloads.owns(view.stable(), set);
    }
}
