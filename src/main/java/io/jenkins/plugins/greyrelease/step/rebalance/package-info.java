/**
 * The step {@code rebalance}, which moves pods off overloaded nodes. {@code RebalancePropertiesTest} checks these
 * invariants:
 *
 * <ol>
 *   <li>At most one evicted pod in a cluster has no ready replacement. A Lease excludes other runs, and each move is
 *       written to the {@link MoveLog} before its eviction, so a later run waits for the move of a killed run.
 *   <li>Pods are removed only through the Eviction API, with their UID and resourceVersion as preconditions.
 *   <li>A pod is evicted only if its Deployment has at least two pods, all of them are ready, and the app is not being
 *       released, rolled out, failed over, drained or isolated. These rules are checked again after a {@code
 *       DrainReservation} has been written, which releases, drains and isolations respect.
 *   <li>An app loses at most one pod in each cool-down, whichever process evicts the pod.
 *   <li>A pod is never evicted if it would not be recreated, has local data, or cannot be kept off its node.
 *   <li>A pod is evicted only from an overloaded node, and only if another node has room for its requests and usage.
 *   <li>Missing or stale metrics never count as zero. Moves that the metrics may not show yet are added to them.
 *   <li>Only the step's own taint and label change on a node. Both name their owner, and expire with the owner's Lease.
 *       A run removes them when it ends, and {@link Leftovers} removes only those of a killed run.
 *   <li>A dry run writes nothing.
 * </ol>
 */
package io.jenkins.plugins.greyrelease.step.rebalance;
