package io.jenkins.plugins.greyrelease.release.held;

import java.time.Duration;

/**
 * What this process knows about the command that the cluster's label names.
 *
 * @param failure the error message, or an empty string
 * @param age the time since the label, the progress or the direction of the release last changed
 * @param hasApplied whether this process has ever started the apply command in the cluster
 * @param isOtherRunning whether a command might be running for another cluster of the release
 */
public record CommandResult(
        CommandState.Progress progress, String failure, Duration age, boolean hasApplied, boolean isOtherRunning) {}
