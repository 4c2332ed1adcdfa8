package io.jenkins.plugins.greyrelease.hpa;

import java.util.List;

/** Whether a release has frozen an autoscaler, and whether another client has changed it since. */
public sealed interface FreezeState {

    /** The autoscaler is not frozen. */
    record Free() implements FreezeState {}

    /** Frozen by {@code release}, and unchanged since. */
    record Frozen(String release) implements FreezeState {}

    /**
     * Frozen by {@code release}, but changed by another client since.
     *
     * @param changes a human-readable description of each change
     */
    record Edited(String release, List<String> changes) implements FreezeState {
        public Edited {
            changes = List.copyOf(changes);
        }
    }

    /** The annotation with the original values exists but cannot be parsed. */
    record Unreadable(String reason) implements FreezeState {}
}
