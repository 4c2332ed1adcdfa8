package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.step.StopCauses;
import java.util.Collection;
import java.util.stream.Collectors;
import jenkins.model.CauseOfInterruption;
import jenkins.model.CauseOfInterruption.UserInterruption;

/** Describes the cause of a run's interruption, for use after "stopped by". */
public final class InterruptionCauses {
    private InterruptionCauses() {}

    /**
     * Returns a user ID, or a noun phrase for any other cause.
     *
     * @param fallback the text to return if there is no cause
     */
    public static String words(Collection<CauseOfInterruption> causes, String fallback) {
        return causes.isEmpty()
                ? fallback
                : causes.stream().map(InterruptionCauses::words).collect(Collectors.joining(", "));
    }

    /** Describes the causes as a full sentence. */
    public static String sentence(Collection<CauseOfInterruption> causes, String fallback) {
        return causes.isEmpty()
                ? fallback
                : causes.stream()
                        .map(cause -> cause instanceof UserInterruption user
                                ? user.getUserId() + " aborted the run"
                                : cause.getShortDescription())
                        .collect(Collectors.joining(", "));
    }

    private static String words(CauseOfInterruption cause) {
        if (cause instanceof UserInterruption user) {
            return user.getUserId();
        }
        String description = String.valueOf(cause.getShortDescription());
        return StopCauses.noun(description).orElse("Jenkins (" + description + ")");
    }
}
