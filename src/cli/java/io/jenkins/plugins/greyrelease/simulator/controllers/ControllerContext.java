package io.jenkins.plugins.greyrelease.simulator.controllers;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;

/**
 * What the controllers of one process share.
 *
 * @param api the simulated server
 * @param time virtual time
 * @param deployments what the process knows of Deployments
 * @param replicaSets what it knows of ReplicaSets
 * @param pods what it knows of pods
 */
public record ControllerContext(
        SimulatedApi api,
        Scheduler time,
        ControllerCache<Deployment> deployments,
        ControllerCache<ReplicaSet> replicaSets,
        ControllerCache<Pod> pods) {

    /** Now, to the second, as the API writes times. */
    public String now() {
        return ApiTimes.text(time.now());
    }
}
