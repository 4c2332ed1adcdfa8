package io.jenkins.plugins.greyrelease.rehearsal.trace;

import java.time.Duration;

/**
 * A violated invariant, which indicates a bug in Grey Release itself.
 *
 * @param at virtual time since the start
 * @param cluster the affected cluster, or null for the fleet
 * @param invariant the invariant's name
 * @param text describes the observed state
 */
public record RecordedViolation(Duration at, String cluster, String invariant, String text) {}
