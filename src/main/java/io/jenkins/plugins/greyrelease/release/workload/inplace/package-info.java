/**
 * Implements releases for StatefulSets and DaemonSets. The workload gets the new pod template while its update strategy
 * holds the old pods, and the release then replaces those pods in batches.
 */
package io.jenkins.plugins.greyrelease.release.workload.inplace;
