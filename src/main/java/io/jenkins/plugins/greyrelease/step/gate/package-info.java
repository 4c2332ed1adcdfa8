/** The {@code metricGate}, {@code logGate}, {@code sonarGate} and {@code jiraChange} steps. */
package io.jenkins.plugins.greyrelease.step.gate;
