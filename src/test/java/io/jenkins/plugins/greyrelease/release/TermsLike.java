package io.jenkins.plugins.greyrelease.release;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.state.RolloutTerms;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import java.time.Duration;

/** Builds a copy of {@link RolloutTerms} with individual fields overridden. */
public final class TermsLike {
    private final RolloutTerms base;
    private String release;
    private int epoch;
    private boolean revert;
    private PodTemplateSpec template;
    private boolean surge;
    private SurgeLimits surgeLimits;
    private Duration minReady;
    private Duration progressDeadline;
    private TrafficPolicy traffic;

    public TermsLike(RolloutTerms base) {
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

    public TermsLike release(String value) {
        release = value;
        return this;
    }

    public TermsLike epoch(int value) {
        epoch = value;
        return this;
    }

    public TermsLike revertTo(PodTemplateSpec old) {
        revert = true;
        return template(old);
    }

    TermsLike template(PodTemplateSpec value) {
        template = value;
        return this;
    }

    public TermsLike surge(boolean value) {
        surge = value;
        return this;
    }

    public TermsLike surgeLimits(String maxSurge, String maxUnavailable) {
        surgeLimits = new SurgeLimits(maxSurge, maxUnavailable);
        return this;
    }

    public TermsLike minReady(Duration value) {
        minReady = value;
        return this;
    }

    public TermsLike progressDeadline(Duration value) {
        progressDeadline = value;
        return this;
    }

    public TermsLike traffic(TrafficPolicy value) {
        traffic = value;
        return this;
    }

    public RolloutTerms build() {
        return new RolloutTerms(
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
                traffic);
    }
}
