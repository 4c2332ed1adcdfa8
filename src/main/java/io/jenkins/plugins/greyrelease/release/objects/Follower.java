package io.jenkins.plugins.greyrelease.release.objects;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * A workload other than the app's own whose pod template a release changes. It goes through the app's batches.
 * Stored in the {@link Journal}.
 *
 * @param fields the change outside the pod template, which is written when the workload has its new pods
 * @param applied see {@link RolloutSettings#applied}
 */
public record Follower(
        ObjectChange fields,
        LabelSelector selector,
        PodTemplateSpec oldTemplate,
        PodTemplateSpec newTemplate,
        Limits limits,
        String applied) {
    /** The limits that preflight resolved for this workload. See {@link RolloutSettings}. */
    public record Limits(int desired, boolean surge, SurgeLimits surgeLimits, long minReadySeconds, int maxReplicas) {}

    public Follower {
        // A journal that names another kind counts as corrupted.
        kindOf(fields);
    }

    public String name() {
        return fields.name();
    }

    /** Returns the kind and name, such as {@code statefulset/db}. Workloads of different kinds can share a name. */
    public String named() {
        return fields.named();
    }

    public WorkloadKind kind() {
        return kindOf(fields);
    }

    private static WorkloadKind kindOf(ObjectChange fields) {
        return Stream.of(WorkloadKind.values())
                .filter(each -> each.title().equals(fields.kind().kind()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(fields.named() + " is not a workload"));
    }

    public Follower with(PodTemplateSpec template) {
        return new Follower(fields, selector, oldTemplate, template, limits, applied);
    }

    /** False for a workload that is only held while another tool applies the new version. */
    public boolean changes() {
        return !TemplateHash.same(oldTemplate, newTemplate);
    }

    /**
     * Returns the settings for releasing this workload. Routes are changed only for the app's own workload.
     *
     * @param revert whether the workload has finished and is now being rolled back
     */
    public RolloutSettings settings(RolloutSettings app, boolean revert) {
        return new RolloutSettings(
                name(),
                app.namespace(),
                app.release(),
                app.epoch(),
                revert,
                revert ? oldTemplate : newTemplate,
                app.planHash(),
                limits.surge(),
                limits.surgeLimits(),
                Duration.ofSeconds(limits.minReadySeconds()),
                limits.maxReplicas(),
                TemplateHash.of(revert ? newTemplate : oldTemplate),
                revert ? "" : applied,
                app.podLimits(),
                app.timing(),
                app.failures(),
                TrafficPolicy.DEFAULT,
                app.workload().with(kind()),
                revert || app.restores());
    }

    /**
     * Returns the number of new pods for a batch. It is the share that the app has reached, rounded down, but at least
     * one pod.
     */
    public static int batchSize(int desired, int appCanary, int appDesired) {
        long share = appDesired == 0 ? 0 : (long) desired * appCanary / appDesired;
        return (int) Math.min(desired, Math.max(1, share));
    }
}
