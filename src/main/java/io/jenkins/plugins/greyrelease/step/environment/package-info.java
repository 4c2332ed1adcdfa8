/**
 * The {@code testEnvironment} step, which gives a branch its own namespace, and the removal of such namespaces.
 *
 * <p>{@code EnvironmentPlanner} turns a snapshot of the base namespace and the branch's objects into the environment's
 * objects. {@code EnvironmentHold} owns the namespace, and {@code EnvironmentSync} writes the objects.
 *
 * <p>The invariants, which {@code RandomEnvironmentsTest} checks:
 *
 * <ol>
 *   <li>Nothing is written outside the environment's namespace, except a bounded number of history entries.
 *   <li>A namespace is changed or deleted only if its name is derived from the cluster's prefix and the owner that the
 *       namespace itself records. Every such write has the version that was checked as a precondition.
 *   <li>A namespace has its owner, its expiry and a Pod Security level from its first write. A kill therefore leaves
 *       only something that expires. Expiry uses the cluster's clock.
 *   <li>No workload exists before the quota is enforced and the NetworkPolicies exist. No environment gets a workload
 *       unless the cluster was within its limit of environments after the namespace was created.
 *   <li>No Secret without the label {@code grey-release/copyable} is read, and no claim refers to existing data.
 *   <li>A branch adds only ordinary objects of an app, and no pod has access to its node ({@code BranchInputTest}).
 *   <li>When the block starts, no address in the environment leads to the base's version of a changed service, directly
 *       or through shared services.
 *   <li>A namespace is not deleted while its newest build runs, except on a user's request. An older build cannot
 *       change an object that a newer build has written. It can finish one request that creates a missing object.
 * </ol>
 */
package io.jenkins.plugins.greyrelease.step.environment;
