package io.jenkins.plugins.greyrelease.kube.fleet;

import io.jenkins.plugins.greyrelease.kube.Cluster;

/** A cluster's configuration together with its client. */
public record FleetMember(ClusterSpec spec, Cluster cluster) {

    public String name() {
        return spec.name();
    }

    /** Whether a release may change things in this namespace. */
    public boolean allows(String namespace) {
        return spec.allows(namespace);
    }
}
