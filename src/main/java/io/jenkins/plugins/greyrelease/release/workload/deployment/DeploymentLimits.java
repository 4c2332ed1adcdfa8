package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Determines the pod count limits of a release. Limits that the release does not specify are derived from the
 * Deployment's strategy.
 */
final class DeploymentLimits {
    private static final String DEFAULT = "25%";

    private DeploymentLimits() {}

    /** Combines the release's arguments with defaults from the Deployment and its autoscaler. */
    static Limits of(ReleaseSpec spec, Deployment stable, Autoscalers autoscaler) {
        int desired =
                stable.getSpec().getReplicas() == null ? 1 : stable.getSpec().getReplicas();
        boolean scaled = autoscaler instanceof Autoscalers.Scaler;
        boolean surge = spec.limits().capacity() == ReleaseSpec.Capacity.SURGE
                || spec.limits().capacity().isAutomatic()
                        && (scaled || spec.traffic().isApart());
        Integer ownMinReady = stable.getSpec().getMinReadySeconds();
        Duration minReady = spec.timing().minReady().orElse(Duration.ofSeconds(ownMinReady == null ? 0 : ownMinReady));
        int max = scaled ? ((Autoscalers.Scaler) autoscaler).max() : Integer.MAX_VALUE;
        boolean replaces =
                spec.isRollback() && RollbackCapacity.mustReplace(spec.limits(), spec.traffic(), desired, max);
        return new Limits(desired, surge && !replaces, surgeLimits(spec, stable), minReady, max);
    }

    /**
     * Returns maxSurge and maxUnavailable for a release. By default, maxSurge comes from the Deployment and
     * maxUnavailable is 0. The Deployment's maxUnavailable is used only if its maxSurge is 0. If maxSurge is not 0,
     * maxUnavailable is usually just the API server's default of 25 %, not a deliberate choice.
     *
     * <p>Example: with 4 pods, maxSurge 0 and maxUnavailable 25 %, the release removes one pod before it starts
     * another. With 3 pods, 25 % rounds down to 0, which would block the release. One pod is then allowed to be
     * unavailable, as in a rolling update.
     */
    static SurgeLimits surgeLimits(ReleaseSpec spec, Deployment stable) {
        String surge = spec.limits()
                .maxSurge()
                .orElseGet(() -> rollingUpdateValue(stable, RollingUpdateDeployment::getMaxSurge));
        if (!usesOwnMaxUnavailable(spec, stable)) {
            return new SurgeLimits(surge, spec.limits().maxUnavailable().orElse("0"));
        }
        Integer replicas = stable.getSpec().getReplicas();
        SurgeLimits own =
                new SurgeLimits(surge, rollingUpdateValue(stable, RollingUpdateDeployment::getMaxUnavailable));
        return own.unavailable(replicas == null ? 1 : replicas) > 0 ? own : new SurgeLimits(surge, "1");
    }

    /**
     * Whether the release uses the Deployment's maxUnavailable. That is the case if the Deployment's maxSurge is 0 and
     * the release specifies neither maxSurge nor maxUnavailable.
     */
    static boolean usesOwnMaxUnavailable(ReleaseSpec spec, Deployment stable) {
        return spec.limits().maxSurge().isEmpty()
                && spec.limits().maxUnavailable().isEmpty()
                && rollingUpdateValue(stable, RollingUpdateDeployment::getMaxSurge)
                        .matches("0+%?");
    }

    private static String rollingUpdateValue(Deployment stable, Function<RollingUpdateDeployment, IntOrString> amount) {
        return Optional.ofNullable(stable.getSpec().getStrategy())
                .map(strategy -> strategy.getRollingUpdate())
                .map(amount)
                .map(each -> each.getStrVal() != null ? each.getStrVal() : String.valueOf(each.getIntVal()))
                .orElse(DEFAULT);
    }
}
