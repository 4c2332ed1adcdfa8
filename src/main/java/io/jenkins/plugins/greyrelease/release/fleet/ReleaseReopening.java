package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.kube.Cluster;

/** Reopens the release when its set of clusters changes. */
interface ReleaseReopening {
    /** Called when a cluster that was unreachable at the start of the rollback becomes reachable. */
    void onReachable(String cluster);

    /**
     * Called for a command that excludes clusters.
     *
     * @param in the cluster with the command; its record lists the excluded clusters
     * @return whether the release is reopened, in which case it receives the same command again
     */
    boolean onExclusion(Cluster in, String commandLabel);
}
