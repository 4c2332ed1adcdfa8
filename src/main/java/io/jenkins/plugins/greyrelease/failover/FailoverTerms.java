package io.jenkins.plugins.greyrelease.failover;

import java.time.Duration;

/**
 * The options of a failover.
 *
 * @param back whether the apps return to their home clusters
 * @param partly whether to move the apps that can move even if others cannot
 * @param dryRun whether to stop after making the plan
 * @param note whether to record only the pod counts, for later use when a cluster is unreachable
 * @param hold how long an app runs in both clusters before the source is scaled down. Never 0, because a status may be
 *     older than the last write, and gateways take some seconds to discover new pods
 * @param timeout how long pods may take to become available
 */
public record FailoverTerms(
        boolean back, boolean partly, boolean dryRun, boolean note, Duration hold, Duration timeout) {}
