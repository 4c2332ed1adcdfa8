package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.Optional;

/** Restores capacity. This comes before everything else. */
final class CapacityDecision {
    private CapacityDecision() {}

    /**
     * Scales stable up to the pods that the canary does not serve. Stable pods that are starting count as there.
     *
     * <p>10 wanted, maxUnavailable 0, stable 6, canary 4 of which 3 serve: stable goes to 10 − 3 = 7.
     */
    static Optional<RolloutAction> restore(DeploymentView view) {
        int wanted = Math.min(view.desired(), view.floor() - view.fresh().available());
        return raise(view, wanted, "the canary serves only " + view.fresh().available());
    }

    /** As {@link #restore}, and makes sure that both sides together have the desired number of pods. */
    static Optional<RolloutAction> whole(DeploymentView view) {
        Optional<RolloutAction> restored = restore(view);
        return restored.isPresent()
                ? restored
                : raise(view, view.desired() - view.canarySpec(), CountText.of(view.desired(), "pod") + " are wanted");
    }

    private static Optional<RolloutAction> raise(DeploymentView view, int wanted, String because) {
        if (view.stableSpec() >= wanted) {
            return Optional.empty();
        }
        return Optional.of(DeploymentEdit.of(view.stable())
                .replicas(wanted)
                .write("scale stable " + view.terms().app() + " from " + view.stableSpec() + " to " + wanted + ": "
                        + because));
    }
}
