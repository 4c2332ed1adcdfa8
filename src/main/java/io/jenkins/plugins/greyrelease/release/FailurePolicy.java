package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;

/**
 * What a release does when something fails or somebody stops it.
 *
 * @param onFailure what a failed check or failing pods lead to
 * @param onAbort what an abort leads to, never {@code CONTINUE}
 * @param maxFailedClusters how many clusters {@code CONTINUE} may leave behind; 0 with the others
 */
public record FailurePolicy(OnFailure onFailure, OnFailure onAbort, int maxFailedClusters) {
    /** What holds if nothing is said. */
    public static final FailurePolicy DEFAULT = new FailurePolicy(OnFailure.ROLLBACK, OnFailure.ROLLBACK, 0);

    /** The same with other reactions. */
    public FailurePolicy with(OnFailure failure, OnFailure abort, int failedClusters) {
        return new FailurePolicy(failure, abort, failedClusters);
    }
}
