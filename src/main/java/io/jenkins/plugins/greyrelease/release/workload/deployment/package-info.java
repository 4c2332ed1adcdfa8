/** Releases Deployments: preflight, the canary Deployment, batches, the handover and the rollback. */
package io.jenkins.plugins.greyrelease.release.workload.deployment;
