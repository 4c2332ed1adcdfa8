package io.jenkins.plugins.greyrelease.release.workload.deployment;

/**
 * How many pods a single write may add or take. Pure arithmetic in the manner of Kubernetes' rolling update
 * (pkg/controller/deployment/rolling.go), over two Deployments instead of two ReplicaSets.
 */
public final class ScaleSteps {
    private ScaleSteps() {}

    /**
     * Pods to add to a side that grows.
     *
     * <p>10 wanted, maxSurge 2, so at most 12 together; stable 9 and canary 1, which shall be 5: 12 − (9 + 1) = 2 are
     * added.
     *
     * @param current pods of the side that grows
     * @param target pods it shall have
     * @param other pods of the other side
     * @param ceiling pods both may have together
     * @return 0 or more
     */
    public static int up(int current, int target, int other, int ceiling) {
        return Math.max(0, Math.min(target - current, ceiling - (current + other)));
    }

    /**
     * Pods to take from a side that shrinks. The pods that it keeps and those that certainly serve on the other side
     * are together never less than the floor. Its own pods that do not serve now are not counted as the ones that go:
     * they may serve when the write arrives.
     *
     * <p>10 wanted, maxUnavailable 1, so at least 9 available; stable 8 and shall be 5, canary 3 of which 2 serve:
     * stable keeps 9 − 2 = 7, 1 is taken. Where all 9 serve on the other side, all 8 may go.
     *
     * @param current pods asked for on the side that shrinks
     * @param target pods it shall have
     * @param other pods of the other side that are certain to serve
     * @param floor available pods that must remain
     * @return 0 or more
     */
    public static int down(int current, int target, int other, int floor) {
        return Math.max(0, current - Math.max(target, floor - other));
    }

    /**
     * Available pods that are certain to remain once the controller has carried out {@code spec}: pods beyond it are
     * about to be deleted, and all of those may be available ones.
     *
     * <p>Stable was scaled from 10 to 9, but its ten pods are all still there and available: 9 count.
     *
     * @param available pods that count now
     * @param active pods that are there
     * @param spec pods asked for
     */
    static int certain(int available, int active, int spec) {
        return Math.max(0, available - Math.max(0, active - spec));
    }

    /**
     * Pods to add to a canary that is extra: never more than {@code maxSurge} that do not serve yet.
     *
     * <p>Canary 4 of which 3 serve, to become 10, maxSurge 3: 3 − (4 − 3) = 2 are added. maxSurge 0 counts as 1: extra
     * pods are what surge is about.
     */
    public static int extra(int current, int target, int serving, int maxSurge) {
        int starting = Math.max(0, current - serving);
        return Math.max(0, Math.min(target - current, Math.max(1, maxSurge) - starting));
    }

    /**
     * Pods the stable side loses at a time at the end, when the canary alone carries the load: enough to be quick, few
     * enough that connections move over gently.
     *
     * <p>20 pods, maxSurge 5, maxUnavailable 0: 5 at a time.
     */
    public static int drain(int current, int maxSurge, int maxUnavailable) {
        return Math.min(current, Math.max(1, Math.max(maxSurge, maxUnavailable)));
    }
}
