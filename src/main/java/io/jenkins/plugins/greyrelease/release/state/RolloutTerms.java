package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;

/**
 * What was agreed for a release in one cluster when it began; does not change while it runs.
 *
 * @param app name of the stable Deployment
 * @param namespace where it lives
 * @param release id of the release
 * @param epoch of the holder
 * @param revert whether this rolls a cluster back in which the release had ended
 * @param template the new pod template, as the API server admitted it
 * @param planHash first 16 hex digits
 * @param surge whether the canary is extra and stable is left alone until the last batch
 * @param surgeLimits pods above and below the desired number at most
 * @param minReady how long a pod must be ready to count
 * @param maxReplicas the autoscaler's upper bound, {@link Integer#MAX_VALUE} without one
 * @param expects hash of the template that stable has when this release locks it, as preflight saw it or as it was
 *     released; empty: any. If it differs, somebody has changed it, and the release would undo that change
 * @param applied the names of the fields that its manifest has, see {@code LastApplied}; empty if it has none
 * @param podLimits as requested; {@code surge} and {@code surgeLimits} are the values resolved for this cluster
 * @param timing as requested; {@code minReady} is the value resolved for this cluster
 * @param failures what a failure or an abort leads to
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
        String expects,
        String applied,
        PodLimits podLimits,
        Timing timing,
        FailurePolicy failures,
        TrafficPolicy traffic) {

    /** Who drives a release: its id, and the number of its process. */
    public record Holder(String release, int epoch) {}

    /** How long pods may take until a slice has failed. */
    public Duration progressDeadline() {
        return timing.progressDeadline();
    }

    /** The value of {@link ReleaseLabels#CAPACITY}. */
    public String capacity() {
        return surge ? "surge" : "replace";
    }

    /**
     * {@code new} or {@code old}, for messages: in a cluster that is rolled back, the wanted template is the old one.
     *
     * @param wanted whether it is the one with {@link #template}
     */
    public Message version(boolean wanted) {
        return wanted == revert ? Message.of("status.old", "old") : Message.of("status.new", "new");
    }

    /** Name of the canary Deployment. */
    public String canaryName() {
        return app + "-" + release;
    }
}
