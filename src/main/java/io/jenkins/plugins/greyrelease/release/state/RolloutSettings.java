package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;

/**
 * The settings of a release in one cluster, which are fixed when the release starts.
 *
 * @param app name of the app's workload
 * @param release the release ID
 * @param epoch the ownership counter of the owning process; see {@link ReleaseLabels#EPOCH}
 * @param revert whether the release had finished in this cluster and is now being rolled back
 * @param template the new pod template, as the API server admitted it
 * @param planHash the first 16 hex digits of the plan hash
 * @param surge whether the canary pods run in addition to the stable pods, so that the stable Deployment keeps its size
 *     until the last batch
 * @param surgeLimits the maximum number of pods above and below the desired count
 * @param minReady how long a pod must be ready before it counts as available
 * @param maxReplicas the autoscaler's upper bound, or {@link Integer#MAX_VALUE} if the app has no autoscaler
 * @param expectedHash the template hash that the stable Deployment must have when this release locks it; if empty, any
 *     hash is accepted. It is the hash that preflight saw or, for a revert, the hash that was released. A mismatch
 *     means that another client made a change that the release would overwrite
 * @param applied the field names of the release's manifest, see {@code LastApplied}; empty without a manifest
 * @param podLimits the requested limits on the number of pods; {@code surge} and {@code surgeLimits} are the values
 *     resolved for this cluster
 * @param timing the requested wait times; {@code minReady} is the value resolved for this cluster
 * @param failures the reaction to a failure or an abort
 * @param traffic which requests go to the new version
 * @param restores whether {@code template} has run before, as in a revert or a {@code rollback} step
 */
public record RolloutSettings(
        String app,
        String namespace,
        String release,
        int epoch,
        boolean revert,
        PodTemplateSpec template,
        String planHash,
        boolean surge,
        SurgeLimits surgeLimits,
        Duration minReady,
        int maxReplicas,
        String expectedHash,
        String applied,
        PodLimits podLimits,
        Timing timing,
        FailurePolicy failures,
        TrafficPolicy traffic,
        WorkloadPolicy workload,
        boolean restores) {

    /** The owner of a release: the release ID and the epoch of its process. */
    public record Holder(String release, int epoch) {}

    /** Returns how long the release waits for pods to make progress before the batch fails. */
    public Duration progressDeadline() {
        return timing.progressDeadline();
    }

    public RolloutSettings withoutSurge() {
        return new RolloutSettings(
                app,
                namespace,
                release,
                epoch,
                revert,
                template,
                planHash,
                false,
                surgeLimits,
                minReady,
                maxReplicas,
                expectedHash,
                applied,
                podLimits,
                timing,
                failures,
                traffic,
                workload,
                restores);
    }

    /** The value of {@link ReleaseLabels#CAPACITY}. */
    public String capacity() {
        if (surgeLimits.recreates()) {
            return ReleaseLabels.CAPACITY_RECREATE;
        }
        return workload.kind().updatesInPlace() ? ReleaseLabels.IN_PLACE : surge ? "surge" : "replace";
    }

    /**
     * Returns the word {@code new} or {@code old} for use in messages. When a finished cluster is rolled back, the
     * target template is the old version.
     *
     * @param target true to name the version that has {@link #template}, false to name the other version
     */
    public Message version(boolean target) {
        return target == revert ? Message.of("status.old", "old") : Message.of("status.new", "new");
    }

    /** Names the workload in messages, for example {@code Deployment cart}. */
    public String title() {
        return workload.kind().title() + " " + app;
    }

    /** Name of the canary Deployment. */
    public String canaryName() {
        return app + "-" + release;
    }
}
