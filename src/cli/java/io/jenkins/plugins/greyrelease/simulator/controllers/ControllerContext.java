package io.jenkins.plugins.greyrelease.simulator.controllers;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;

/**
 * The state that the controllers of one process share.
 *
 * @param api the simulated API server
 * @param time virtual time
 * @param deployments the cache of Deployments
 * @param replicaSets the cache of ReplicaSets
 * @param pods the cache of pods
 */
public record ControllerContext(
        SimulatedApi api,
        Scheduler time,
        ControllerCache<Deployment> deployments,
        ControllerCache<ReplicaSet> replicaSets,
        ControllerCache<Pod> pods) {

    /** The current time as an API timestamp, with second precision. */
    public String now() {
        return ApiTimes.text(time.now());
    }
}
