package io.jenkins.plugins.greyrelease.release.state;

/**
 * Limits how far a release may go above and below the desired pod count, as in a rolling update. Each limit is a count,
 * or a percentage that is recalculated when the desired count changes.
 *
 * <p>A percentage rounds up for maxSurge and down for maxUnavailable (ResolveFenceposts in Kubernetes'
 * deployment_util.go). For example, with 10 pods and both limits at 25 %, there can be 3 extra pods and 2 unavailable
 * pods. If both resolve to 0, no pod could ever be replaced. Kubernetes then allows one unavailable pod; this class
 * allows one extra pod, because capacity takes priority.
 *
 * @param maxSurge such as {@code 2} or {@code 25%}
 * @param maxUnavailable such as {@code 2} or {@code 25%}
 */
public record SurgeLimits(String maxSurge, String maxUnavailable) {
    /**
     * The limits of a Deployment that cannot run two versions. No user can specify this maxSurge, so it is distinct
     * from a rolling update without surge, in which terminating pods overlap with new ones.
     */
    public static final SurgeLimits RECREATE = new SurgeLimits("none", "100%");

    /** Whether all pods are stopped before the first new pod starts. */
    public boolean recreates() {
        return equals(RECREATE);
    }

    /** Returns how many pods are allowed in addition to {@code desired}. */
    public int surge(int desired) {
        int surge = recreates() ? 0 : resolve(maxSurge, desired, true);
        return surge == 0 && unavailable(desired) == 0 ? 1 : surge;
    }

    /** Returns how many of the {@code desired} pods are allowed to be unavailable. */
    public int unavailable(int desired) {
        return resolve(maxUnavailable, desired, false);
    }

    /** Whether both limits resolve to 0 for this pod count, so that no pod could be replaced. */
    public boolean bothZero(int desired) {
        return desired > 0 && unavailable(desired) == 0 && resolve(maxSurge, desired, true) == 0;
    }

    /**
     * Returns maxUnavailable as a label value. A label value cannot contain a percent sign, so {@code 25%} becomes
     * {@code 25p}.
     */
    public String unavailableLabel() {
        return maxUnavailable.replace("%", "p");
    }

    private static int resolve(String amount, int total, boolean roundUp) {
        if (!amount.endsWith("%")) {
            return Integer.parseInt(amount);
        }
        long hundredths = (long) total * Integer.parseInt(amount.substring(0, amount.length() - 1));
        return (int) (roundUp ? (hundredths + 99) / 100 : hundredths / 100);
    }
}
