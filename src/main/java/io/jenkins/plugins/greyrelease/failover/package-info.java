/**
 * Moves apps from one cluster to another during an outage or before a planned shutdown. Start reading at
 * {@link io.jenkins.plugins.greyrelease.failover.Placement}, the state that is stored in the labels of each Deployment.
 * Plans and decisions are pure.
 */
package io.jenkins.plugins.greyrelease.failover;
