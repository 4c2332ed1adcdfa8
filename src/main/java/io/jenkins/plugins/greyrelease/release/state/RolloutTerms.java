package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;

/**
 * The settings of a release in one cluster, fixed when it starts.
 *
 * @param app name of the stable Deployment
 * @param release the release ID
 * @param epoch the epoch of the owning process
 * @param revert whether this rolls back a cluster in which the release had finished
 * @param template the new pod template, as the API server admitted it
 * @param planHash first 16 hex digits
 * @param surge whether the canary pods are additional and stable is unchanged until the last batch
 * @param surgeLimits the maximum number of pods above and below the desired count
 * @param minReady how long a pod must be ready before it counts
 * @param maxReplicas the autoscaler's upper bound, or {@link Integer#MAX_VALUE} without one
 * @param expectedHash the template hash that stable must have when this release locks it, as seen by preflight or as
 *     released; if empty, any. A mismatch means that another client made a change that the release would undo
 * @param applied the field names of the release's manifest, see {@code LastApplied}; empty without a manifest
 * @param podLimits as requested; {@code surge} and {@code surgeLimits} are the values resolved for this cluster
 * @param timing as requested; {@code minReady} is the value resolved for this cluster
 * @param failures the reaction to a failure or an abort
 * @param traffic which requests go to the new version
 */
public record RolloutTerms(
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
        TrafficPolicy traffic) {

    /** The owner of a release: the release ID and the epoch of its process. */
    public record Holder(String release, int epoch) {}

    /** How long pods may take before a slice fails. */
    public Duration progressDeadline() {
        return timing.progressDeadline();
    }

    /** The value of {@link ReleaseLabels#CAPACITY}. */
    public String capacity() {
        return surge ? "surge" : "replace";
    }

    /**
     * Returns {@code new} or {@code old}, for messages. In a cluster that is being reverted, the target template is the
     * old one.
     *
     * @param target whether to name the version with {@link #template}
     */
    public Message version(boolean target) {
        return target == revert ? Message.of("status.old", "old") : Message.of("status.new", "new");
    }

    /** Name of the canary Deployment. */
    public String canaryName() {
        return app + "-" + release;
    }
}
