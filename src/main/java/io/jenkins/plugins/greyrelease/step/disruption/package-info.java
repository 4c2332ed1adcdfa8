/** The {@code pdbGuard} and {@code nodeMaintenance} steps. */
package io.jenkins.plugins.greyrelease.step.disruption;
