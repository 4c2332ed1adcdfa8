/** The Deployment and ReplicaSet controllers, modelled on upstream Kubernetes. */
package io.jenkins.plugins.greyrelease.simulator.controllers.deployment;
