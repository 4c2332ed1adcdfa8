package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.decide.AutoscalerDecision;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;

/**
 * Chooses the capacity mode for returning to an earlier version. In surge mode, the canary waits while the app is at
 * its autoscaler's maximum. A rollback must not wait, because the bad version may be what keeps the load high. If the
 * maximum has no room for both versions, the rollback therefore replaces the pods.
 */
final class RollbackCapacity {
    private RollbackCapacity() {}

    /**
     * Whether a rollback of this many pods uses replace mode although a release would use surge mode. Weights do not
     * apply to a rollback, but a blue-green switch needs all pods of both versions.
     */
    static boolean mustReplace(PodLimits limits, TrafficPolicy traffic, int pods, int maxReplicas) {
        return limits.capacity().isAutomatic() && !traffic.switches() && 2L * pods > maxReplicas;
    }

    /**
     * Whether the rollback of a finished cluster uses replace mode although its release used surge mode. The choice is
     * made when the rollback locks the app, and is then read from the lock.
     */
    static boolean revertReplaces(DeploymentView view) {
        var settings = view.settings();
        if (!settings.revert() || !settings.surge()) {
            return false;
        }
        Deployment stable = view.stable();
        if (settings.release().equals(Workloads.label(stable, ReleaseLabels.RELEASE))) {
            return Workloads.isLockedForReplace(stable);
        }
        // If another client has removed the lock, the stable Deployment might already be scaled down.
        return AutoscalerDecision.frozen(view)
                || mustReplace(
                        settings.podLimits(), settings.traffic(), view.stableSpec(), AutoscalerDecision.max(view));
    }
}
