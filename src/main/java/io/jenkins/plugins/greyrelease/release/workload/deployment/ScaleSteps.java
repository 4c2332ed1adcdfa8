package io.jenkins.plugins.greyrelease.release.workload.deployment;

/**
 * Calculates how many pods a single write may add or remove. Pure arithmetic modelled on Kubernetes' rolling update
 * (pkg/controller/deployment/rolling.go), but over two Deployments instead of two ReplicaSets.
 */
public final class ScaleSteps {
    private ScaleSteps() {}

    /**
     * The number of pods to add to the growing Deployment.
     *
     * <p>Example: 10 desired and maxSurge 2 allow 12 in total. With 9 stable pods and 1 canary pod, and a target of 5,
     * 12 − (9 + 1) = 2 are added.
     *
     * @param current the replicas of the growing Deployment
     * @param target its target replicas
     * @param other the replicas of the other Deployment
     * @param ceiling the maximum for both together
     * @return 0 or more
     */
    public static int up(int current, int target, int other, int ceiling) {
        return Math.max(0, Math.min(target - current, ceiling - (current + other)));
    }

    /**
     * The number of pods to remove from the shrinking Deployment. Its remaining pods plus the other Deployment's
     * guaranteed available pods never fall below the floor. Its unavailable pods are not assumed to be the ones
     * removed, because they may become available before the write arrives.
     *
     * <p>Example: 10 desired and maxUnavailable 1 require 9 available. Stable has 8 with a target of 5, and 2 of 3
     * canary pods are available. Stable keeps 9 − 2 = 7, so 1 is removed. If the canary had 9 available, all 8 could be
     * removed.
     *
     * @param current the replicas of the shrinking Deployment
     * @param target its target replicas
     * @param other the pods of the other Deployment that are guaranteed to be available
     * @param floor the minimum number of available pods
     * @return 0 or more
     */
    public static int down(int current, int target, int other, int floor) {
        return Math.max(0, current - Math.max(target, floor - other));
    }

    /**
     * The number of available pods that are guaranteed to remain once the controller has applied {@code spec}. Surplus
     * pods are about to be deleted, and all of them may be available ones.
     *
     * <p>Example: stable was scaled from 10 to 9, but all ten pods still exist and are available. The result is 9.
     *
     * @param available the currently available pods
     * @param active the existing pods
     * @param spec the requested replicas
     */
    static int certain(int available, int active, int spec) {
        return Math.max(0, available - Math.max(0, active - spec));
    }

    /**
     * The number of pods to add to a canary in surge mode, such that at most {@code maxSurge} pods are starting at a
     * time.
     *
     * <p>Example: 3 of 4 canary pods are available, the target is 10, and maxSurge is 3, so 3 − (4 − 3) = 2 are added.
     * A maxSurge of 0 counts as 1, because surge mode needs extra pods.
     */
    public static int extra(int current, int target, int serving, int maxSurge) {
        int starting = Math.max(0, current - serving);
        return Math.max(0, Math.min(target - current, Math.max(1, maxSurge) - starting));
    }

    /**
     * The number of stable pods to remove per step at the end, when the canary alone can carry the load. The step is
     * large enough to be quick, and small enough for connections to move gradually.
     *
     * <p>Example: 20 pods, maxSurge 5 and maxUnavailable 0 give 5 per step.
     */
    public static int drain(int current, int maxSurge, int maxUnavailable) {
        return Math.min(current, Math.max(1, Math.max(maxSurge, maxUnavailable)));
    }
}
