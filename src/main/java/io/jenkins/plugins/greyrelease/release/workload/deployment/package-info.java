/** Releases Deployments: preflight, the canary Deployment, batches, the hand-over and the rollback. */
package io.jenkins.plugins.greyrelease.release.workload.deployment;
