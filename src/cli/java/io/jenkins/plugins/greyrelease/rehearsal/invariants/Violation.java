package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import java.time.Duration;

/**
 * A violation of an invariant.
 *
 * @param invariant the invariant's name
 * @param at virtual time since the start
 * @param message a human-readable description of the actual and the expected state
 */
public record Violation(String invariant, String cluster, Duration at, String message) {
    @Override
    public String toString() {
        return at.toMillis() / 1000.0 + " s, cluster " + cluster + ": " + invariant + ": " + message;
    }
}
