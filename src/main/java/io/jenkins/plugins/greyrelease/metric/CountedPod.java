package io.jenkins.plugins.greyrelease.metric;

/**
 * A pod whose requests are counted, or a Service as counted by one gateway pod.
 *
 * @param name unique within the cluster
 * @param canary whether the pod runs the new version
 */
public record CountedPod(String cluster, String name, boolean canary) {}
