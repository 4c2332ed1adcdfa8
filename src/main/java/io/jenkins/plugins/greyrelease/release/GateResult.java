package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;

/**
 * The measurements and the verdict of a gate in the check of a batch. Runs store the result as JSON, so never rename a
 * component or a constant.
 *
 * @param newVersion the measurements of the new version; empty if nothing was measured
 * @param oldVersion the measurements of the old version; empty if nothing was measured
 * @param reason explains a verdict that the measurements do not explain; otherwise empty
 */
public record GateResult(Gate gate, State state, Message newVersion, Message oldVersion, String reason) {
    /**
     * Identifies a gate.
     *
     * @param step the step's name
     * @param subject what the gate measures
     * @param batch counted from 1
     */
    public record Gate(String step, Message subject, String app, List<String> clusters, int batch) {
        public Gate {
            clusters = List.copyOf(clusters);
        }
    }

    /** The state of a gate. */
    public enum State {
        MEASURING,
        PASSED,
        /** The gate could not tell whether the new version is good. */
        INCONCLUSIVE,
        FAILED,
        /** The gate ended without a verdict. */
        STOPPED
    }
}
