/** The {@code canaryBatch}, {@code blueGreen}, {@code trafficShift} and {@code rollback} steps. */
package io.jenkins.plugins.greyrelease.step.release;
