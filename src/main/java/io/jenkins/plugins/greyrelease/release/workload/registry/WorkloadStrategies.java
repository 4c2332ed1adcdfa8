package io.jenkins.plugins.greyrelease.release.workload.registry;

import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.release.workload.deployment.DeploymentStrategy;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceStrategy;

/**
 * Provides the available {@link WorkloadStrategy} implementations. No other class in the release engine references a
 * concrete strategy.
 */
public final class WorkloadStrategies {
    public static final Strategies ALL = kind -> switch (kind) {
        case DEPLOYMENT -> WorkloadStrategies.DEFAULT;
        case STATEFUL_SET -> InPlaceStrategy.STATEFUL_SET;
        case DAEMON_SET -> InPlaceStrategy.DAEMON_SET;
    };

    /** The strategy for an app whose name does not specify a kind. */
    public static final WorkloadStrategy DEFAULT = new DeploymentStrategy();

    private WorkloadStrategies() {}
}
