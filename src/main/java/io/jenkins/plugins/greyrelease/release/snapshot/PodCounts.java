package io.jenkins.plugins.greyrelease.release.snapshot;

/** Pods of the two versions in one cluster. Terminating pods count as present and not ready. */
public record PodCounts(int oldPods, int oldReady, int newPods, int newReady) {}
