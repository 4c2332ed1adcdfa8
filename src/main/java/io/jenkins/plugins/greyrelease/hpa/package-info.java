/**
 * Autoscalers. For a release: finds an app's autoscaler, freezes it, and restores it exactly. Outside releases: the
 * rules for how many pods an app should have ({@link io.jenkins.plugins.greyrelease.autoscaler.Scaling}). Pure.
 */
package io.jenkins.plugins.greyrelease.hpa;
