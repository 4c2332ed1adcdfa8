package io.jenkins.plugins.greyrelease.release.state;

import java.util.Locale;

/** The last steps of a release in one cluster: values of the label {@link ReleaseLabels#STEP}. */
public enum FinishStep {
    /** The final steps have not started. */
    NONE,
    /** The canary has all pods and stable is scaled to zero. The release can still roll back. */
    DRAIN,
    /** The canary's ReplicaSet is handed over to stable. No rollback from here until the hand-over has ended. */
    HANDOVER,
    /**
     * The hand-over did not work: the stable Deployment rolls out the new template itself. No rollback until that has
     * ended.
     */
    ROLL,
    /**
     * Stable runs the new template, and the release has unpaused it. The autoscaler and the labels remain to be
     * restored.
     */
    DONE;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Reads a label's value; an unknown one is {@link #NONE}. */
    public static FinishStep of(String label) {
        for (FinishStep step : values()) {
            if (step.label().equals(label)) {
                return step;
            }
        }
        return NONE;
    }
}
