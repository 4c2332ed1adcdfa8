package io.jenkins.plugins.greyrelease.simulator.controllers.daemonset;

/** A property of a node with regard to one DaemonSet. The controller counts and selects nodes by these traits. */
enum NodeTrait {
    /** The node should run a pod. */
    DESIRED,
    /** The node should run a pod and has one. The next three traits describe the oldest such pod. */
    SCHEDULED,
    READY,
    AVAILABLE,
    UPDATED,
    /** The node has a pod but would not get a new one. */
    MISSCHEDULED,
    /** The node lacks its pod, or has a pod that must be deleted. */
    NEEDS_REPAIR,
    /** The node counts against maxUnavailable, or against maxSurge if the DaemonSet surges. */
    IN_PROGRESS,
    /** The node has only an outdated pod, which is available. Its update must wait for a free slot. */
    OUTDATED,
    /** The node has only an outdated pod, which is unavailable. Its update does not wait for a free slot. */
    OUTDATED_UNAVAILABLE
}
