/**
 * Freezes and release windows, which an administrator stores in each cluster. This package is unrelated to the freezing
 * of an autoscaler. {@code FreezePropertiesTest} checks these invariants:
 *
 * <ul>
 *   <li>Without an override, no batch, blue-green switch or removal of old pods starts in a frozen cluster.
 *   <li>A freeze never delays a rollback to an older version, or a batch or hand-over that has started.
 *   <li>No autoscaler stays suspended while a release waits for a freeze, and the app keeps its capacity.
 *   <li>The wait never fails a release, and the release continues when the freeze ends.
 *   <li>The process can crash between any two writes.
 * </ul>
 */
package io.jenkins.plugins.greyrelease.release.freeze;
