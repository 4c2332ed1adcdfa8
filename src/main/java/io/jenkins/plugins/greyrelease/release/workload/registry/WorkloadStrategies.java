package io.jenkins.plugins.greyrelease.release.workload.registry;

import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.release.workload.deployment.DeploymentStrategy;

/** The only class in the engine that references a concrete strategy. */
public final class WorkloadStrategies {
    /** The strategy for an app whose name does not specify a kind. */
    public static final WorkloadStrategy DEFAULT = new DeploymentStrategy();

    private WorkloadStrategies() {}
}
