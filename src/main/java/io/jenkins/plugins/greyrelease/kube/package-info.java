/**
 * The interface to one Kubernetes cluster, and the RBAC permissions that it requires. The simulator and the real client
 * implement the same contract.
 */
package io.jenkins.plugins.greyrelease.kube;
