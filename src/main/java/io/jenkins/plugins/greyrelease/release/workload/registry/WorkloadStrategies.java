package io.jenkins.plugins.greyrelease.release.workload.registry;

import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.release.workload.deployment.DeploymentStrategy;

/** The only place in the engine that names a strategy. */
public final class WorkloadStrategies {
    /** For an app whose name does not state a kind. */
    public static final WorkloadStrategy DEFAULT = new DeploymentStrategy();

    private WorkloadStrategies() {}
}
