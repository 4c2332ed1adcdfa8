/** Deployments and ReplicaSets, after upstream. */
package io.jenkins.plugins.greyrelease.simulator.controllers.deployment;
