package io.jenkins.plugins.greyrelease.simulator.controllers.deployment;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import java.util.List;

/**
 * The ReplicaSets of a Deployment.
 *
 * @param newSet the ReplicaSet with the Deployment's template, or null
 * @param old all others, oldest first
 */
record Replicas(ReplicaSet newSet, List<ReplicaSet> old) {

    /** All ReplicaSets, with the new one last. */
    List<ReplicaSet> all() {
        return ReplicaSets.with(old, newSet);
    }
}
