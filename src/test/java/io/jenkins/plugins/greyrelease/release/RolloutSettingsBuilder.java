package io.jenkins.plugins.greyrelease.release;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import java.time.Duration;

/** Builds a copy of {@link RolloutSettings} with individual fields overridden. */
public final class RolloutSettingsBuilder {
    private final RolloutSettings base;
    private String release;
    private int epoch;
    private boolean revert;
    private PodTemplateSpec template;
    private boolean surge;
    private SurgeLimits surgeLimits;
    private Duration minReady;
    private Duration progressDeadline;
    private TrafficPolicy traffic;

    public RolloutSettingsBuilder(RolloutSettings base) {
        this.base = base;
        release = base.release();
        epoch = base.epoch();
        revert = base.revert();
        template = base.template();
        surge = base.surge();
        surgeLimits = base.surgeLimits();
        minReady = base.minReady();
        progressDeadline = base.progressDeadline();
        traffic = base.traffic();
    }

    public RolloutSettingsBuilder release(String value) {
        release = value;
        return this;
    }

    public RolloutSettingsBuilder epoch(int value) {
        epoch = value;
        return this;
    }

    public RolloutSettingsBuilder revertTo(PodTemplateSpec old) {
        revert = true;
        return template(old);
    }

    RolloutSettingsBuilder template(PodTemplateSpec value) {
        template = value;
        return this;
    }

    public RolloutSettingsBuilder surge(boolean value) {
        surge = value;
        return this;
    }

    public RolloutSettingsBuilder surgeLimits(String maxSurge, String maxUnavailable) {
        surgeLimits = new SurgeLimits(maxSurge, maxUnavailable);
        return this;
    }

    public RolloutSettingsBuilder minReady(Duration value) {
        minReady = value;
        return this;
    }

    public RolloutSettingsBuilder progressDeadline(Duration value) {
        progressDeadline = value;
        return this;
    }

    public RolloutSettingsBuilder traffic(TrafficPolicy value) {
        traffic = value;
        return this;
    }

    public RolloutSettings build() {
        return new RolloutSettings(
                base.app(),
                base.namespace(),
                release,
                epoch,
                revert,
                template,
                base.planHash(),
                surge,
                surgeLimits,
                minReady,
                base.maxReplicas(),
                base.expectedHash(),
                base.applied(),
                base.podLimits(),
                base.timing().withProgressDeadline(progressDeadline),
                base.failures(),
                traffic,
                WorkloadPolicy.DEFAULT,
                false);
    }
}
