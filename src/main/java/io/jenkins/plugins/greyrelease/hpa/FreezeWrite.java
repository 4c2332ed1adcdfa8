package io.jenkins.plugins.greyrelease.hpa;

import io.jenkins.plugins.greyrelease.kube.Patch;
import java.util.List;

/** The action that freezes or thaws an autoscaler. */
public sealed interface FreezeWrite {

    /**
     * Apply a single patch.
     *
     * @param patch a merge patch with the resourceVersion that was read; on CONFLICT, read the autoscaler again
     * @param kept human-readable descriptions of other clients' changes that the patch preserves; empty if there are
     *     none
     */
    record Write(Patch patch, List<String> kept) implements FreezeWrite {
        public Write {
            kept = List.copyOf(kept);
        }
    }

    /** The autoscaler is already in the requested state. */
    record Nothing() implements FreezeWrite {}

    /** The operation is not allowed; {@code reason} explains why and what the user can do. */
    record Refuse(String reason) implements FreezeWrite {}
}
