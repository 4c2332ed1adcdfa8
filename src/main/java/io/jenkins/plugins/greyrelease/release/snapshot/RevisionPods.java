package io.jenkins.plugins.greyrelease.release.snapshot;

import java.util.Optional;

/** The pods of one version. Terminating and terminated pods never count. */
public interface RevisionPods {
    int ready();

    /** Pods that have been ready for long enough and receive requests. */
    int available();

    /**
     * The value of the revision label by which a Service should select these pods; empty if there is none yet.
     *
     * @param current the value that the Service has now
     */
    Optional<String> hash(Optional<String> current);
}
