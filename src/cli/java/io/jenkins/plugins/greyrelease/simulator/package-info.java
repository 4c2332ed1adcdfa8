/** A complete simulated Kubernetes cluster that runs in virtual time. */
package io.jenkins.plugins.greyrelease.simulator;
