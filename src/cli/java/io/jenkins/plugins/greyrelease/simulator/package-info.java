/** A simulated Kubernetes cluster, whole, in virtual time. */
package io.jenkins.plugins.greyrelease.simulator;
