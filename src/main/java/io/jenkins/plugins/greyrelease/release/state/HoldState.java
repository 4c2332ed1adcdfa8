package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Locale;

/**
 * The values of the label {@link ReleaseLabels#HOLD}. A held workload replaces no pods when its pod template changes.
 */
public enum HoldState {
    /** The workload is not held. */
    NONE,
    /** The deploy tool is allowed to change the pod template. */
    OPEN,
    /** The new pod template is known, and any further change is another client's. */
    SEALED,
    /** All held workloads run only new pods. The hand-over is completed even if a rollback is requested. */
    COMMITTED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static HoldState of(HasMetadata workload) {
        return switch (Workloads.label(workload, ReleaseLabels.HOLD)) {
            case "" -> NONE;
            case "open" -> OPEN;
            case "committed" -> COMMITTED;
            default -> SEALED;
        };
    }
}
