/** A simulated gateway that applies a cluster's routes with realistic delays. */
package io.jenkins.plugins.greyrelease.simulator.gateway;
