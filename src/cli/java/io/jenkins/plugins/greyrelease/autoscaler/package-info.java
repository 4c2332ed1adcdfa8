/**
 * {@code grey autoscale}: a small controller that scales apps with
 * {@link io.jenkins.plugins.greyrelease.autoscaler.Scaling} where an HPA is unsuitable. It uses timers instead of a
 * thread per app, and one Lease per app and cluster.
 */
package io.jenkins.plugins.greyrelease.autoscaler;
